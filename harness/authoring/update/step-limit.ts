/** Limits a search by the work that it does, so that one input gives one result on any machine. */
import type { Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';

/** Reading and compiling a diagram costs about as much as checking this many events. */
const COMPILING_EVENTS = 200;

/** A search for the smallest fix that reaches its limit costs about this many steps. */
const ABANDONED_ALIGNMENT_STEPS = 500_000;

/** The cost of one check. A step compares one event with one arrow. */
export const stepsToCheck = ({ drawn }: Contract, { events }: Trace): number =>
  drawn.length * (events.length + COMPILING_EVENTS);

/** The steps that several searches share. */
export class StepLimit {
  #left: number;

  constructor(stepsMax: number) {
    this.#left = stepsMax;
  }

  isReached(): boolean {
    return this.#left <= 0;
  }

  /** Counts the check of one candidate. */
  count(contract: Contract, trace: Trace): void {
    this.#left -= stepsToCheck(contract, trace);
  }

  /** Counts what that leaves out: a few dozen overlapping events can keep the alignment busy for a second. */
  countAlignments({ instances }: SpecVerdict): void {
    // Later runs also lack an alignment if there are merely many of them.
    const first = instances.find(({ alignment }) => alignment !== undefined);
    if (first?.alignment?.kind === 'not-computed') this.#left -= ABANDONED_ALIGNMENT_STEPS;
  }
}
