/** Checks a trace, and measures how far each request is from the diagram. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { checkWithUnmatched } from '../../checking/driver/index.ts';
import { isUndrawnWrite, undrawnWriteOf, type CheckOptions } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';

import { maskText } from '../../core/base/secrets/index.ts';
import type { SourcedEvent, Trace, TraceEvent } from '../../core/trace/index.ts';
import type { InstanceVerdict, SpecVerdict, UndrawnWrite, ViolationKind } from '../../core/verdict/index.ts';

/** A message between the diagram's participants that no arrow matches. */
export interface Undrawn extends Pick<UndrawnWrite, 'from' | 'to' | 'kind' | 'label'> {
  readonly event: TraceEvent;
  readonly isWrite: boolean;
  /** The diagram should show it. */
  readonly isWanted: boolean;
}

/** Equal for the occurrences of one message. */
export const keyOf = ({ from, to, label }: Pick<Undrawn, 'from' | 'to' | 'label'>): string =>
  `${from} → ${to}: ${label}`;

/** The runs of one instance. */
export interface Request {
  readonly runs: readonly InstanceVerdict[];
  readonly undrawn: readonly Undrawn[];
  readonly conforms: boolean;
  /** How many requests it stands for. */
  readonly weight: number;
  /** The number of differences from the diagram. */
  readonly distance: number;
  /** A failed run has no alignment, so `distance` is an estimate. */
  readonly isEstimated: boolean;
}

/** The result of checking one version of the diagram. */
export interface Measurement {
  readonly verdict: SpecVerdict;
  /** By instance key. */
  readonly requests: ReadonlyMap<string, Request>;
}

/** The label for the arrow of an unmatched event, given the label under which `check` lists it. */
export type Labeller = (sourced: SourcedEvent & { readonly original?: SourcedEvent }, listed: string) => string;

/** Options for `measure`. */
export interface MeasureOptions {
  readonly check: CheckOptions;
  readonly labelOf: Labeller;
  /** The `keyOf` an undrawn write that counts as a difference, although the binding allows it. */
  readonly wanted?: string;
  /** If the trace is a sample: how many requests the one with this key stands for. */
  readonly weightOf?: ((key: InstanceVerdict['key']) => number) | undefined;
}

const ALIGNMENT = { instancesMax: 200, lettersMax: 5_000, statesMax: 40_000, stepsMax: 40_000 };
/** An alignment does not count these violations. */
const RULES: ReadonlySet<ViolationKind> = new Set(['wrong-value', 'too-late', 'forbidden', 'after-destruction']);

interface Group {
  readonly runs: InstanceVerdict[];
  readonly undrawn: Undrawn[];
  readonly weight: number;
}

/** Checks the trace, and groups the runs and the unmatched events by instance. */
export function measure(contract: Contract, trace: Trace, options: MeasureOptions): Measurement {
  const { check, labelOf, wanted, weightOf = () => 1 } = options;
  const { verdict, unmatched } = checkWithUnmatched(contract, trace, {
    ...check,
    alignment: ALIGNMENT,
    timelines: true,
  });
  const groups = new Map<string, Group>();
  const owners = new Map<string | undefined, string>();
  for (const run of verdict.instances) {
    // `closed` reports all unmatched events as one instance. They count for their own requests instead.
    if (run.violations[0]?.kind === 'not-drawn') continue;
    const key = JSON.stringify(run.key);
    const group = groups.getOrInsertComputed(key, (): Group => ({ runs: [], undrawn: [], weight: weightOf(run.key) }));
    group.runs.push(run);
    owners.set(run.key['trace'], key);
    for (const { event } of run.timeline ?? []) owners.set(event.traceId, key).set(event.id, key);
  }
  owners.delete(undefined);
  for (const sourced of unmatched) {
    const { event } = sourced;
    if (event.kind !== 'call' && event.kind !== 'async') continue;
    const key = owners.get(event.parent) ?? owners.get(event.traceId) ?? nearestOwner(groups, sourced);
    const write = undrawnWriteOf(contract, sourced);
    const undrawn = { ...write, label: maskText(labelOf(sourced, write.label)), event, isWrite: isUndrawnWrite(event) };
    const isWanted =
      contract.closed || (undrawn.isWrite && (contract.closedToWrites === true || keyOf(undrawn) === wanted));
    groups.get(key ?? '')?.undrawn.push({ ...undrawn, isWanted });
  }
  return { verdict, requests: new Map([...groups].map(([key, group]) => [key, requestOf(group)])) };
}

