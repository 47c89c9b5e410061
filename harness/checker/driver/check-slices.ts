import { holdsConcurrent, type Contract } from '../../contract/index.ts';
import { TERMS_MAX } from '../algebra/terms.ts';
import { machineOf, withinBounds } from '../automaton/compile.ts';
import type { Machine } from '../automaton/step.ts';
import { cachedMachine } from '../automaton/machine-cache.ts';
import { checkNestedInstances } from '../correlation/nested-keys.ts';
import { allot } from '../correlation/assign.ts';
import { SlicesJudge, type Judge, type JudgedSlices } from '../correlation/resolve.ts';
import { candidatesOfEvent, type LabelledEvent } from '../matching/matcher.ts';
import { checkWithExceptions } from '../monitor/exceptions.ts';
import { RUNS_MAX, unjudged, type TraceFacts } from '../monitor/instance.ts';
import { CommonEvents } from '../slicing/broadcast-events.ts';
import { expandEach, hasEach } from '../slicing/expand-each.ts';
import { keyOfNobody, type Slice } from '../slicing/slices.ts';

export type { JudgedSlices } from '../correlation/resolve.ts';

/** Bounds; meeting one gives `inconclusive` and names it. */
export interface SliceBounds {
  /** Of all instances together. */
  readonly runsMax?: number;
  readonly termsMax?: number;
  /** Messages of one instance, with a copy for each value of an `each` loop. */
  readonly messagesMax?: number;
  /**
   * Pairs of an instance and an event that shows none: with more of them, an instance that does not go as drawn with what is its own is
   * judged by those of these events that stand near.
   */
  readonly commonMax?: number;
}

/** Instances, and the events that all of them have in common where these are not among their own. */
export interface Slices {
  readonly slices: readonly Slice[];
  readonly common?: readonly LabelledEvent[];
  /** Of instances that nothing names. */
  readonly nameless?: readonly Slice[];
}

/** Judges instances, each with its events. */
export function judgeSlices(
  contract: Contract,
  { slices, common = [], nameless = [] }: Slices,
  facts: TraceFacts,
  options: SliceBounds,
): JudgedSlices {
  const { termsMax = TERMS_MAX, runsMax = RUNS_MAX } = options;
  const compile = (purpose: string): Machine =>
    termsMax === TERMS_MAX ? cachedMachine(contract, purpose) : machineOf(contract, termsMax);
  // Where iterations of an `each` loop run beside each other, each instance has a machine of its own.
  const shared = hasEach(contract) ? null : withinBounds(() => compile('check'));
  if (typeof shared === 'string') return { instances: [], reason: shared };
  const judgeBy = (machine: Machine | null): Judge => {
    return (part, told, left = runsMax) => {
      // One instance with more values than can be looked at says nothing of the others.
      const own = machine === null ? withinBounds(() => expanded(contract, part, options)) : { machine, part };
      if (typeof own === 'string') return [unjudged(part, own)];
      return checkWithExceptions(own.machine, own.part, { ...told, runs: { left, max: runsMax } });
    };
  };
  // What is only tried must not use up what a machine can hold.
  const trial = (): Judge => judgeBy(shared === null ? null : compile('trial'));
  const judged = slices.filter(({ events }) => events.some(isOfTheDrawing));
  const isCorrelated = common.length + nameless.length === 0 && judged.length <= runsMax;
  const nested = isCorrelated ? checkNestedInstances(contract, judged, judgeBy(shared), facts) : null;
  if (nested !== null) return { instances: nested, reason: null };
  // Whose an event is, is guessed as if such iterations came one after the other: whether that is right, is judged.
  const allotted = withinBounds(() =>
    allot(shared ?? machineOf(contract, termsMax), {
      ...{ slices: judged, common, order: facts.order },
      areNobodys: (events) => areNobodys(contract, events, { judge: trial(), facts }),
    }),
  );
  const hasMetBound = typeof allotted === 'string';
  return new SlicesJudge(contract, facts, {
    ...{ judge: judgeBy(hasMetBound && shared !== null ? machineOf(contract, termsMax) : shared), trial },
    slices: judged,
    common: common.length === 0 ? null : new CommonEvents(common),
    nameless,
    // Only who judges all instances knows that.
    allotment: facts.accounted === undefined || hasMetBound ? null : allotted,
  }).judge(runsMax);
}

/** Do events go as drawn that are of no instance? */
function areNobodys(
  contract: Contract,
  events: readonly LabelledEvent[],
  { judge, facts: { begun, complete, standing, order } }: { readonly judge: Judge; readonly facts: TraceFacts },
): boolean {
  const accounted = new Set<number>();
  const facts: TraceFacts = { begun, complete, standing, order, accounted, isOfNobody: true };
  const verdicts = judge({ key: keyOfNobody(contract), events }, facts);
  // What concurrent loops do for others is not told as a run, so nothing would say that it is not over.
  const isTold = !holdsConcurrent(contract.term);
  return (
    verdicts.every(({ outcome }) => outcome === 'conforms' || (isTold && outcome === 'incomplete')) &&
    events.every(({ index }) => accounted.has(index))
  );
}

/** The instance, with an iteration of its own for each value of an `each` loop that it shows. */
function expanded(
  contract: Contract,
  { key, events }: Slice,
  { termsMax = TERMS_MAX, messagesMax }: SliceBounds,
): { readonly machine: Machine; readonly part: Slice } {
  const expansion = expandEach(contract, events, messagesMax);
  return {
    machine: machineOf(expansion.contract, termsMax, expansion.originals),
    part: { key, events: expansion.events },
  };
}

/** An event that only ends instances makes none. */
const isOfTheDrawing = (event: LabelledEvent): boolean =>
  candidatesOfEvent(event).length > 0 ||
  (event.rules?.forbidden.length ?? 0) > 0 ||
  (event.rules?.failed.length ?? 0) > 0;
