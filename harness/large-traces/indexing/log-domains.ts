import { domainsOf, hasSeveralLogs } from '../../core/trace/plain/index.ts';
import type { MergeFacts } from '../../core/trace/types.ts';
import { IntColumn } from './columns.ts';
import type { TraceIndex } from './trace-index.ts';

/** Like `withLogDomains`, for an index. The given index stays as it is, for other diagrams. */
export function indexWithLogDomains(index: TraceIndex, merge: MergeFacts | undefined): TraceIndex {
  if (!hasSeveralLogs(merge)) return index;
  const columns = { domain: new IntColumn(), receivedDomain: new IntColumn() };
  for (let event = 0; event < index.size; event++) {
    const { domain = '', receivedDomain = domain } = domainsOf(index.eventAt(event).event, merge);
    columns.domain.set(event, index.texts.numberOf(domain));
    columns.receivedDomain.set(event, index.texts.numberOf(receivedDomain));
  }
  const { shapes, shape, firstOfShape } = index;
  return Object.assign(index.copyWithoutShapes(), { shapes, shape, firstOfShape }, columns);
}
