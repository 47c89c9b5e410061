/** Swaps two steps of one pod in a trace, to see whether a diagram notices. */
import { groupsOf } from '../../../harness/core/base/collections/index.ts';
import type { InstanceVerdict } from '../../../harness/core/verdict/index.ts';
import type { Trace, TraceEvent } from '../../../harness/index.ts';

const STEP = /^(POST|DELETE|PATCH) \/api\S+\/pods\b|^(Create|Start|Stop)Container/;

/** The neighboring steps of each pod in a run, by their `seq`. The verdict needs `timelines`. */
export function stepPairsOf({ timeline = [] }: InstanceVerdict, { events }: Trace): (readonly [number, number])[] {
  const taken = new Set(timeline.filter(({ arrow }) => arrow !== null).map(({ event }) => event.seq));
  const steps = events.map(({ event }) => event).filter(({ seq, label }) => taken.has(seq) && STEP.test(label));
  return groupsOf(steps, ({ attributes }) => attributes?.['k8s.pod.name'])
    .filter(([{ attributes }]) => attributes?.['k8s.pod.name'] !== undefined)
    .flatMap((own) => own.flatMap((one, at) => own.slice(at + 1, at + 2).map((next) => [one.seq, next.seq] as const)));
}

/** The trace in which the later call, with its write and its replies, comes just before the earlier one. */
export function withSwapped(trace: Trace, [earlier, later]: readonly [number, number]): Trace {
  const all = trace.events.map(({ event }) => event);
  const moved = new Set(all.filter(({ seq }) => seq === later));
  const ids = (): ReadonlySet<string | undefined> => new Set([...moved].flatMap(({ id }) => id ?? []));
  for (const event of all.filter(({ seq }) => seq > later))
    if (ids().has(event.replyTo) || (event.to === 'Etcd' && ids().has(event.parent))) moved.add(event);
  const placeOf = (event: TraceEvent, point: number): number => (moved.has(event) ? earlier - 1 / (point + 1) : point);
  const points = all.flatMap((event) => [event.seq, event.receivedSeq ?? []].flat().map((one) => placeOf(event, one)));
  const ranks = new Map(points.toSorted((one, other) => one - other).map((point, at) => [point, at + 1]));
  const events = trace.events.map(({ event, ...place }) => {
    const rankOf = (point: number): number => Number(ranks.get(placeOf(event, point)));
    const received = event.receivedSeq === undefined ? {} : { receivedSeq: rankOf(event.receivedSeq) };
    return { ...place, event: { ...event, seq: rankOf(event.seq), ...received } };
  });
  return { ...trace, events: events.sort((one, other) => one.event.seq - other.event.seq) };
}
