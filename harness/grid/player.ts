/** Plays squares and checks them, until the grid is stopped. A scenario is played once, however many diagrams ask for it. */
import { FuzzError } from '../core/base/diagnostics/index.ts';
import type { Contract } from '../core/contract/index.ts';
import type { Cell, Play, Recording, Refusal, Runner, Trial } from './types.ts';
import { isProven, isViolation, problemsOf, squareVerdict } from './verdicts.ts';

export interface PlayerOptions<Of extends Recording = Recording> {
  readonly signal?: AbortSignal | undefined;
  /** Ends the grid at the first violation. */
  readonly bail?: boolean | undefined;
  readonly onFirstViolation?: (cell: Cell<Of>) => void;
  /** Called after each scenario, with a text such as `stage 3 of 20 (slow Docker → Kubelet)`. */
  readonly onProgress?: (phase: string) => void;
}

/** A diagram's request for the cell of a square. */
export interface Request<Square, Of extends Recording> {
  readonly contract: Contract;
  readonly square: Square;
  readonly onCell: (cell: Cell<Of>) => void;
}

/** Ends a grid with `bail`. */
class Bailed extends Error {}

/** Why a grid ended early, as a clause. */
export const whyStopped = (stoppedBy: Error): string =>
  stoppedBy instanceof FuzzError || stoppedBy instanceof Bailed ? stoppedBy.message : 'it was interrupted';

export class Player<Square, Of extends Recording> {
  /** The first scenario that got stuck or broke an invariant. */
  firstBroken: Cell<Of> | undefined;
  /** Why the grid has ended early. Nothing is played from then on, and the results so far remain. */
  stoppedBy: Error | undefined;
  /** What is being played. */
  phase = 'replay';
  readonly #runner: Runner<Square, Of>;
  readonly #options: PlayerOptions<Of>;
  /** By ID: the squares that `cell` has asked for. */
  readonly #plays = new Map<string, Play<Square, Of> | Refusal<Square>>();
  /** By diagram and operation: why the system cannot perform it. */
  readonly #lacks = new Map<Contract, Map<string, string>>();
  #hasViolation = false;

  constructor(runner: Runner<Square, Of>, options: PlayerOptions<Of>) {
    this.#runner = runner;
    this.#options = options;
  }

  /** Plays one square, unless it has been asked for before. Undefined if the system cannot perform it. */
  async cell(contract: Contract, square: Square): Promise<Cell<Of> | undefined> {
    const { id, operation } = this.#runner.placeOf(square);
    await this.prepare([square], () => undefined);
    const play = this.#plays.get(id);
    if (play === undefined) return undefined;
    if (!('lack' in play)) return this.check(contract, play);
    this.#lacks.getOrInsertComputed(contract, () => new Map<string, string>()).set(operation, play.lack);
    return undefined;
  }

