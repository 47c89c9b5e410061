/** A plain log does not say which events form a run. These are the ways to divide it, as trace IDs. */
import type { Trace, TraceEvent } from '../../core/trace/index.ts';
import { isNamingKey, keyAttributesOf, type Sample } from '../bind/index.ts';
import { groupsOf } from '../../core/base/collections/index.ts';

const KEYS_MAX = 2;

/** The divisions that say most come first. In the last, each request and its reply are a run. */
export function divisionsOf(sample: Sample): Trace[] {
  const { trace } = sample;
  const { roots, events } = sample.tree();
  const turns = turnsOf(events);
  const callOf = (at: number): string => `call ${roots[at]}`;
  const byKey = keyAttributesOf(trace)
    .filter(({ key }) => isId(key, events))
    .slice(0, KEYS_MAX)
    .map(({ key }) =>
      mapEvents(trace, (event, at) => {
        const own = event.attributes?.[key];
        const value = own ?? events[roots[at] ?? at]?.attributes?.[key] ?? callOf(at);
        // The drawn field lets `check` find the same runs.
        return { ...event, traceId: String(value), label: own === undefined ? event.label : `${event.label}(${key})` };
      }),
    );
  return [
    ...byKey,
    mapEvents(trace, (event, at) => ({ ...event, traceId: `turn ${turns[at]}` })),
    mapEvents(trace, (event, at) => ({ ...event, traceId: callOf(at) })),
  ];
}

/** A field names runs by its own name, or by values such as `imsi-0042`. A length, a channel or a node does not. */
function isId(key: string, events: readonly TraceEvent[]): boolean {
  const hasIdValue = ({ attributes, from, to }: TraceEvent): boolean => {
    const value = String(attributes?.[key]);
    return /^[\w-]*\p{L}-?\d[\w-]*$/u.test(value) && ![from, to].includes(value);
  };
  const runs = groupsOf(
    events.filter(({ attributes }) => attributes?.[key] !== undefined),
    ({ attributes }) => attributes?.[key],
  );
  const joinsSenders = runs.some(([first, ...others]) => others.some(({ from }) => from !== first.from));
  return joinsSenders && (isNamingKey(key) || events.some(hasIdValue));
}

/** By event: a number for its run, if a run starts whenever the log's first text returns, except in a fan-out. */
function turnsOf(events: readonly TraceEvent[]): number[] {
  let openings: TraceEvent[] = [];
  let turn = 0;
  return events.map((event) => {
    if (event.kind === 'reply' && event.from !== events[0]?.from) return turn;
    if (event.label !== events[0]?.label) {
      openings = [];
      return turn;
    }
    const isForwarded = openings.some(({ from, to }) => [from, to].includes(event.from));
    const isToNewNode = openings.every(({ from, to }) => ![from, to].includes(event.to));
    if (!isForwarded || !isToNewNode) {
      openings = [];
      turn += 1;
    }
    openings.push(event);
    return turn;
  });
}

/** The trace with each event replaced. */
export const mapEvents = (trace: Trace, change: (event: TraceEvent, at: number) => TraceEvent): Trace => ({
  ...trace,
  events: trace.events.map((sourced, at) => ({ ...sourced, event: change(sourced.event, at) })),
});
