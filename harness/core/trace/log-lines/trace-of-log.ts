/** The events of a log as a trace in memory. */
import { hasErrors, type Read } from '../../base/diagnostics/index.ts';
import type { Contract } from '../../contract/index.ts';
import { finishEvents } from '../finish-events.ts';
import { createFindings } from '../findings.ts';
import type { SourcedEvent, Trace } from '../types.ts';
import { convertLog, factsOfLog } from './convert-log.ts';
import type { Log } from './types.ts';

/** The trace that the records stand for in these diagrams. */
export function traceOfLog(log: Log, contracts: readonly Contract[]): Read<Trace> {
  const { list, arrangement, facts, diagnostics } = convertLog(log, contracts, () => {
    const events: SourcedEvent[] = [];
    return { events, addEvent: (sourced: SourcedEvent) => void events.push(sourced) };
  });
  const findings = createFindings(log.sources.join(', '));
  const finished = finishEvents(list.events, hasErrors(diagnostics) ? undefined : arrangement, findings);
  const errors = findings.all().filter(({ severity }) => severity === 'error');
  return { value: { ...finished, ...factsOfLog(facts) }, diagnostics: [...diagnostics, ...errors] };
}