  /** Plays the new ones of these squares together, which saves time. `cell` then finds their results. */
  async prepare(squares: readonly Square[], onPlay: (play: Play<Square, Of>) => void): Promise<void> {
    const unplayed = squares.filter((square) => !this.#plays.has(this.#idOf(square)));
    if (unplayed.length === 0) return;
    await this.#playEach(unplayed, (play) => {
      this.#plays.set(this.#idOf(play.asked ?? play.square), play);
      if (!('lack' in play)) onPlay(play);
    });
  }

  /** Plays squares of operations that the system has performed before, and keeps their cells. */
  async playAll(requests: readonly Request<Square, Of>[]): Promise<void> {
    const byId = Map.groupBy(requests, ({ square }) => this.#idOf(square));
    const squares = [...byId.values()].flatMap((group) => group.slice(0, 1)).map(({ square }) => square);
    await this.#playEach(squares, (play) => {
      if ('lack' in play) throw noLongerPlayable(play);
      for (const { contract, onCell } of byId.get(this.#idOf(play.asked ?? play.square)) ?? []) {
        const cell = this.check(contract, play);
        this.keep(cell);
        onCell(this.#runner.isDeterministic ? { ...cell, recording: this.#replayer(contract, play.square) } : cell);
      }
    });
  }

  /** Plays a square as its replay command does, so many times. None after a stop. */
  async playAlone(contract: Contract, square: Square, times: number): Promise<readonly Trial<Square, Of>[]> {
    const plays = await this.unlessStopped(() => this.#runner.playAlone(square, times));
    this.#options.onProgress?.(this.phase);
    return (plays ?? []).map((play) => ({ square: play.square, cell: this.check(contract, play) }));
  }

  /** Checks a play against a diagram. */
  check(contract: Contract, play: Play<Square, Of>): Cell<Of> {
    const recording = play.recordingFor(contract);
    const { scenario, played, lateMs, untried } = recording;
    const verdict = squareVerdict(contract, recording);
    const cell = {
      ...this.#runner.placeOf(play.square),
      ...{ scenario, lateMs, untried, problems: problemsOf(played) },
      verdict,
      ...(isProven(verdict) && { plays: { failed: 1, total: 1 } }),
      recording: () => Promise.resolve(play.recordingFor(contract)),
    };
    if (cell.problems.length > 0) this.firstBroken ??= cell;
    return cell;
  }

  /** Announces a cell that will be part of a verdict, if it is the first violation. A scenario that was only tried is not. */
  keep(cell: Cell<Of>): void {
    // The set-up may explain a first failure. It explains none under a hold or a fault, whose nodes had served a client.
    const isCertain = isProven(cell.verdict) || cell.faultCount !== undefined;
    if (isCertain || !this.#runner.confirmsEachStage) this.bailAt(cell);
    if (this.#hasViolation || !isViolation(cell)) return;
    this.#hasViolation = true;
    this.#options.onFirstViolation?.(cell);
  }

  /** Ends the grid at a violation, if the user has asked for that. */
  bailAt(cell: Cell<Of>): void {
    if (this.#options.bail === true && isViolation(cell))
      this.stoppedBy ??= new Bailed('--bail stopped it at the first violation');
  }

  /** One line for each operation that was asked for this diagram, and that the system cannot perform. */
  notPlayed(contract: Contract): readonly string[] {
    return [...(this.#lacks.get(contract) ?? [])].map(([operation, lack]) => `${operation} (${lack})`);
  }

  /** Undefined if the grid has ended, or ends now because of a signal or an error of the system. */
  async unlessStopped<Result>(play: () => Promise<Result>): Promise<Result | undefined> {
    if (this.stoppedBy !== undefined) return undefined;
    const { signal } = this.#options;
    try {
      signal?.throwIfAborted();
      return await play();
    } catch (error) {
      if (signal?.aborted === true) this.stoppedBy ??= errorOf(signal.reason);
      else if (error instanceof FuzzError) this.stoppedBy ??= error;
      else throw error;
      return undefined;
    }
  }

  #idOf(square: Square): string {
    return this.#runner.placeOf(square).id;
  }

  /** Each result is taken as it comes, so that a violation is known before the others are over. */
  async #playEach(squares: readonly Square[], take: (play: Play<Square, Of> | Refusal<Square>) => void): Promise<void> {
    await this.unlessStopped(async () => {
      for await (const play of this.#runner.play(squares)) {
        this.#options.onProgress?.(this.phase);
        take(play);
        if (this.stoppedBy !== undefined) return;
      }
    });
  }

  #replayer(contract: Contract, square: Square): Cell<Of>['recording'] {
    return async () => {
      const [play] = await this.#runner.playAlone(square, 1);
      if (play === undefined) throw new Error('a runner plays a square as often as it is asked to');
      return play.recordingFor(contract);
    };
  }
}

const errorOf = (reason: unknown): Error => (reason instanceof Error ? reason : new Error(String(reason)));

/** The error for a scenario that the system has performed before. */
export const noLongerPlayable = ({ lack }: Refusal<unknown>): FuzzError =>
  new FuzzError(`a scenario can no longer be played: ${lack}`, "see the system's output for the cause");
