/** The events of a log as a trace in memory. */
import { hasErrors, type Read } from '../../base/diagnostics/index.ts';
import type { Contract } from '../../contract/index.ts';
import { finishEvents } from '../finish-events.ts';
import { createFindings } from '../findings.ts';
import type { SourcedEvent, Trace } from '../types.ts';
import { convertLog, factsOfLog } from './convert-log.ts';
import type { Log } from './types.ts';

/** About as many records as in a file that the CLI streams. */
const LARGE_RECORDS_MIN = 40_000;

/** Whether `check` makes an index of a log, and so needs no object for each event. */
export const isLargeLog = ({ recordCount }: Log): boolean => recordCount >= LARGE_RECORDS_MIN;

/** The trace that the records stand for in these diagrams. */
export const traceOfLog = (log: Log, contracts: readonly Contract[]): Read<Trace> =>
  (isLargeLog(log) && log.store.streams.length === 1 ? withoutEvents(log, contracts) : undefined) ??
  withEvents(log, contracts);

/** Its events are made when they are first read. Undefined if only they could show whether the log has an error. */
function withoutEvents(log: Log, contracts: readonly Contract[]): Read<Trace> | undefined {
  const seen = { hasLinks: false, lacksStatus: false };
  const addEvent = ({ event }: SourcedEvent): void => {
    seen.hasLinks ||= (event.id ?? event.parent ?? event.replyTo) !== undefined;
    seen.lacksStatus ||= event.status === undefined;
  };
  const { isInLineOrder, facts, diagnostics } = convertLog(log, contracts, () => ({
    addEvent,
    repeaterOf: () => () => true,
  }));
  if (!isInLineOrder || seen.hasLinks || !seen.lacksStatus) return undefined;
  let events: Trace['events'] | undefined;
  const value = {
    get events() {
      return (events ??= withEvents(log, contracts).value.events);
    },
    ...factsOfLog(facts),
  };
  return { value, diagnostics };
}

function withEvents(log: Log, contracts: readonly Contract[]): Read<Trace> {
  const { list, arrangement, facts, diagnostics } = convertLog(log, contracts, () => {
    const events: SourcedEvent[] = [];
    return { events, addEvent: (sourced: SourcedEvent) => void events.push(sourced) };
  });
  const findings = createFindings(log.sources.join(', '));
  const finished = finishEvents(list.events, hasErrors(diagnostics) ? undefined : arrangement, findings);
  const errors = findings.all().filter(({ severity }) => severity === 'error');
  return { value: { ...finished, ...factsOfLog(facts) }, diagnostics: [...diagnostics, ...errors] };
}
