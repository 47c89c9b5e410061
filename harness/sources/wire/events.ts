/** Turns the arrows of runs into the events that the checker takes. */
import {
  fillLabel,
  type SourcedEvent,
  type Trace,
  type TraceEvent,
  type WireFacts,
  type WireMessage,
} from '../../core/trace/index.ts';
import { isReply, isToItself, type WireArrow, type WireDiagram } from './arrows.ts';
import { assignedValuesOf } from './assigned.ts';
import type { Exchange } from './attempts.ts';
import { fieldsOf, requestOf } from './kinds.ts';
import { BETWEEN_MS, sentMsOf } from './send-times.ts';
import type { Found, WireRun } from './types.ts';

/** The line of the record that has its first message. */
const FIRST_LINE = 2;

/** One reading of a run. */
export interface RunReading {
  readonly run: WireRun;
  readonly exchanges: readonly Exchange[];
  /** It may lack its end, because it has met an error or was not confirmed under a delay or a hold. */
  readonly mayStop: boolean;
}

/** An event whose positions are still times. */
interface Timed {
  readonly event: Omit<TraceEvent, 'seq'>;
  readonly sentMs: number;
  readonly receivedMs: number;
  /** The ID of its message. */
  readonly of: number;
}

/** In the order of their sends. A message that is still held is received after everything else. */
export function eventsOf(
  readings: readonly RunReading[],
  diagram: WireDiagram,
  facts: WireFacts,
): readonly SourcedEvent[] {
  return placed(checkedOf(readings, diagram, facts), facts);
}

/** The same under faults, whose pictures also have each resend and each message that never arrived. */
export function eventsUnderFaults(
  readings: readonly RunReading[],
  diagram: WireDiagram,
  facts: WireFacts,
): Required<Pick<Trace, 'events' | 'uncheckedSends'>> {
  const checked = checkedOf(readings, diagram, facts);
  const ids = new Set(checked.map(({ of }) => of));
  const others = readings.flatMap(({ run }) =>
    run.found.filter(({ message }) => !ids.has(message.id)).map((found) => timedOf(found, run, facts)),
  );
  const all = placed([...checked, ...others], facts);
  const messageOf = ({ line }: SourcedEvent): WireMessage | undefined => facts.messages[line - FIRST_LINE];
  const isChecked = (one: SourcedEvent): boolean => ids.has(Number(messageOf(one)?.id));
  const lost = all.filter((one) => !hasArrived(messageOf(one)));
  return {
    events: all.filter(isChecked),
    uncheckedSends: [...all.filter((one) => !isChecked(one) && !lost.includes(one)), ...lost.map(asLost)],
  };
}

const asLost = (sourced: SourcedEvent): SourcedEvent => ({ ...sourced, event: { ...sourced.event, kind: 'lost' } });

/** Whether its receiver has got it. */
export const hasArrived = (message: WireMessage | undefined): boolean =>
  message?.form === 'log' || message?.deliveredMs !== undefined;

function checkedOf(readings: readonly RunReading[], diagram: WireDiagram, facts: WireFacts): readonly Timed[] {
  const endMs = facts.messages.reduce((last, { readMs, deliveredMs = readMs }) => Math.max(last, deliveredMs), 0) + 1;
  return readings.flatMap((reading) => timedEventsOf(reading, endMs, diagram, facts));
}

function timedOf(found: Found, run: WireRun, facts: WireFacts): Timed {
  const { id, readMs, deliveredMs = readMs } = found.message;
  return { event: eventOf(found, run, facts), sentMs: readMs, receivedMs: deliveredMs, of: id };
}

