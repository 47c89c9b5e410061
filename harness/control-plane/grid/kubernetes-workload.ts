/** The rows of a control plane: the operations that its diagrams draw, on a simulation, a server or a cluster. */
import type { Contract } from '../../core/contract/index.ts';
import { failsAgain } from '../../core/verdict/index.ts';
import type { Level, Scenario, SystemUnderTest } from '../scenario-runner/index.ts';
import type { Course } from './course.ts';
import { fillGrid, fillSquare } from './fill.ts';
import { withLateCells } from './late-cells.ts';
import { namedSizes } from './operations.ts';
import { GENERAL_ID, Player } from './player.ts';
import { simulatedStage, simulatorOf } from './simulated-stage.ts';
import { bySize, candidatesAmong } from './smallest.ts';
import { squareOf } from './squares.ts';
import type {
  ChosenFailure,
  Filled,
  GridCluster,
  GridServer,
  RowOptions,
  Simulator,
  Stage,
  Temporary,
  Workload,
  Cell,
} from './types.ts';
import type { ServerOptions } from './url/options.ts';
import { isFailure } from './verdicts.ts';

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

export async function kubernetesWorkload(
  system: ControlPlane,
  options: ControlPlaneOptions,
  course: Course,
): Promise<Workload<Scenario>> {
  const stage = await openStage(system, options);
  const player = new Player(stage, course, options.level);
  return {
    async *fill() {
      for await (const filled of fill(player, options))
        yield withGeneral(await withLateCells(filled, player), player, options);
    },
    chooseFailure: (contract, cells) => chooseFailure(contract, cells, player),
    notPlayed: (contract) => player.notPlayed(contract),
    fixedTiming: () => stage.fixedTiming(),
    close: () => stage.close(),
  };
}

async function openStage(system: ControlPlane, options: ControlPlaneOptions): Promise<Stage> {
  const { signal, level, waitTimeoutMs } = options;
  const playOptions = { level, awaitTimeoutMs: waitTimeoutMs, ...(signal && { signal }) };
  if ('start' in system && system.simulated === true) return simulatedStage(simulatorOf(system), playOptions);
  const { connect, startAndConnect } = await import('./url/connect.ts');
  if ('start' in system) return startAndConnect(system, options);
  if ('target' in system) return connect(system, options);
  if ('playAll' in system) return simulatedStage(system, playOptions);
  const { clusterStage } = await import('./cluster-stage.ts');
  return clusterStage(system.cluster, playOptions);
}

function fill(player: Player, options: ControlPlaneOptions): AsyncIterable<Filled> {
  const { contracts, replay, seed = 1, randomSchedules = 3, generated = 3 } = options;
  if (replay !== undefined) return replayOne(contracts, player, replay);
  return fillGrid(contracts, player, {
    seed,
    slowMs: options.slowMs ?? SLOW_MS[player.stage.isSimulated ? 'simulated' : 'real'],
    randomSchedules,
    generated,
    onPhase(phase) {
      player.course.phase = phase;
    },
    isQuick: options.quick === true,
  });
}

async function* replayOne(contracts: readonly Contract[], player: Player, id: string): AsyncIterable<Filled> {
  const isGeneral = id === GENERAL_ID && player.stage.isSimulated;
  for (const contract of contracts)
    yield isGeneral ? { contract, rows: [], generated: [] } : await fillSquare(contract, player, squareOf(id));
}

/** The fixed scenario has counts of its own, so a diagram that names one is not held to it. */
async function withGeneral(
  filled: Filled,
  player: Player,
  { general, replay = GENERAL_ID }: ControlPlaneOptions,
): Promise<Filled> {
  if (general === undefined || !player.stage.isSimulated || replay !== GENERAL_ID) return filled;
  const cell = await player.generalCell(filled.contract, general);
  if (cell === undefined || namedSizes(filled.contract) !== undefined) return filled;
  player.keep(cell);
  const row = { operation: 'the conformance scenario', replicas: 'several', cells: [cell] };
  return { ...filled, rows: [...filled.rows, row] };
}

/** Prefers a failure that its replay command will show. */
async function chooseFailure(contract: Contract, cells: readonly Cell[], player: Player): Promise<ChosenFailure> {
  const failures = cells.filter(({ verdict }) => isFailure(verdict));
  const [first] = failures.toSorted(bySize);
  if (player.stage.isSimulated || cells.length === 1) return { smallest: first, failsAgain: true };
  // Played again, it would end before its late events once more.
  if (first?.lateMs !== undefined) return { smallest: first };
  const candidates = candidatesAmong(failures);
  for (const smallest of candidates) {
    const repeats = await failsAgain(() => player.failsAlone(contract, smallest));
    if (repeats === undefined) return { smallest };
    if (repeats) return { smallest, failsAgain: true };
  }
  return { smallest: candidates[0], failsAgain: false };
}
