/** Plays squares on a stage, and checks them. A scenario is played once, however many diagrams ask for it. */
import { getOrCompute, groupBy } from '../../core/base/collections/index.ts';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { operationName } from '../../sources/kubernetes/situations/index.ts';
import { isStepInLevel, type Level, type Scenario } from '../scenario-runner/index.ts';
import type { Course } from './course.ts';
import { PLAIN, type Schedule } from './schedules.ts';
import { idOf, scenarioOf } from './squares.ts';
import type { Cell, NotPlayed, Recording, Square, Stage } from './types.ts';
import { isFailure, squareVerdict } from './verdicts.ts';

/** The ID of the fixed scenario, which is no square of the grid. */
export const GENERAL_ID = 'conformance';

const NO_RESULT = 'a stage yields a result for each scenario';

/** A diagram's request for the cell of a square. */
export interface Request {
  readonly contract: Contract;
  readonly square: Square;
  readonly onCell: (cell: Cell) => void;
}

export class Player {
  readonly stage: Stage;
  readonly course: Course;
  readonly #level: Level;
  readonly #results = new Map<string, Promise<Recording | NotPlayed | undefined>>();
  readonly #lacks = new Map<Contract, Map<string, string>>();

  constructor(stage: Stage, course: Course, level: Level = 'kubernetes') {
    this.stage = stage;
    this.course = course;
    this.#level = level;
  }

  /** Plays a square alone. Undefined if the system cannot perform it. */
  async cell(contract: Contract, square: Square): Promise<Cell | undefined> {
    const id = idOf(square);
    const result = await getOrCompute(this.#results, id, () => this.#tryAlone(scenarioOf(square), square.schedule));
    if (result === undefined) return undefined;
    if (!('lack' in result)) return this.course.check(contract, { id, schedule: square.schedule }, result);
    const lacks = getOrCompute(this.#lacks, contract, () => new Map<string, string>());
    lacks.set(operationName(square.operation), result.lack);
    return undefined;
  }

  /** Announces a cell that will be part of a verdict. A scenario that was only tried is not. */
  keep(cell: Cell): void {
    this.course.announce(cell);
    this.course.bailAt(cell);
  }

  /** Plays a diagram's squares without delays together, which saves a server's time. `cell` then finds their results. */
  async prepare(contract: Contract, rows: readonly Omit<Square, 'schedule'>[]): Promise<void> {
    const squares = rows
      .map((row) => ({ ...row, schedule: PLAIN }))
      .filter((square) => !this.#results.has(idOf(square)));
    await this.course.unlessStopped(async () => {
      for await (const result of this.stage.play(squares.map(scenarioOf), PLAIN)) {
        this.course.countPlay();
        const square = squares.shift();
        if (square === undefined) throw new Error(NO_RESULT);
        this.#results.set(idOf(square), Promise.resolve(result));
        // A server that gets one scenario at a time should not have to finish the others before a violation is known.
        const cell = await this.cell(contract, square);
        if (cell !== undefined) this.keep(cell);
        if (this.course.stoppedBy !== undefined) return;
      }
    });
  }

  /** Whether a failed scenario fails again when it is played alone, as its replay command does. Undefined after a stop. */
  async failsAlone(contract: Contract, { scenario, schedule }: Cell): Promise<boolean | undefined> {
    return this.course.unlessStopped(async () =>
      isFailure(squareVerdict(contract, recordingOf(await this.#playAlone(scenario, schedule)))),
    );
  }

  /** Plays the fixed scenario. */
  async generalCell(contract: Contract, scenario: Scenario): Promise<Cell | undefined> {
    const result = await getOrCompute(this.#results, GENERAL_ID, () => this.#tryAlone(scenario, PLAIN));
    return result && this.course.check(contract, { id: GENERAL_ID, schedule: PLAIN }, recordingOf(result));
  }

  /** The routes to delay for a diagram with these scenarios. */
  async routesOf(contract: Contract, trials: readonly { readonly cell: Cell }[]): Promise<readonly string[]> {
    const recordings = await Promise.all(trials.map(({ cell }) => cell.recording()));
    return (await this.course.unlessStopped(() => this.stage.routesOf(contract, recordings))) ?? [];
  }

  /** Plays squares that have this schedule, and that the system has performed under another. Calls `onEach` after each request. */
  async column(requests: readonly Request[], schedule: Schedule, onEach: () => void): Promise<void> {
    await this.course.unlessStopped(() => this.#playColumn(requests, schedule, onEach));
  }

  async #playColumn(requests: readonly Request[], schedule: Schedule, onEach: () => void): Promise<void> {
    const groups = [...groupBy(requests, ({ square }) => idOf(square)).values()];
    const scenarios = groups.flatMap((group) => group.slice(0, 1)).map(({ square }) => scenarioOf(square));
    for await (const result of this.stage.play(scenarios, schedule)) {
      this.course.countPlay();
      for (const { contract, square, onCell } of groups.shift() ?? []) {
        const cell = this.course.check(contract, { id: idOf(square), schedule }, recordingOf(result));
        this.keep(cell);
        onCell(this.stage.isSimulated ? { ...cell, recording: this.#replayer(square) } : cell);
        onEach();
      }
      if (this.course.stoppedBy !== undefined) return;
    }
  }

  /** One line for each operation that was asked for this diagram, and that the system cannot perform. */
  notPlayed(contract: Contract): readonly string[] {
    return [...(this.#lacks.get(contract) ?? [])].map(([operation, lack]) => `${operation} (${lack})`);
  }

  #replayer(square: Square): Cell['recording'] {
    return async () => recordingOf(await this.#playAlone(scenarioOf(square), square.schedule));
  }

  #tryAlone(scenario: Scenario, schedule: Schedule): Promise<Recording | NotPlayed | undefined> {
    return this.course.unlessStopped(() => this.#playAlone(scenario, schedule));
  }

  async #playAlone(scenario: Scenario, schedule: Schedule): Promise<Recording | NotPlayed> {
    const level = this.#level;
    if (!scenario.steps.every((step) => isStepInLevel(step, level))) return { lack: `it is above the level ${level}` };
    for await (const result of this.stage.play([scenario], schedule)) {
      this.course.countPlay();
      return result;
    }
    throw new Error(NO_RESULT);
  }
}

function recordingOf(result: Recording | NotPlayed): Recording {
  if (!('lack' in result)) return result;
  throw new FuzzError(`a scenario can no longer be played: ${result.lack}`, "see the system's output for the cause");
}
