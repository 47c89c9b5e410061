/** Merges logs that were read one by one. */
import { createFindings } from './findings.ts';
import { linearise } from './linearise.ts';
import { endIn, foldField, hasRole, type End } from './plain/fields.ts';
import { inferKinds, isInferredId, mergeRows, Rows } from './plain/index.ts';
import type { Draft } from './plain/kinds.ts';
import { arranged } from './finish-events.ts';
import type { SourcedEvent, Trace, TraceEvent } from './types.ts';

/** One end of a message, and its position in its log. */
interface Entry {
  readonly sourced: SourcedEvent;
  readonly end: End | undefined;
  readonly seq: number;
}

/** One complete trace from logs, by name. Undefined unless they hold both ends of messages, and can be merged. */
export function mergeTraces(logs: ReadonlyMap<string, Trace>): Trace | undefined {
  const rows = new Rows();
  const read: SourcedEvent[] = [];
  for (const [file, { events }] of logs)
    for (const { sourced, end } of events.flatMap(entriesOf).sort((one, other) => one.seq - other.seq)) {
      rows.add(sourced.event, { file, line: sourced.line, end, domain: undefined, isNumbered: false });
      read.push(sourced);
    }
  const merge = mergeRows(rows, () => undefined, false);
  if (merge === undefined || merge.pairCount === 0) return undefined;
  const { events, ...facts } = arranged(read, merge);
  const findings = createFindings('');
  const linear = inferKinds(linearise(events, findings));
  return findings.all().length > 0 ? undefined : { events: linear, ...facts, begun: true, ended: true };
}

function entriesOf(sourced: SourcedEvent): Entry[] {
  const { seq, receivedSeq, time, receivedTime } = sourced.event;
  const entry = (end: End | undefined, position: number, at: number | undefined): Entry => ({
    sourced: { ...sourced, event: { ...asRecorded(sourced.event, end), ...(at !== undefined && { time: at }) } },
    end,
    seq: position,
  });
  if (receivedSeq === undefined) return [entry(statedEnd(sourced.event), seq, time)];
  return [entry('send', seq, time), entry('receive', receivedSeq, receivedTime)];
}

/** A plain event keeps its word for `send` or `receive` as an attribute. */
function statedEnd({ attributes = {} }: TraceEvent): End | undefined {
  const kinds = Object.entries(attributes).filter(([name]) => hasRole(foldField(name), 'kind'));
  return kinds.flatMap(([, value]) => endIn(String(value)) ?? [])[0];
}

/** Without what the reader concluded from this log alone, such as that a message to another log was lost. */
function asRecorded(read: TraceEvent, end: End | undefined): TraceEvent {
  const event: Draft = { ...read };
  for (const field of ['receivedSeq', 'receivedTime', 'receivedDomain', 'point'] as const)
    Reflect.deleteProperty(event, field);
  if (isInferredId(event.id)) delete event.id;
  return end !== undefined && event.kind === 'lost' ? { ...event, kind: 'call', isKindInferred: true } : event;
}
