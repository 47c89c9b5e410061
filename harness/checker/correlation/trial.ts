import type { InstanceVerdict } from '../../verdict/index.ts';
import { HeldRuns } from '../alignment/align.ts';
import { SharedRuns } from '../monitor/anonymous-runs.ts';
import type { TraceFacts, Passing, TakenEvent } from '../monitor/instance.ts';
import type { Slice } from '../slicing/slices.ts';

/** Judges one instance. `left`: how many runs may be told. */
export type Judge = (part: Slice, facts: TraceFacts, left?: number) => InstanceVerdict[];

/** An instance judged with some events: what is said of these counts once it is accepted. All by index. */
export interface Attempt {
  readonly part: Slice;
  readonly verdicts: InstanceVerdict[];
  readonly accounted: ReadonlySet<number>;
  readonly leftOut: ReadonlySet<number>;
  readonly shared: SharedRuns;
  readonly failed: HeldRuns;
  readonly unfinished: HeldRuns;
  /** Of those that do not show the whole key. */
  readonly passed: readonly { readonly index: number; readonly passing: Passing }[];
  readonly taken: readonly TakenEvent[];
}

export interface Attempting {
  readonly judge: Judge;
  readonly facts: TraceFacts;
  /** Somebody asks which events the instance did not take. */
  readonly isPassedAsked: boolean;
  readonly left?: number | undefined;
}

export function attempt(part: Slice, { judge, facts, isPassedAsked, left }: Attempting): Attempt {
  const [accounted, leftOut, shared] = [new Set<number>(), new Set<number>(), new SharedRuns()];
  const [failed, unfinished] = [new HeldRuns(), new HeldRuns()];
  const passed: { readonly index: number; readonly passing: Passing }[] = [];
  const taken: TakenEvent[] = [];
  const own: TraceFacts = {
    ...facts,
    ...{ accounted, leftOut, shared },
    ...(facts.failed === undefined ? {} : { failed }),
    ...(facts.unfinished === undefined ? {} : { unfinished }),
    ...(isPassedAsked ? { onPassed: (index, passing) => passed.push({ index, passing }) } : {}),
    onShared: (event) => taken.push(event),
  };
  const verdicts = judge(part, own, left);
  return { part, verdicts, accounted, leftOut, shared, failed, unfinished, passed, taken };
}

/** How much is wrong with the instance's own runs; of what is undecided, nobody knows. */
export const faultsOf = ({ verdicts, shared }: Attempt): number =>
  verdicts.reduce((sum, verdict) => {
    if (verdict.outcome === 'conforms' || shared.has(verdict)) return sum;
    return verdict.outcome === 'inconclusive' ? Infinity : sum + Math.max(1, verdict.violations.length);
  }, 0);
