/** The rows of a control plane: the operations that its diagrams draw, on a simulation, a server or a cluster. */
import { groupsOf } from '../../core/base/collections/index.ts';
import type { NoteKind } from '../../core/verdict/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { noLongerPlayable, PLAIN } from '../../grid/index.ts';
import type { Place, Play, Refusal, RowOptions, Stage, SystemReport, Variations, Workload } from '../../grid/index.ts';
import { isStepInLevel } from '../scenario-runner/index.ts';
import type { Condition, Level, Scenario, SystemUnderTest } from '../scenario-runner/index.ts';
import { addLateEvents } from './late-cells.ts';
import { lastChance, needsNoSchedules } from './needless-schedules.ts';
import { namedSizes } from './operations.ts';
import { Planner, type Plan } from './plan.ts';
import { simulatedPlane, simulatorOf } from './simulated-plane.ts';
import { GENERAL_ID, idOf, placeOf, scenarioOf, squareOf } from './squares.ts';
import { stagesOf, type RoutedPlan, type StageOptions } from './stages.ts';
import type { AnySquare, GridCluster, GridServer, Plane, PlanePlayer, PlaneResults } from './types.ts';
import type { Recording, Simulator, Temporary } from './types.ts';
import type { ServerOptions } from './url/options.ts';
import { variationsOf } from './variations.ts';

export interface ControlPlaneOptions extends ServerOptions, RowOptions {
  /** The number of schedules that delay several routes. Default: 3. */
  readonly randomSchedules?: number | undefined;
  /** Operations above this level are not played. */
  readonly level?: Level | undefined;
  /** Simulation only: a fixed scenario in which every diagram must hold too. */
  readonly general?: Scenario | undefined;
}

/** The command can also play on a cluster, and our own tests on stored plays. */
export type ControlPlane = SystemUnderTest | (GridServer & Temporary) | GridCluster | Simulator;

/** Longer than a pod takes to start, so that everything which does not wait for the slow route overtakes it. */
const SLOW_MS = { simulated: 200, real: 150 };

export async function openPlane(system: ControlPlane, options: ControlPlaneOptions): Promise<Plane> {
  const { signal, level, waitTimeoutMs } = options;
  const playOptions = { level, awaitTimeoutMs: waitTimeoutMs, ...(signal && { signal }) };
  if ('start' in system && system.simulated === true) return simulatedPlane(simulatorOf(system), playOptions);
  const { connect, startAndConnect } = await import('./url/connect.ts');
  if ('start' in system) return startAndConnect(system, options);
  if ('target' in system) return connect(system, options);
  if ('playAll' in system) return simulatedPlane(system, playOptions);
  const { clusterPlane } = await import('./cluster-plane.ts');
  return clusterPlane(system.cluster, playOptions);
}

export class KubernetesWorkload implements Workload<AnySquare, Recording> {
  readonly isDeterministic: boolean;
  readonly confirmsEachStage = false;
  readonly fixedTimingKind: NoteKind;
  /** By invariant: one condition of interest that was put to the test. */
  readonly reached = new Map<string, Condition>();
  readonly #plane: Plane;
  readonly #options: ControlPlaneOptions;
  readonly #stageOptions: StageOptions;
  /** The routes of a plan are known once the stages have been chosen. */
  readonly #plans = new Map<Contract, RoutedPlan>();

