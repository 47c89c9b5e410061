/** Finds the operations that exercise a diagram by trying them, and plays those at each replica count and schedule. */
import { checkWithoutHints } from '../../../harness/checking/driver/index.ts';
import { getOrCompute } from '../../../harness/core/base/collections/index.ts';
import type { Contract } from '../../../harness/core/contract/index.ts';
import type { SpecVerdict } from '../../../harness/core/verdict/index.ts';
import type { Scenario } from '../../../harness/control-plane/scenario-runner/index.ts';
import {
  ACTIONS,
  KINDS,
  namedSizes,
  ONE_POD,
  operationName,
  replicasIn,
  SIZES,
  stepsOf,
  USUAL_SIZE,
  type Operation,
  type Size,
} from './operations.ts';
import { ONE_SLOW_CHANNEL, PLAIN, randomSchedules, type Schedule } from './schedules.ts';
import type { Run, Simulator } from './simulator.ts';

/** A diagram's verdict on one run. */
export interface Cell extends Run {
  readonly schedule: string;
  readonly verdict: SpecVerdict;
}

/** The runs of one operation at one replica count. */
export interface Row {
  readonly operation: string;
  readonly replicas: string;
  readonly cells: readonly Cell[];
}

/** What all diagrams of a folder are played with. */
export interface Stage {
  readonly simulator: Simulator;
  /** The conformance scenario. */
  readonly general: Scenario;
  /** The number of random schedules for an operation on one or two pods. */
  readonly randomCount: number;
}

/** An operation that was played once, without delays. */
interface Trial {
  readonly operation: Operation;
  readonly size: Size;
  readonly row: Row;
}

/** The most actions that follow the creation of an object. */
const ACTIONS_MAX = 4;
/** One or two pods show most races, so the other replica counts get fewer random schedules. */
const OTHER_SIZES_SHARE = 1 / 3;
const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };

/** A verdict without explanations, which only the reported run needs. */
export const quickCheck = (contract: Contract, { played }: Run): SpecVerdict =>
  checkWithoutHints(contract, played.trace, { complete: played.stuck === null, alignment: NO_ALIGNMENT });

/** A run that does not start the diagram's flow says nothing about it. */
export const isFailure = ({ outcome }: SpecVerdict): boolean => outcome !== 'conforms' && outcome !== 'vacuous';

const fails = ({ row }: Trial): boolean => row.cells.some(({ verdict }) => isFailure(verdict));

const reachedIn = ({ row }: Trial): readonly number[] =>
  row.cells.flatMap(({ verdict }) => verdict.arrows.filter(({ events }) => events > 0).map(({ index }) => index));

function reachesMore(trial: Trial, others: readonly Trial[]): boolean {
  const known = new Set(others.flatMap(reachedIn));
  return reachedIn(trial).some((arrow) => !known.has(arrow));
}

/** Plays the operations of one diagram. */
export class DiagramPlayer {
  readonly #contract: Contract;
  readonly #stage: Stage;
  readonly #named: readonly Size[] | undefined;
  readonly #verdicts = new Map<Run, SpecVerdict>();

  constructor(contract: Contract, stage: Stage) {
    this.#contract = contract;
    this.#stage = stage;
    this.#named = namedSizes(contract);
  }

