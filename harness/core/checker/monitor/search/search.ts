/** Searches for a reading in which every step has a place, depth first and with the likeliest place first. */
import { groupsOf } from '../../../base/collections/index.ts';
import { latestRun, unplaced, type Objection, type Placer, type Successor } from './placer.ts';
import { keyOf, NOTHING_READ, type Reading } from './reading.ts';
import type { Step } from './steps.ts';
import { withoutBalance, withPairings } from './pairings.ts';

/** An objection to the reading that got furthest. It is not certain if other readings were left untried. */
export interface Fault extends Objection {
  readonly isCertain: boolean;
}

/** The best reading of an instance. */
export interface Found {
  readonly reading: Reading;
  /** The first of each run. */
  readonly faults: ReadonlyMap<number, Fault>;
  /** For how many arrows of its runs the reading had to be forced. It is infinite if the search reached its limit before the last step. */
  readonly objectionCount: number;
  /** What is still to come, if the trace goes on. */
  readonly pending: readonly Objection[];
}

export interface SearchOptions {
  readonly isComplete: boolean;
  /** How many readings may be tried after a likelier one has failed. */
  readonly retriesMax: number;
  /** Whether a step may be another instance's, either only if it has no place here, or as a choice. */
  readonly mayLeave: (step: Step) => 'no' | 'if-unplaced' | 'unlikely' | 'likely';
}

/** The first fault decides the outcome, so the search for further ones gets only this share of the retries. */
const SHARE_AFTER_FAULT = 0.05;

interface Position {
  /** The offset of the next step. */
  readonly at: number;
  readonly reading: Reading;
}

/** The first few readings that have got equally far. */
type Furthest = [Position, ...Position[]];

const RIVALS_MAX = 8;

function addRival(furthest: Furthest, position: Position): void {
  if (position.at === furthest[0].at && furthest.length < RIVALS_MAX) furthest.push(position);
}

/** Where no reading fits, the step gets its closest place, and the search goes on from there. */
export const findReading = (placer: Placer, steps: readonly Step[], options: SearchOptions): Found =>
  new Search(placer, steps, options).run();

class Search {
  readonly #placer: Placer;
  readonly #steps: readonly Step[];
  readonly #options: SearchOptions;
  readonly #faults = new Map<number, Fault>();
  #retriesLeft: number;
  /** An arrow that is early for ten members is one objection. */
  readonly #objections = new Set<string>();

  constructor(placer: Placer, steps: readonly Step[], options: SearchOptions) {
    this.#placer = placer;
    this.#steps = steps;
    this.#options = options;
    this.#retriesLeft = options.retriesMax;
  }

  run(): Found {
    let { at, reading } = this.#furthestFrom({ at: 0, reading: NOTHING_READ });
    for (let step = this.#steps[at]; step !== undefined; step = this.#steps[at]) {
      reading = this.#force(withoutBalance(reading, step, this.#placer.evidence), step);
      this.#retriesLeft = Math.min(this.#retriesLeft, SHARE_AFTER_FAULT * this.#options.retriesMax);
      // Without retries, further faults would only be guesses.
      if (this.#isCut) return { reading, faults: this.#faults, objectionCount: Infinity, pending: [] };
      ({ at, reading } = this.#furthestFrom({ at: at + 1, reading }));
    }
    const pending = mergedByRun(this.#placer.forced().owed(reading));
    if (this.#options.isComplete) this.#report(pending);
    return { reading, faults: this.#faults, objectionCount: this.#objections.size, pending };
  }

  /** A reading that fits, or else the likeliest of those that get furthest. */
  #furthestFrom(start: Position): Position {
    const untried = [start];
    const tried = new Set<string>();
    let furthest: Furthest = [start];
    for (let position = untried.pop(); position !== undefined; position = untried.pop()) {
      const { at, reading } = position;
      if (at > furthest[0].at) furthest = [position];
      if (position !== furthest[0]) {
        if (--this.#retriesLeft < 0) break;
        const key = `${at} ${keyOf(reading)}`;
        if (tried.has(key)) continue;
        tried.add(key);
        addRival(furthest, position);
      }
      if (at === this.#steps.length && this.#isFinished(reading)) return position;
      untried.push(...this.#successorsOf(position).reverse());
    }
    return furthest.find((position) => this.#hasArrow(position)) ?? furthest[0];
  }

  #successorsOf({ at, reading }: Position): Position[] {
    const step = this.#steps[at];
    return step === undefined ? [] : this.#after(reading, step).map((next) => ({ at: at + 1, reading: next }));
  }

  /** The paths with and without a `break` are separate readings. The one that has the next step explains its fault. */
  #hasArrow({ at, reading }: Position): boolean {
    const step = this.#steps[at];
    return step === undefined || this.#placer.forced().continuing(reading, step).length > 0;
  }

  get #isCut(): boolean {
    return this.#retriesLeft < 0;
  }

  #isFinished(reading: Reading): boolean {
    return this.#placer.owed(reading).every(({ run }) => this.#faults.has(run));
  }

  #after(reading: Reading, step: Step): Reading[] {
    return withPairings(reading, step, this.#placer.evidence, (paired) => this.#asArrow(paired, step));
  }

  #asArrow(reading: Reading, step: Step): Reading[] {
    const continued = this.#placer.continuing(reading, step).map(readingOf);
    const started = this.#placer.starting(reading, step).map(readingOf);
    switch (this.#options.mayLeave(step)) {
      case 'no':
        return continued.concat(started);
      case 'if-unplaced':
        if (continued.length > 0) return continued;
        return reading.runCount === 0 ? [...started, reading] : [reading, ...started];
      case 'unlikely':
        return [...continued, ...started, reading];
      case 'likely':
        return [reading, ...continued, ...started];
    }
  }

  /** A step that fits nowhere begins a run only if it is a first arrow, or if there is no run yet. */
  #force(reading: Reading, step: Step): Reading {
    const placer = this.#placer.forced();
    const isPlausible = ({ objections }: Successor): boolean =>
      reading.runCount === 0 || objections.every((one) => one.step === undefined);
    const places = [...placer.continuing(reading, step), ...placer.starting(reading, step).filter(isPlausible)];
    const [closest] = places.sort((one, other) => this.#costOf(one) - this.#costOf(other));
    const objections = closest?.objections ?? [];
    this.#report(objections.length > 0 ? objections : [{ run: latestRun(reading), step, obstacles: [] }]);
    return closest?.reading ?? unplaced(reading, step);
  }

  /** Of two places with equally many obstacles, the one that fits the recorded values is closer. */
  #costOf({ objections }: Successor): number {
    const obstacles = objections.flatMap((one) => one.obstacles);
    const conflicts = obstacles.filter(({ kind }) => kind === 'value' || kind === 'field').length;
    return conflicts / 2 + new Set(obstacles.map((one) => ('occurrence' in one ? one.occurrence : one))).size;
  }

  #report(objections: readonly Objection[]): void {
    for (const { run, step } of objections) this.#objections.add(`${run} ${step?.messages.join()}`);
    const isCertain = !this.#isCut;
    for (const objection of objections)
      if (!this.#faults.has(objection.run)) this.#faults.set(objection.run, { ...objection, isCertain });
  }
}

const readingOf = ({ reading }: Successor): Reading => reading;

const mergedByRun = (objections: readonly Objection[]): Objection[] =>
  groupsOf(objections, ({ run }) => run).map((own) => ({
    ...own[0],
    obstacles: own.flatMap(({ obstacles }) => obstacles),
  }));
