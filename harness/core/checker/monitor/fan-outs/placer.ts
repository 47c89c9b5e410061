/** Lists the places that a step may have in a reading: in a current run, in the background, or at the start of a run. */
import { getOrCompute } from '../../../base/collections/index.ts';
import { pathTo, repeats, scopeOf } from '../members/layout.ts';
import { NO_CAST } from '../members/nodes.ts';
import { starterOf } from '../members/starters.ts';
import type { Program } from './compile.ts';
import { naming } from './parts/fan-out.ts';
import { DONE, Part, type Evidence, type Move, type Obstacle, type Passed, type Taken } from './parts/part.ts';
import { mayStop } from './parts/wrappers.ts';
import {
  joined,
  remaindersOf,
  SHARED_LANE,
  without,
  type Background,
  type CurrentRun,
  type Reading,
} from './reading.ts';
import { isLastEnd, type Candidate, type Step } from './steps.ts';
import { nodeIn } from './variables.ts';

/** What stands against a reading of one run. Without a `step`, the run has ended too early. */
export interface Objection {
  readonly run: number;
  readonly step: Step | undefined;
  /** Empty if the step has no place at all. */
  readonly obstacles: readonly Obstacle[];
}

/** A reading with one more step. It has objections only if the evidence `isForced`. */
export interface Successor {
  readonly reading: Reading;
  readonly objections: readonly Objection[];
}

/** How the runs of an instance follow each other. */
export type Runs = 'once' | 'of-one-key' | 'in-sequence' | 'overlapping';

export class Placer {
  readonly #program: Program;
  readonly #evidence: Evidence;
  readonly #runs: Runs;
  readonly #lanes: Map<string, number>;

  constructor(program: Program, evidence: Evidence, runs: Runs, lanes = new Map<string, number>()) {
    this.#program = program;
    this.#evidence = evidence;
    this.#runs = runs;
    this.#lanes = lanes;
  }

