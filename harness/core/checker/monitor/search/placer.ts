/** Lists the places that a step may have in a reading: in a current run, in the background, or at the start of a run. */
import { requiresMoreThanLoops } from '../../automaton/loop-runs.ts';
import { allowsRestarts } from '../../automaton/next-run.ts';
import { hasFanOuts, pathTo, repeats, scopeOf } from '../members/layout.ts';
import { NO_CAST } from '../members/nodes.ts';
import { starterOf } from '../members/starters.ts';
import type { Program } from './compile.ts';
import { naming } from './parts/fan-out.ts';
import { DONE, Part, type Evidence, type Move, type Obstacle, type Passed, type Taken } from './parts/part.ts';
import { isStoppable, mayStop } from './parts/wrappers.ts';
import {
  joined,
  joinedForAll,
  remaindersOf,
  SHARED_LANE,
  without,
  type Background,
  type CurrentRun,
  type Reading,
} from './reading.ts';
import { isLastEnd, type Candidate, type Step } from './steps.ts';
import { nodeIn } from './variables.ts';
import type { Preferences } from './preferences.ts';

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

/** What the placers of one instance share. */
export interface Instance {
  readonly program: Program;
  /** The part that each run begins with. */
  readonly run: Part;
  readonly preferences: Preferences;
  /** By member: its lane. */
  readonly lanes: Map<string, number>;
}

/** A run that has ended with a fault still takes its late events, until this many later runs have begun. */
const FAULTY_RUNS_MAX = 4;
const COUNTED_RUNS_MAX = 8;

/** A successor, with what remains of the copy that took the step. */
interface Place extends Successor {
  readonly run: number;
  readonly copy: Part | undefined;
}

export class Placer {
  readonly #instance: Instance;
  readonly #program: Program;
  readonly #evidence: Evidence;
  readonly #runs: Runs;

  constructor(instance: Instance, evidence: Evidence, runs: Runs) {
    this.#instance = instance;
    this.#program = instance.program;
    this.#evidence = evidence;
    this.#runs = runs;
  }

  get evidence(): Evidence {
    return this.#evidence;
  }