  /** First the rows of the diagram's own operations, then the single runs of the others that start its flow. */
  async rows(): Promise<readonly Row[]> {
    const usual = await this.#tryUsualOperations();
    const own: Trial[] = [];
    // Each kind of object gets its own operation, so that a diagram about a pod meets bare and owned ones.
    for (const trial of usual) {
      const ofKind = own.filter(({ operation }) => operation.kind === trial.operation.kind);
      if (ofKind.some(fails)) continue;
      if (fails(trial) || reachesMore(trial, ofKind)) own.push(trial);
    }
    const creations = usual.filter(({ operation }) => operation.actions.length === 0);
    await this.#extend(own, [...new Set([...creations, ...own])]);
    const rows: Row[] = [];
    for (const trial of own) rows.push(...(await this.#vary(trial)));
    const others = usual.filter((trial) => !own.includes(trial) && reachedIn(trial).length > 0);
    const all = [...rows, ...others.map(({ row }) => row), ...(await this.#generalRows())];
    return all.length > 0 ? all : creations.map(({ row }) => row);
  }

  async #tryUsualOperations(): Promise<readonly Trial[]> {
    const lists = [[], ...ACTIONS.filter(({ isRare }) => isRare !== true).map((action) => [action])];
    const kinds = KINDS.filter((kind) => this.#named === undefined || kind !== 'pod');
    const trials: Trial[] = [];
    for (const operation of kinds.flatMap((kind) => lists.map((actions) => ({ kind, actions }))))
      for (const size of this.#named ?? [USUAL_SIZE]) trials.push(...(await this.#try(operation, size)));
    return trials;
  }

  /** Adds to `own` the operations that reach further arrows with one more action, such as a second request. */
  async #extend(own: Trial[], queue: Trial[]): Promise<void> {
    for (const { operation, size } of queue)
      for (const action of operation.actions.length < ACTIONS_MAX ? ACTIONS : []) {
        if (own.some(fails) || this.#reachesAll(own)) return;
        const longer = await this.#try({ ...operation, actions: [...operation.actions, action] }, size);
        const useful = longer.filter((trial) => reachesMore(trial, own));
        own.push(...useful);
        queue.push(...useful);
      }
  }

  #reachesAll(trials: readonly Trial[]): boolean {
    const reached = new Set(trials.flatMap(reachedIn));
    return this.#contract.messages.every(({ drawn }) => reached.has(drawn));
  }

  async #try(operation: Operation, size: Size): Promise<readonly Trial[]> {
    return (await this.#play(operation, size, [PLAIN])).map((row) => ({ operation, size, row }));
  }

  /** The slow channels are tried only with one pod, where a run is cheapest, or with the count that the diagram names. */
  async #vary({ operation, size: tried }: Trial): Promise<readonly Row[]> {
    const thorough = this.#named === undefined ? ONE_POD : tried;
    const sizes = this.#named === undefined && operation.kind !== 'pod' ? SIZES : [thorough];
    const rows: Row[] = [];
    for (const size of sizes) {
      const share = size === thorough || size === USUAL_SIZE ? 1 : OTHER_SIZES_SHARE;
      const random = randomSchedules(Math.ceil(this.#stage.randomCount * share), size.replicas);
      const slow = size === thorough ? ONE_SLOW_CHANNEL : [];
      rows.push(...(await this.#play(operation, size, [PLAIN, ...random, ...slow])));
    }
    return rows;
  }

  /** No row if the operation cannot be performed at this size. */
  async #play(operation: Operation, size: Size, schedules: readonly Schedule[]): Promise<readonly Row[]> {
    const steps = stepsOf(operation, size);
    if (steps === undefined) return [];
    const [name, replicas] = [operationName(operation), replicasIn(steps)];
    const cells: Cell[] = [];
    for (const { name: schedule, start } of schedules)
      cells.push(await this.#cell({ name: `${name}, replicas: ${replicas}, ${schedule}`, start, steps }, schedule));
    return [{ operation: name, replicas, cells }];
  }

  /** The conformance scenario has counts of its own, so a diagram that names one is not held to it. */
  async #generalRows(): Promise<readonly Row[]> {
    if (this.#named !== undefined) return [];
    const cell = await this.#cell(this.#stage.general, PLAIN.name);
    return [{ operation: 'the conformance scenario', replicas: 'several', cells: [cell] }];
  }

  async #cell(scenario: Scenario, schedule: string): Promise<Cell> {
    const run = await this.#stage.simulator.run(scenario);
    return { ...run, schedule, verdict: getOrCompute(this.#verdicts, run, () => quickCheck(this.#contract, run)) };
  }
}
