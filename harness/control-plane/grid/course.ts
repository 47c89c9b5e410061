/** The state of a grid that is being played, whatever its system is. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { asError, type Condition } from '../scenario-runner/index.ts';
import type { AnyCell, AnyScenario, Cell, Recording } from './types.ts';
import { isViolation, problemsOf, squareVerdict } from './verdicts.ts';

export interface CourseOptions {
  readonly signal?: AbortSignal | undefined;
  /** Ends the grid at the first violation. */
  readonly bail?: boolean | undefined;
  readonly onFirstViolation?: (cell: AnyCell) => void;
  /** Called after each scenario, with a text such as `schedule 3 of 20 (slow Docker → Kubelet)`. */
  readonly onProgress?: (phase: string) => void;
}

/** Ends a grid with `bail`. */
class Bailed extends Error {}

/** Why a grid ended early, as a clause. */
export const whyStopped = (stoppedBy: Error): string =>
  stoppedBy instanceof FuzzError || stoppedBy instanceof Bailed ? stoppedBy.message : 'it was interrupted';

export class Course {
  /** One condition of interest for each invariant that was put to the test. */
  readonly reached = new Map<string, Condition>();
  /** The first scenario that got stuck or broke an invariant. */
  firstBroken: AnyCell | undefined;
  /** Why the grid has ended early. Nothing is played from then on, and the results so far remain. */
  stoppedBy: Error | undefined;
  /** What is being played. */
  phase = 'replay';
  readonly #options: CourseOptions;
  #hasViolation = false;

  constructor(options: CourseOptions) {
    this.#options = options;
  }

  /** Reports progress after a scenario. */
  countPlay(): void {
    this.#options.onProgress?.(this.phase);
  }

  /** Announces a cell that will be part of a verdict, if it is the first violation. */
  announce(cell: AnyCell): void {
    if (this.#hasViolation || !isViolation(cell)) return;
    this.#hasViolation = true;
    this.#options.onFirstViolation?.(cell);
  }

  /** Ends the grid at a violation, if the user has asked for that. */
  bailAt(cell: AnyCell): void {
    if (this.#options.bail === true && isViolation(cell))
      this.stoppedBy ??= new Bailed('--bail stopped it at the first violation');
  }

  /** Undefined if the grid has ended, or ends now because of a signal or an error of the system. */
  async unlessStopped<Result>(play: () => Promise<Result>): Promise<Result | undefined> {
    if (this.stoppedBy !== undefined) return undefined;
    const { signal } = this.#options;
    try {
      signal?.throwIfAborted();
      return await play();
    } catch (error) {
      if (signal?.aborted === true) this.stoppedBy ??= asError(signal.reason);
      else if (error instanceof FuzzError) this.stoppedBy ??= error;
      else throw error;
      return undefined;
    }
  }

  /** Checks a recording against a diagram. */
  check<Played extends AnyScenario>(
    contract: Contract,
    place: Pick<Cell, 'id' | 'schedule'>,
    recording: Recording<Played>,
  ): Cell<Played> {
    const { scenario, played, lateMs } = recording;
    const verdict = squareVerdict(contract, recording);
    const problems = problemsOf(played);
    const cell = { ...place, scenario, verdict, problems, lateMs, recording: () => Promise.resolve(recording) };
    for (const condition of played.reached) this.reached.set(condition.invariant, condition);
    if (problems.length > 0) this.firstBroken ??= cell;
    return cell;
  }
}
