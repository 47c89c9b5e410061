/** Finds the violations that rest on an order which only times give, and do not prove. */
import { DEFAULT_SKEW_MS, elapsedBetween, rotatedFileOf, type MergeFacts, type Stamp } from '../../core/trace/index.ts';
import type { Excerpt, InstanceVerdict, QuotedEvent, SpecVerdict, Violation } from '../../core/verdict/index.ts';

const TIED =
  'events of different files have the same time, so their order is unknown; record finer times, or receipts too';
const SKEWED =
  'only the times of different clocks put events out of order, and the clocks may differ by as much; if they agree, add `skew: 0` to the binding';
const OFFSET =
  'in every run, the events of two logs are out of order by the same time, so one clock may be off by as much; if the clocks agree, add `skew: 0` to the binding';
const RESORTED =
  'only their times put the events of one writer out of order, and its lines say otherwise; sort the file by time, or number the events in a field "seq"';

/** Why the violations of a verdict may be false. Undefined if some run violates in every order that the times allow. */
export function doubtOfOrder(
  { instances }: SpecVerdict,
  merge: MergeFacts,
  skewMs: number | undefined,
): string | undefined {
  if (skewMs === undefined && hasConstantOffset(instances, merge)) return OFFSET;
  const violating = instances.filter(({ outcome }) => outcome === 'violates');
  const doubts = violating.map((run) => doubtOfRun(run, merge, skewMs ?? DEFAULT_SKEW_MS));
  const isExplained = (run: InstanceVerdict, at: number): boolean =>
    doubts[at] !== undefined || mayLackTied(run, merge);
  return violating.every(isExplained) ? doubts.find((doubt) => doubt !== undefined) : undefined;
}

/** Two runs are late by the same time too easily. */
const OFFSET_RUNS_MIN = 3;

/** Whether no run conforms, and each violation would go if one clock were moved by the same time. */
function hasConstantOffset(runs: readonly InstanceVerdict[], merge: MergeFacts): boolean {
  if (!areJoined(merge) || runs.some(({ outcome }) => outcome === 'conforms')) return false;
  const offsets = runs.filter(({ outcome }) => outcome === 'violates').map((run) => offsetIn(run, merge));
  const [first = NaN] = offsets;
  return offsets.length >= OFFSET_RUNS_MIN && offsets.every((one) => Math.abs(one - first) <= DEFAULT_SKEW_MS / 2);
}

/** How far the event at fault is from the one of another clock that would mend it. NaN if there is none. */
function offsetIn({ violations: [first], excerpt }: InstanceVerdict, merge: MergeFacts): number {
  if (first?.event == null || first.rule !== undefined) return NaN;
  const own = stampOf(first.event, merge);
  const others = excerpt.filter((row) => wouldMend(row, first)).map(({ event }) => stampOf(event, merge));
  return Number(others.find(({ clock }) => clock !== own.clock)?.timeMs) - own.timeMs;
}

/** Without a key, the event that one run has too often is the one that the next run lacks. */
const mayLackTied = ({ key, violations: [first], excerpt }: InstanceVerdict, { tiedTimes }: MergeFacts): boolean =>
  Object.keys(key).length === 0 &&
  first?.kind === 'missing' &&
  excerpt.some(({ event }) => tiedTimes.has(event.time ?? NaN));

/** The rules have already asked what the times prove. */
function doubtOfRun({ violations, excerpt }: InstanceVerdict, merge: MergeFacts, skewMs: number): string | undefined {
  const [first] = violations;
  if (first?.event == null || first.rule !== undefined) return undefined;
  const { event } = first;
  if (merge.tiedTimes.has(event.time ?? NaN)) return TIED;
  const doubts = excerpt
    .filter((row) => wouldMend(row, first))
    .map(({ event: other }) =>
      other.seq < event.seq ? doubtOfPair(other, event, merge, skewMs) : doubtOfPair(event, other, merge, skewMs),
    );
  return doubts.find((doubt) => doubt !== undefined);
}

/** Whether the violation might go if this event were on the other side of it. A second `ship` stays one in any order. */
function wouldMend(row: Excerpt, { kind, event, arrow, mustFollow, expected }: Violation): boolean {
  if (row.arrow === null) return false;
  if (row.event.seq > Number(event?.seq)) return [mustFollow, ...expected].includes(row.arrow);
  return (kind === 'unexpected' || kind === 'out-of-order') && mustFollow === null && row.arrow > Number(arrow);
}

function doubtOfPair(earlier: QuotedEvent, later: QuotedEvent, merge: MergeFacts, skewMs: number): string | undefined {
  const { rowAt } = merge;
  if (rowAt !== undefined) return rowAt(earlier.seq) > rowAt(later.seq) ? RESORTED : undefined;
  const [one, other] = [stampOf(earlier, merge), stampOf(later, merge)];
  const isOfTwoClocks = areJoined(merge) && one.clock !== other.clock;
  return isOfTwoClocks && elapsedBetween(one, other, skewMs).minMs <= 0 ? SKEWED : undefined;
}

/** The name of the clock that timed an event of merged logs. */
export const clockOf = (source: string, seq: number, { clockAt }: MergeFacts): string =>
  clockAt?.(seq) ?? rotatedFileOf(source).log;

const stampOf = ({ source, seq, time }: QuotedEvent, merge: MergeFacts): Stamp => ({
  clock: clockOf(source, seq, merge),
  timeMs: Number(time),
  slackMs: 0,
});

/** Logs that record receipts are ordered by their messages. */
const areJoined = ({ logs, orderedByTime }: MergeFacts): boolean =>
  orderedByTime.length > 0 && new Set(logs.values()).size < 2;
