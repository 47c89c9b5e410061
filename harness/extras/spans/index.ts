import { foundRunsOf, planSpans, prepareEvents, spanSource } from './adaptation/index.ts';
import { CONVENTIONS } from './conventions/index.ts';
import { convertTrace, linkedTraceIds } from './conversion/index.ts';
import { decodeHar, HarDecoder } from './har/index.ts';

export type { CheckPlan, Prepared } from './adaptation/index.ts';

/** What the main job needs to read and check spans, in the order of use. It is a row of `harness/sources/table.ts`. */
export const SPANS = {
  decodeHar,
  HarDecoder,
  linkedTraceIds,
  conventions: CONVENTIONS,
  convertTrace,
  source: spanSource,
  planSpans,
  prepareEvents,
  foundRunsOf,
};