function placed(timed: readonly Timed[], facts: WireFacts): readonly SourcedEvent[] {
  const ends = timed
    .flatMap((one) => [
      { one, ms: one.sentMs, isSend: true },
      { one, ms: one.receivedMs, isSend: false },
    ])
    .sort((one, other) => one.ms - other.ms);
  const receipts = new Map(ends.flatMap(({ one, isSend }, at) => (isSend ? [] : [[one, at + 1] as const])));
  const lines = new Map(facts.messages.map(({ id }, at) => [id, at + FIRST_LINE]));
  return ends.flatMap(({ one, isSend }, at) => {
    const times = { time: facts.originMs + one.sentMs, receivedTime: facts.originMs + one.receivedMs };
    const event = { ...one.event, ...times, seq: at + 1, receivedSeq: Number(receipts.get(one)) };
    return isSend ? { event, source: facts.source, line: lines.get(one.of) ?? 1 } : [];
  });
}

function timedEventsOf(
  { run, exchanges }: RunReading,
  endMs: number,
  diagram: WireDiagram,
  facts: WireFacts,
): readonly Timed[] {
  return exchanges.flatMap(({ attempts, reply }) => {
    const [first] = attempts;
    const { message } = reply?.call ?? first;
    const arrivals = attempts.flatMap((one) => (one.message.to === message.to ? (one.message.deliveredMs ?? []) : []));
    const sentMs = sentMsOf(first, run, diagram);
    const answer = reply && {
      event: eventOf(reply, run, facts),
      sentMs: sentMsOf(reply, run, diagram),
      receivedMs: reply.message.deliveredMs ?? endMs,
      of: reply.message.id,
    };
    // A server may answer before it has read all of a request.
    const answeredMs = (answer?.sentMs ?? Infinity) - BETWEEN_MS;
    const receivedMs =
      isToItself(first.arrow) || first.arrow.isSync ? sentMs : Math.min(endMs, ...arrivals, answeredMs);
    const event = eventOf({ ...first, message }, run, facts);
    const request = { event, sentMs: Math.min(sentMs, receivedMs), receivedMs, of: first.message.id };
    return answer === undefined ? [request] : [request, answer];
  });
}

function eventOf(found: Found, run: WireRun, { groups }: WireFacts): Timed['event'] {
  const { arrow, message, call } = found;
  const members = Object.values(groups).flat();
  const { from, to } = arrow.target;
  const { status, httpStatus } = arrow.message.match;
  const fields = new Map([...assignedValuesOf(found, run), ...fieldsOf(message), ...phraseValuesOf(found)]);
  return {
    from: members.includes(message.from) ? message.from : from.name,
    to: members.includes(message.to) ? message.to : to.name,
    kind: kindOf(arrow),
    label: labelOf(found, fields, run),
    id: idOf(found, run),
    traceId: run.id,
    attributes: Object.fromEntries(fields),
    ...(call && isReply(arrow) && { replyTo: idOf(call, run) }),
    ...(message.status !== undefined && (status ?? httpStatus) !== undefined && { status: message.status }),
  };
}

/** One sync may stand for several arrows. */
const idOf = ({ arrow, message }: Found, { id }: WireRun): string =>
  [id, message.id, ...(arrow.isSync ? [arrow.message.index] : [])].join(':');

const phraseValuesOf = ({ arrow: { target }, message }: Found): readonly (readonly [string, string])[] =>
  target.finders.flatMap(({ find }) => [...(find(message.text)?.values ?? [])]);

function kindOf(arrow: WireArrow): TraceEvent['kind'] {
  if (isToItself(arrow)) return 'self';
  return arrow.message.kind === 'send' ? 'async' : arrow.message.kind;
}

/** The drawn label, so that no payload becomes text of a report. A placeholder without a value gets the run's ID. */
function labelOf(
  { arrow: { target }, message }: Found,
  fields: Parameters<typeof fillLabel>[1],
  { id }: WireRun,
): string {
  const [method, path, query] = requestOf(message) ?? [];
  if (target.template !== undefined && path !== undefined) return `${method} ${[path, query ?? []].flat().join('?')}`;
  return fillLabel(target.label, fields).replace(/\{[A-Za-z_][\w.-]*\}/g, id);
}