  /** The placer that describes a fault of this one's readings. */
  forced(): Placer {
    return new Placer(this.#program, { ...this.#evidence, isForced: true }, this.#runs, this.#lanes);
  }

  /** The readings in which the step belongs to a run that has begun, the latest run first. */
  continuing(reading: Reading, step: Step): Successor[] {
    if (step.candidates.length === 0)
      return this.#afterEnds([{ reading: unplaced(reading, step), objections: [] }], step);
    const found: Successor[] = [];
    const moves = this.#movesOf(step);
    for (const move of moves)
      for (const current of reading.current)
        for (const taken of current.part.take(move, undefined))
          found.push(this.#inCurrent(reading, current, move, taken));
    for (const move of reading.lanes.length === 0 ? [] : moves)
      for (const lane of this.#lanesOf(move, reading)) found.push(...this.#inLane(reading, lane, move));
    return this.#afterEnds(found, step);
  }

  /** The readings in which the step begins a run. */
  starting(reading: Reading, step: Step): Successor[] {
    const found: Successor[] = [];
    for (const move of this.#movesOf(step).filter(({ candidate }) => this.#mayStart(candidate)))
      for (const taken of this.#program.run.take(move, undefined)) found.push(...this.#inNewRun(reading, move, taken));
    return this.#afterEnds(found, step);
  }

  /** What the runs of a reading lack if the trace ends. */
  owed(reading: Reading): Objection[] {
    return [...remaindersOf(reading)].flatMap(({ part, run, member }) => {
      const passed = this.#close(part, 'end');
      return passed instanceof Part ? [] : { run, step: undefined, obstacles: naming(passed, [member]) };
    });
  }

  #movesOf(step: Step): Move[] {
    return step.candidates.map((candidate) => ({ evidence: this.#evidence, step, candidate }));
  }

  /** A shortcut: most ends can never come first. */
  #mayStart({ bit }: Candidate): boolean {
    const { isForced, isLenient, unobserved } = this.#evidence;
    return (bit & this.#program.first) !== 0n || isForced || isLenient || unobserved !== 0n;
  }

  #laneOf(member: string): number {
    return getOrCompute(this.#lanes, member, () => this.#lanes.size + 1);
  }

  #lanesOf({ candidate: { cast, message } }: Move, { lanes }: Reading): Iterable<number> {
    const [outermost] = scopeOf(this.#program.machine.contract, message);
    if (outermost === undefined) return [SHARED_LANE];
    const member = cast.get(outermost.lifeline);
    return member === undefined ? lanes.keys() : [this.#laneOf(member), SHARED_LANE];
  }

  #inCurrent(reading: Reading, own: CurrentRun, move: Move, taken: Taken): Successor {
    const { run, starter } = own;
    const { part, lanes } = this.#released(taken.part, reading.lanes, run, move);
    const current = reading.current.map((one) => (one === own ? { run, starter, part } : one));
    return placed({ ...reading, current, lanes }, run, move, taken);
  }

  #inLane(reading: Reading, at: number, move: Move): Successor[] {
    const lane = reading.lanes[at] ?? [];
    return lane.flatMap((entry) =>
      entry.part.take(move, undefined).map((taken) => {
        const { run, member } = entry;
        const released =
          at === SHARED_LANE ? this.#released(taken.part, reading.lanes, run, move) : { ...reading, ...taken };
        const lanes = released.lanes.with(at, joined(without(lane, entry), { part: released.part, run, member }));
        return placed({ ...reading, lanes }, run, move, { ...taken, obstacles: naming(taken.obstacles, [member]) });
      }),
    );
  }

  /** Moves the copies that nothing waits for to their lanes. */
  #released(
    whole: Part,
    before: Reading['lanes'],
    run: number,
    move: Move,
  ): Pick<Reading, 'lanes'> & Pick<Background, 'part'> {
    let lanes: Reading['lanes'][number][] | undefined;
    const add = (member: string, part: Part): void => {
      const at = this.#laneOf(member);
      lanes ??= [...before];
      lanes[at] = joined(lanes[at], { part, run, member });
    };
    const part = whole.release?.({ move, below: 0n, add }, undefined) ?? whole;
    return { part, lanes: lanes ?? before };
  }

  #inNewRun(reading: Reading, move: Move, taken: Taken): Successor[] {
    const { lifeline } = starterOf(this.#program.machine.contract);
    const starter = nodeIn({ own: move.candidate.values, outer: undefined }, lifeline);
    const previous = reading.current.filter((one) => one.starter === starter);
    if (!previous.every(({ part }) => this.#mayFollow(part, move))) return [];
    return this.#finish({ reading, objections: [] }, previous).map((finished) => {
      const own = { run: reading.runCount, starter, part: taken.part };
      const current = [own, ...reading.current.filter((one) => one.starter !== starter)];
      const next = this.#inCurrent({ ...finished.reading, current, runCount: own.run + 1 }, own, move, taken);
      return { reading: next.reading, objections: [...finished.objections, ...next.objections] };
    });
  }

  /**
   * As without fan-outs, a run takes every event that it can, and under one key it lasts while any arrow may follow. But
   * a first arrow that no loop repeats always ends a run with counts, since that need never finish.
   */
  #mayFollow(previous: Part, move: Move): boolean {
    const { machine, orderings } = this.#program;
    if (this.#runs === 'once') return false;
    if (previous === DONE || this.#evidence.unobserved !== 0n) return true;
    const isRepeated = pathTo(machine.contract, move.candidate.message).some(repeats);
    if (this.#runs === 'overlapping') return !isRepeated || this.#close(previous, 'next-run') instanceof Part;
    if (this.#runs === 'of-one-key' && (isRepeated || orderings.gates.length === 0)) return !this.#hasOptions(previous);
    return previous.take(move, undefined).every(({ obstacles }) => obstacles.length > 0);
  }

  #hasOptions(part: Part): boolean {
    let count = 0;
    this.#close(part, 'next-run', () => count++);
    return count > 0;
  }

  /** The event that the binding names under `ends` finishes the current runs. */
  #afterEnds(found: Successor[], step: Step): Successor[] {
    if (step.event.rules?.ends !== true || !isLastEnd(step)) return found;
    return found.flatMap((one) => this.#finish(one, one.reading.current));
  }

  /** Ends these runs. Their messages in flight and their counted copies go on in the background. */
  #finish({ reading, objections: earlier }: Successor, runs: readonly CurrentRun[]): Successor[] {
    const objections = [...earlier];
    const lanes = [...reading.lanes];
    for (const { run, part: whole } of runs) {
      const passed = this.#runs === 'overlapping' ? whole : this.#close(whole, 'next-run');
      if (!(passed instanceof Part)) objections.push({ run, step: undefined, obstacles: passed });
      const part = passed instanceof Part ? passed : mayStop(whole);
      if (objections.length > 0 && !this.#evidence.isForced) return [];
      lanes[SHARED_LANE] = joined(lanes[SHARED_LANE], { part, run, member: undefined });
    }
    const current = reading.current.map((one) => (runs.includes(one) ? { ...one, part: DONE } : one));
    return [{ reading: { ...reading, current, lanes }, objections }];
  }

  #close(part: Part, kind: 'next-run' | 'end', onOption = (): unknown => undefined): Passed {
    return part.pass(
      { kind, mask: this.#program.orderings.ending, evidence: this.#evidence, move: undefined, onOption },
      undefined,
    );
  }
}

function placed(reading: Reading, run: number, { step, candidate }: Move, { cast, obstacles }: Taken): Successor {
  const last = { step, run, candidate, cast, before: reading.last };
  return { reading: { ...reading, last }, objections: obstacles.length === 0 ? [] : [{ run, step, obstacles }] };
}

/** The run that a step without a place is reported in. */
export const latestRun = ({ runCount }: Reading): number => Math.max(0, runCount - 1);

/** The reading in which the step belongs to the latest run, and is none of its arrows. */
export const unplaced = (reading: Reading, step: Step): Reading => ({
  ...reading,
  last: { step, run: latestRun(reading), candidate: undefined, cast: NO_CAST, before: reading.last },
});
