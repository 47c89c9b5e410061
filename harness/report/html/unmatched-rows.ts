/** Chooses the unmatched events to draw with a run. The checker assigns them to none. */
import type { InstanceVerdict, QuotedEvent, SpecVerdict } from '../../core/verdict/index.ts';

/** The most unmatched events in one picture. */
export const UNMATCHED_DRAWN_MAX = 40;

/** The `seq` of a run's first and last event, and its key as text. */
interface Period {
  readonly key: string;
  readonly first: number;
  readonly last: number;
}

const periodsOfVerdicts = new WeakMap<SpecVerdict, readonly Period[]>();

/** The unmatched events that may belong to the run, and that it does not quote itself. */
export function unmatchedOf(spec: SpecVerdict, run: InstanceVerdict): readonly QuotedEvent[] {
  if (spec.unmatchedEvents === undefined) return [];
  const [period] = periodOf(run);
  if (period === undefined) return [];
  const own = (run.timeline ?? run.excerpt).flatMap(({ event, hops = [] }) => [event, ...hops]);
  const quoted = new Set(own.map(idOf));
  const ownerOf = ownerTest(run, own);
  const all = periodsOfVerdicts.getOrInsertComputed(spec, () => spec.instances.flatMap(periodOf));
  const withSameKey = all.filter(({ key }) => key === period.key);
  const periods = { own: widened(period, withSameKey), unknown: widened(period, all) };
  return spec.unmatchedEvents.filter((event) => {
    const owner = ownerOf(event);
    return owner !== 'other' && isWithin(periods[owner], event) && !quoted.has(idOf(event));
  });
}

/** As many events as a picture holds, in their order. The first ones would often show only how the system started. */
export function nearestTo(run: InstanceVerdict, events: readonly QuotedEvent[]): readonly QuotedEvent[] {
  const [period] = periodOf(run);
  if (period === undefined) return [];
  const distance = ({ seq }: QuotedEvent): number => Math.max(0, period.first - seq, seq - period.last);
  const nearest = new Set(
    events.toSorted((one, other) => distance(one) - distance(other)).slice(0, UNMATCHED_DRAWN_MAX),
  );
  return events.filter((event) => nearest.has(event));
}

const idOf = ({ source, line, seq }: QuotedEvent): string => `${seq} ${line} ${source}`;

const isWithin = ({ first, last }: Period, { seq }: QuotedEvent): boolean => seq >= first && seq <= last;

function periodOf(run: InstanceVerdict): readonly Period[] {
  const { key, timeline = run.excerpt } = run;
  const [first] = timeline;
  const last = timeline.at(-1);
  if (first === undefined || last === undefined) return [];
  return [{ key: JSON.stringify(key), first: first.event.seq, last: last.event.seq }];
}

/** A renamed first or last message lies outside the run's own events, so the period extends to the runs around it. */
function widened({ key, first, last }: Period, others: readonly Period[]): Period {
  const earlierEnds = others.map((other) => other.last).filter((seq) => seq < first);
  const laterStarts = others.map((other) => other.first).filter((seq) => seq > last);
  return {
    key,
    first: earlierEnds.reduce((latest, seq) => Math.max(latest, seq), -Infinity),
    last: laterStarts.reduce((earliest, seq) => Math.min(earliest, seq), Infinity),
  };
}

/** Compares the fields in which the run's events have its key, such as `pod`. An event without them goes by its trace ID. */
function ownerTest(
  { key }: InstanceVerdict,
  own: readonly QuotedEvent[],
): (event: QuotedEvent) => 'own' | 'other' | 'unknown' {
  const keyValues = new Set(Object.values(key));
  const fields = own.flatMap(({ attributes = {} }) => Object.entries(attributes));
  const keyFields = [...new Set(fields.filter(([, value]) => keyValues.has(String(value))).map(([name]) => name))];
  const traceIds = new Set(own.flatMap(({ traceId }) => traceId ?? []));
  return ({ attributes = {}, traceId }) => {
    const values = keyFields.flatMap((name) => attributes[name] ?? []);
    if (values.length > 0) return values.every((value) => keyValues.has(String(value))) ? 'own' : 'other';
    if (traceId === undefined || traceIds.size === 0) return 'unknown';
    return traceIds.has(traceId) ? 'own' : 'other';
  };
}
