/**
 * The table of trace sources whose code is in `harness/extras/`. The main job reaches that code through these rows.
 * The CLI's bundle loads a source when its row is first called, so call a row only for a trace of its kind.
 */
import { CALLS } from '../extras/calls/index.ts';
import { SPANS } from '../extras/spans/index.ts';

export type { CheckPlan, Prepared } from '../extras/spans/index.ts';

export const TRACE_SOURCES = {
  /** OpenTelemetry spans and HTTP exchanges. */
  spans: () => SPANS,
  /** Recorded function calls. */
  calls: () => CALLS,
};