/** An event without a trace ID belongs to the only instance that was active, if there is exactly one. */
function nearestOwner(groups: ReadonlyMap<string, Pick<Request, 'runs'>>, { event }: SourcedEvent): string | undefined {
  if (event.traceId !== undefined) return undefined;
  const begun = [...groups].filter(([, { runs }]) => (runs[0]?.timeline?.[0]?.event.seq ?? Infinity) < event.seq);
  const active = begun.filter(([, { runs }]) => (runs.at(-1)?.timeline?.at(-1)?.event.seq ?? 0) > event.seq);
  return active.length > 1 ? undefined : (active[0] ?? begun.at(-1))?.[0];
}

function requestOf({ runs, undrawn, weight }: Group): Request {
  const failed = runs.filter(({ outcome }) => outcome !== 'conforms');
  return {
    runs,
    undrawn,
    weight,
    conforms: failed.length === 0,
    distance: failed.reduce((sum, run) => sum + distanceOf(run), undrawn.filter(({ isWanted }) => isWanted).length),
    isEstimated: failed.some(({ alignment }) => alignment?.kind === 'not-computed'),
  };
}

function distanceOf({ outcome, alignment, violations }: InstanceVerdict): number {
  // Count an undecided run as very far away, so that no edit can succeed by turning a violation into an inconclusive
  // result.
  if (outcome !== 'violates') return 1_000_000;
  if (alignment?.kind !== 'found') return violations.length;
  return Math.max(1, alignment.cost + violations.filter(({ kind }) => RULES.has(kind)).length);
}

/** By instance key: how much closer an edit brought each request that it helped, times its weight. Null if it harmed any. */
export function gainsOf(before: Measurement, after: Measurement): ReadonlyMap<string, number> | null {
  const gains = new Map<string, number>();
  for (const [key, old] of before.requests) {
    const now = after.requests.get(key);
    if (now === undefined) return null;
    const isComparable = !old.isEstimated && !now.isEstimated;
    const gain = isComparable ? old.distance - now.distance : violationCount(old) - violationCount(now);
    if (gain < 0 && (isComparable || old.distance === 0)) return null;
    if (gain > 0) gains.set(key, gain * old.weight);
  }
  const isNewFailure = [...after.requests].some(([key, { conforms }]) => !conforms && !before.requests.has(key));
  return isNewFailure ? null : gains;
}

const violationCount = ({ runs, undrawn }: Request): number =>
  runs.flatMap(({ violations }) => violations).length + undrawn.filter(({ isWanted }) => isWanted).length;

/** The number of requests that these stand for. */
export const requestCount = (requests: readonly Request[]): number =>
  requests.reduce((sum, { weight }) => sum + weight, 0);

/** Groups the keys of requests that behaved alike. Those that differ from the diagram come first, the most frequent first. */
export function variantsOf({ requests }: Measurement): string[][] {
  const variants = groupsOf([...requests], ([, { runs, undrawn }]) =>
    JSON.stringify([
      runs.map(({ taken, violations }) => [taken, violations.map((one) => [one.kind, one.arrow, one.event?.status])]),
      undrawn.map(keyOf),
    ]),
  ).map((entries) => {
    const [[, { distance }]] = entries;
    const count = requestCount(entries.map(([, request]) => request));
    return { keys: entries.map(([key]) => key), differs: Math.sign(distance), count };
  });
  return variants.sort((a, b) => b.differs - a.differs || b.count - a.count).map(({ keys }) => keys);
}

/** The first exception that the spans of these runs recorded, such as `KeyError in worker`. */
export function recordedError(runs: readonly InstanceVerdict[]): string | undefined {
  const site = runs.flatMap(({ codeSites = [] }) => codeSites).find(({ type }) => type !== undefined);
  return site && `${site.type ?? ''} in ${site.service}`;
}