  /** The placer that describes a fault of this one's readings. */
  forced(): Placer {
    return new Placer(
      this.#instance,
      { ...this.#evidence, isForced: true, unevaluated: new Set(), entered: new Set() },
      this.#runs,
    );
  }

  /** The readings in which the step belongs to a run that has begun, the likeliest first. */
  continuing(reading: Reading, step: Step): Successor[] {
    const found: Successor[] =
      step.candidates.length === 0 ? [{ reading: unplaced(reading, step), objections: [] }] : [];
    for (const move of this.#movesOf(step)) {
      const background: Place[] = [];
      for (const lane of this.#memberLanesOf(move, reading)) background.push(...this.#inLane(reading, lane, move));
      found.push(...this.#preferred(move, this.#inRuns(reading, move), background));
    }
    return this.#afterEnds(found, step);
  }

  /** Of runs that follow each other, the latest is the likeliest. Of overlapping ones, the earliest is. */
  #inRuns(reading: Reading, move: Move): Place[] {
    const places: Place[] = [];
    for (const current of reading.current)
      for (const taken of current.part.take(move, undefined))
        places.push(this.#inCurrent(reading, current, move, taken));
    places.push(...this.#inLane(reading, SHARED_LANE, move));
    return this.#runs === 'overlapping' ? places.sort((one, other) => one.run - other.run) : places;
  }

  #preferred(move: Move, awaited: Place[], background: Place[]): Place[] {
    const isChoice = awaited.length > 0 && background.length > 0 && !this.#evidence.isForced;
    const unlike = (places: readonly Place[], others: readonly Place[]): Place[] =>
      places.filter(({ copy }) => others.every((other) => other.copy?.key !== copy?.key));
    switch (isChoice ? this.#instance.preferences.of(move) : 'either') {
      case 'awaited':
        return awaited.concat(unlike(background, awaited));
      case 'background':
        return unlike(awaited, background).concat(background);
      case 'either':
        return awaited.concat(background);
    }
  }

  /** The readings in which the step begins a run. */
  starting(reading: Reading, step: Step): Successor[] {
    const found: Successor[] = [];
    for (const move of this.#movesOf(step).filter(({ candidate }) => this.#mayStart(candidate)))
      for (const taken of this.#instance.run.take(move, undefined)) found.push(...this.#inNewRun(reading, move, taken));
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

  #memberLanesOf({ candidate: { cast, message } }: Move, { lanes }: Reading): Iterable<number> {
    const [outermost] = scopeOf(this.#program.machine.contract, message);
    if (outermost === undefined || lanes.length === 0) return [];
    const member = cast.get(outermost.lifeline);
    return member === undefined ? this.#instance.lanes.values() : [this.#laneOf(member)];
  }

  #laneOf(member: string): number {
    const { lanes } = this.#instance;
    return lanes.getOrInsertComputed(member, () => lanes.size + 1);
  }

  #inCurrent(reading: Reading, own: CurrentRun, move: Move, taken: Taken): Place {
    const { run, starter } = own;
    const { part, lanes } = this.#released(taken.part, reading.lanes, run, move);
    const current = reading.current.map((one) => (one === own ? { run, starter, part } : one));
    return placed({ ...reading, current, lanes }, run, move, taken);
  }

  #inLane(reading: Reading, at: number, move: Move): Place[] {
    const lane = reading.lanes[at] ?? [];
    const places: Place[] = [];
    for (const entry of lane)
      for (const taken of entry.part.take(move, undefined)) {
        const { part, lanes } = this.#released(taken.part, reading.lanes, entry.run, move);
        const rest = this.#joined(reading, without(lane, entry), { ...entry, part });
        taken.obstacles = naming(taken.obstacles, [entry.member]);
        if (at !== SHARED_LANE) taken.copy = part;
        places.push(placed({ ...reading, lanes: withLane(lanes, at, rest) }, entry.run, move, taken));
      }
    return places;
  }

  /**
   * Every overlapping run that ends in an `opt` or a `loop` may still go on, and counting them multiplies the readings. Not
   * counting allows more readings, so a fault is still certain, and a fit was only a doubt anyway.
   */
  #joined({ runCount }: Reading, ...[lane, entry]: Parameters<typeof joined>): ReturnType<typeof joined> {
    const isCounted = this.#runs !== 'overlapping' || runCount <= COUNTED_RUNS_MAX || entry.member !== undefined;
    if (isCounted || entry.part === DONE) return joined(lane, entry);
    return this.#close(entry.part, 'end') === DONE ? joinedForAll(lane, entry) : joined(lane, entry);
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
   * As without fan-outs, a run takes every event that it can, and under one key it lasts while that arrow may follow. But
   * a first arrow that no loop repeats always ends a run with counts, since that need never finish.
   */
  #mayFollow(previous: Part, move: Move): boolean {
    const { machine, orderings } = this.#program;
    if (this.#runs === 'once') return false;
    if (previous === DONE || this.#evidence.unobserved !== 0n) return true;
    const isRepeated = pathTo(machine.contract, move.candidate.message).some(repeats);
    if (this.#runs === 'overlapping') return this.#mayOverlap(previous, move, isRepeated);
    if (this.#runs === 'of-one-key' && (isRepeated || orderings.gates.length === 0))
      return this.#mayRestartKey(previous, move);
    return previous.take(move, undefined).every(({ obstacles }) => obstacles.length > 0);
  }

  #mayRestartKey(previous: Part, { candidate }: Move): boolean {
    const isPast = (previous.mask & candidate.bit) === 0n;
    return (isPast && allowsRestarts(this.#program.machine)) || !this.#hasOptions(previous);
  }

  #mayOverlap(previous: Part, { candidate }: Move, isRepeated: boolean): boolean {
    const { machine, opening } = this.#program;
    const opensRun = (candidate.bit & opening) !== 0n && (!isRepeated || requiresMoreThanLoops(machine));
    return opensRun || this.#close(previous, this.#betweenRuns) instanceof Part;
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
      const passed = this.#runs === 'overlapping' ? whole : this.#close(whole, this.#betweenRuns);
      if (!(passed instanceof Part)) objections.push({ run, step: undefined, obstacles: passed });
      const part = passed instanceof Part ? passed : mayStop(whole);
      if (objections.length > 0 && !this.#evidence.isForced) return [];
      lanes[SHARED_LANE] = this.#joined(reading, lanes[SHARED_LANE], { part, run, member: undefined })?.filter(
        (entry) => !isStoppable(entry.part) || entry.run > run - FAULTY_RUNS_MAX,
      );
    }
    const current = reading.current.map((one) => (runs.includes(one) ? { ...one, part: DONE } : one));
    return [{ reading: { ...reading, current, lanes }, objections }];
  }

  /** Without fan-outs, a run is over only when all its messages have arrived. */
  get #betweenRuns(): 'next-run' | 'end' {
    return hasFanOuts(this.#program.machine.contract) ? 'next-run' : 'end';
  }

  #close(part: Part, kind: 'next-run' | 'end', onOption = (): unknown => undefined): Passed {
    return part.pass(
      { kind, mask: this.#program.orderings.ending, evidence: this.#evidence, move: undefined, onOption },
      undefined,
    );
  }
}

function placed(reading: Reading, run: number, { step, candidate }: Move, { cast, obstacles, copy }: Taken): Place {
  const last = { step, run, candidate, cast, before: reading.last };
  return {
    run,
    copy,
    reading: { ...reading, last },
    objections: obstacles.length === 0 ? [] : [{ run, step, obstacles }],
  };
}

/** The lanes have holes, and for such an array `with` is many times slower than `slice`. */
function withLane(lanes: Reading['lanes'], at: number, lane: Reading['lanes'][number]): Reading['lanes'] {
  const copy = lanes.slice();
  copy[at] = lane;
  return copy;
}

/** The run that a step without a place is reported in. */
export const latestRun = ({ runCount }: Reading): number => Math.max(0, runCount - 1);

/** The reading in which the step belongs to the latest run, and is none of its arrows. */
export const unplaced = (reading: Reading, step: Step): Reading => ({
  ...reading,
  last: { step, run: latestRun(reading), candidate: undefined, cast: NO_CAST, before: reading.last },
});