  constructor(plane: Plane, options: ControlPlaneOptions) {
    const { isSimulated } = plane;
    const { seed = 1, randomSchedules = 3, slowMs = SLOW_MS[isSimulated ? 'simulated' : 'real'], quick } = options;
    [this.#plane, this.#options, this.isDeterministic] = [plane, options, isSimulated];
    // A replay is meant to have one timing.
    this.fixedTimingKind = options.replay === undefined ? 'unplayed-scenario' : 'untried';
    this.#stageOptions = { seed, slowMs, randomSchedules, isSimulated, isQuick: quick === true };
  }

  placeOf(square: AnySquare): Place {
    return placeOf(square);
  }

  async *play(squares: readonly AnySquare[]): AsyncIterable<Play<AnySquare, Recording> | Refusal<AnySquare>> {
    const { level = 'kubernetes' } = this.#options;
    const isInLevel = (square: AnySquare): boolean =>
      scenarioOf(square).steps.every((one) => isStepInLevel(one, level));
    for (const square of squares.filter((one) => !isInLevel(one)))
      yield { square, lack: `it is above the level ${level}` };
    for (const column of groupsOf(squares.filter(isInLevel), ({ schedule }) => schedule))
      yield* this.#playColumn(column);
  }

  async playAlone(square: AnySquare, times: number): Promise<readonly Play<AnySquare, Recording>[]> {
    const plays: Play<AnySquare, Recording>[] = [];
    while (plays.length < times)
      for await (const play of this.play([square])) {
        if ('lack' in play) throw noLongerPlayable(play);
        plays.push(play);
      }
    return plays;
  }

  async plan(results: PlaneResults, player: PlanePlayer): Promise<void> {
    const plan = await new Planner(results.contract, player, this.isDeterministic).plan();
    for (const trial of [...plan.own, ...plan.others]) results.add(trial);
    this.#plans.set(plan.contract, { ...plan, routes: [] });
    // A simulation is fast enough to play the schedules anyway.
    const isDecided = !this.isDeterministic && needsNoSchedules(plan);
    results.isSettled = plan.own.length === 0 || isDecided;
    if (isDecided) await this.#skipSchedules(await this.#withRoutes(plan, player), results, player);
  }

  /** Testing a server's delays takes seconds, so that waits until each diagram has had its chance to fail without them. */
  async stagesFor(contracts: readonly Contract[], player: PlanePlayer): Promise<readonly Stage<AnySquare>[]> {
    for (const contract of contracts) this.#plans.set(contract, await this.#withRoutes(this.#planOf(contract), player));
    const plans = contracts.map((contract) => this.#planOf(contract));
    return stagesOf(plans, this.#stageOptions);
  }

  variationsFor(contract: Contract, failing: AnySquare | undefined): Variations<AnySquare> | undefined {
    return failing !== undefined && 'general' in failing ? undefined : variationsOf(this.#planOf(contract), failing);
  }

  /** A scenario without delays comes first, which shows the names of the routes. */
  async replay(id: string, results: PlaneResults, player: PlanePlayer): Promise<void> {
    if (id === GENERAL_ID && this.isDeterministic) return;
    const [{ contract }, square] = [results, squareOf(id)];
    const plain = await player.cell(contract, { ...square, schedule: PLAIN });
    if (plain !== undefined && square.schedule !== PLAIN)
      await this.#withRoutes({ contract, own: [{ square, cell: plain }], others: [] }, player);
    const cell = await player.cell(contract, square);
    if (cell !== undefined) results.add({ square, cell });
  }

  async finish(results: PlaneResults, player: PlanePlayer): Promise<void> {
    await addLateEvents(results, this.#plane, player);
    const { general, replay = GENERAL_ID } = this.#options;
    if (general === undefined || !this.isDeterministic || replay !== GENERAL_ID) return;
    const square = { general, schedule: PLAIN };
    const cell = await player.cell(results.contract, square);
    // The fixed scenario has counts of its own, so a diagram that names one is not held to it.
    if (cell === undefined || namedSizes(results.contract) !== undefined) return;
    player.keep(cell);
    results.add({ square, cell });
  }

  fixedTiming(): string | undefined {
    return this.#plane.fixedTiming();
  }

  close(): Promise<SystemReport> {
    return this.#plane.close();
  }

  async *#playColumn(
    squares: readonly [AnySquare, ...AnySquare[]],
  ): AsyncIterable<Play<AnySquare, Recording> | Refusal<AnySquare>> {
    const waiting = [...squares];
    for await (const result of this.#plane.play(squares.map(scenarioOf), squares[0].schedule)) {
      const square = waiting.shift();
      if (square === undefined) throw new Error('a plane yields one result for each scenario');
      if ('lack' in result) yield { square, ...result };
      else {
        for (const condition of result.played.reached) this.reached.set(condition.invariant, condition);
        yield { square, recordingFor: () => result };
      }
    }
  }

  #planOf(contract: Contract): RoutedPlan {
    const plan = this.#plans.get(contract);
    if (plan === undefined) throw new Error('each diagram is planned before its stages');
    return plan;
  }

  async #withRoutes(plan: Plan, player: PlanePlayer): Promise<RoutedPlan> {
    const recordings = await Promise.all(plan.own.map(({ cell }) => cell.recording()));
    const routes = await player.unlessStopped(() => this.#plane.routesOf(plan.contract, recordings));
    return { ...plan, routes: routes ?? [] };
  }

  /** Plays the one schedule that may still tell something, and counts the others. */
  async #skipSchedules(plan: RoutedPlan, results: PlaneResults, player: PlanePlayer): Promise<void> {
    const square = lastChance(plan, plan.routes, this.#stageOptions.slowMs);
    const cell = square && (await player.cell(plan.contract, square));
    if (square && cell) results.add({ square, cell });
    // A grid that has stopped may not know its routes.
    const stages = player.stoppedBy === undefined ? stagesOf([plan], this.#stageOptions) : [];
    const squares = stages.flatMap(({ squaresFor }) => squaresFor(plan.contract));
    results.skipped = squares.filter((one) => idOf(one) !== cell?.id).length;
  }
}
