/** Checks a control plane against diagrams, for many replica counts and timings. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { judgeRun, withFinding, type Outcome, conclude } from '../../core/verdict/index.ts';
import type { Condition, Level, Scenario, SystemUnderTest } from '../scenario-runner/index.ts';
import { sumUp, OTHERS_NOT_PLAYED, type DiagramGrid } from './conclude.ts';
import { fillGrid, fillSquare, type Filled } from './fill.ts';
import { namedSizes } from './operations.ts';
import { GENERAL_ID, Player } from './player.ts';
import { simulatedStage, simulatorOf } from './simulated-stage.ts';
import { bySize } from './smallest.ts';
import { squareOf } from './squares.ts';
import type { Cell, GridCluster, GridServer, Simulator, Stage, StageReport, Temporary } from './types.ts';
import { UnreliableTrace } from './unreliable-trace.ts';
import type { ServerOptions } from './url/options.ts';

export interface GridOptions extends ServerOptions {
  readonly system: SystemUnderTest | GridServer;
  /** Decides the random delays and the generated scenarios. Default: 1. */
  readonly seed?: number | undefined;
  /** The delay of a slow route. Default: 200 in a simulation, and otherwise 150. */
  readonly slowMs?: number | undefined;
  /** The number of schedules that delay several routes. Default: 3. */
  readonly randomSchedules?: number | undefined;
  /** The number of further scenarios for each diagram. Default: 3. */
  readonly generated?: number | undefined;
  /** Makes the routes slow in turn only with one replica. The other schedules still get every count. */
  readonly quick?: boolean | undefined;
  /** Plays only the scenario with this ID. */
  readonly replay?: string | undefined;
  /** Operations above this level are not played. */
  readonly level?: Level | undefined;
  /** Simulation only: a fixed scenario in which every diagram must hold too. */
  readonly general?: Scenario | undefined;
  /** Called after each scenario, with a text such as `schedule 3 of 20 (slow Docker → Kubelet)`. */
  readonly onProgress?: (phase: string) => void;
}

export interface GridResult extends StageReport {
  readonly outcome: Outcome;
  readonly seed: number;
  /** In the order of the contracts. */
  readonly diagrams: readonly DiagramGrid[];
  /** The smallest scenario that got stuck or broke an invariant. */
  readonly broken: Cell | undefined;
  /** One condition of interest for each invariant that was put to the test. */
  readonly reached: readonly Condition[];
  /** Why the grid ended early, if it did. Only a diagram that was finished by then can conform. */
  readonly stoppedBy?: Error | undefined;
}

/** The command can also play on a cluster, and our own tests on stored plays. */
export interface StageOptions extends Omit<GridOptions, 'system'> {
  readonly system: SystemUnderTest | (GridServer & Temporary) | GridCluster | Simulator;
  /** Ends the grid at the first violation. */
  readonly bail?: boolean | undefined;
  readonly onFirstViolation?: (cell: Cell) => void;
  /** Called as soon as a diagram has been played to its end, which need not be in the order of the contracts. */
  readonly onDiagram?: (diagram: DiagramGrid, known: KnownSoFar) => void;
}

/** What is known when a diagram is finished. */
export interface KnownSoFar extends Pick<StageReport, 'fixedTiming'> {
  readonly contract: Contract;
}

/** Ends a grid with `bail`. */
class Bailed extends Error {}

/** Longer than a pod takes to start, so that everything which does not wait for the slow route overtakes it. */
const SLOW_MS = { simulated: 200, real: 150 };

/**
 * Plays what the diagrams draw, for 0 to 5 replicas and under each schedule. Throws `FuzzError` if the system cannot be
 * used; its `result` then has what was played before. The delays are ended and the objects deleted in any case.
 */
export async function playGrid(options: GridOptions): Promise<GridResult> {
  const { stoppedBy, ...result } = await playUntilStopped(options);
  if (stoppedBy === undefined) return result;
  throw stoppedBy instanceof FuzzError ? Object.assign(stoppedBy, { result }) : stoppedBy;
}

/** Like `playGrid`, but returns the results so far if the system fails or the signal fires. */
export async function playUntilStopped(options: StageOptions): Promise<GridResult> {
  const stage = await openStage(options);
  try {
    return { ...(await playOn(stage, options)), ...(await stage.close()) };
  } catch (error) {
    // The first error is the one to report.
    await stage.close().catch(() => undefined);
    throw error;
  }
}

async function openStage(options: StageOptions): Promise<Stage> {
  const { system, signal, level, waitTimeoutMs } = options;
  const playOptions = { level, awaitTimeoutMs: waitTimeoutMs, ...(signal && { signal }) };
  if ('start' in system && system.simulated === true) return simulatedStage(simulatorOf(system), playOptions);
  const { connect, startAndConnect } = await import('./url/connect.ts');
  if ('start' in system) return startAndConnect(system, options);
  if ('target' in system) return connect(system, options);
  if ('playAll' in system) return simulatedStage(system, playOptions);
  const { clusterStage } = await import('./cluster-stage.ts');
  return clusterStage(system.cluster, playOptions);
}

async function playOn(stage: Stage, options: StageOptions): Promise<Omit<GridResult, keyof StageReport>> {
  const { seed = 1, level, signal, onProgress } = options;
  let phase = 'replay';
  const player: Player = new Player(stage, {
    level,
    signal,
    onPlayed: () => onProgress?.(phase),
    onFirstViolation(cell) {
      options.onFirstViolation?.(cell);
      if (options.bail === true) player.stoppedBy ??= new Bailed('--bail stopped it at the first violation');
    },
  });
  const filled = fill(player, { ...options, seed }, (next) => {
    phase = next;
  });
  const diagrams = await concludeEach(filled, player, options);
  const { stoppedBy } = player;
  if (stoppedBy instanceof UnreliableTrace)
    return { outcome: 'inconclusive', seed, diagrams: [], broken: undefined, reached: [], stoppedBy };
  const cells = diagrams.flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  const [broken = player.firstBroken] = cells.filter(({ problems }) => problems.length > 0).sort(bySize);
  const outcome = await outcomeOf(diagrams, broken);
  return { outcome, seed, diagrams, broken, reached: [...player.reached.values()], stoppedBy };
}

/** Returns the results in the order of the contracts. */
async function concludeEach(
  filled: AsyncIterable<Filled>,
  player: Player,
  options: StageOptions,
): Promise<readonly DiagramGrid[]> {
  const diagrams = new Map<Contract, DiagramGrid>();
  for await (const one of filled) {
    const { contract } = one;
    const summed = await sumUp(await withGeneral(one, player, options), player);
    const diagram = {
      ...summed,
      verdict: conclude(summed.verdict, contract, { partial: options.replay !== undefined }),
    };
    const { stoppedBy, stage } = player;
    diagrams.set(contract, stoppedBy === undefined ? diagram : asUnfinished(diagram, stoppedBy));
    if (stoppedBy === undefined) options.onDiagram?.(diagram, { contract, fixedTiming: stage.fixedTiming() });
  }
  return options.contracts.flatMap((contract) => diagrams.get(contract) ?? []);
}

function asUnfinished(diagram: DiagramGrid, stoppedBy: Error): DiagramGrid {
  const text = `the grid ended early: ${whyStopped(stoppedBy)}`;
  return {
    ...diagram,
    verdict: withFinding(diagram.verdict, { kind: 'unfinished', text }),
    summary: `${diagram.summary}; ${OTHERS_NOT_PLAYED}`,
  };
}

/** Why a grid ended early, as a clause. */
export const whyStopped = (stoppedBy: Error): string =>
  stoppedBy instanceof FuzzError || stoppedBy instanceof Bailed ? stoppedBy.message : 'it was interrupted';

function fill(
  player: Player,
  options: StageOptions & { readonly seed: number },
  onPhase: (phase: string) => void,
): AsyncIterable<Filled> {
  const { contracts, replay, seed, randomSchedules = 3, generated = 3 } = options;
  if (replay !== undefined) return replayOne(contracts, player, replay);
  const slowMs = options.slowMs ?? SLOW_MS[player.stage.isSimulated ? 'simulated' : 'real'];
  return fillGrid(contracts, player, {
    seed,
    slowMs,
    randomSchedules,
    generated,
    onPhase,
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
  { general, replay = GENERAL_ID }: StageOptions,
): Promise<Filled> {
  if (general === undefined || !player.stage.isSimulated || replay !== GENERAL_ID) return filled;
  const cell = await player.generalCell(filled.contract, general);
  if (cell === undefined || namedSizes(filled.contract) !== undefined) return filled;
  player.keep(cell);
  const row = { operation: 'the conformance scenario', replicas: 'several', cells: [cell] };
  return { ...filled, rows: [...filled.rows, row] };
}

async function outcomeOf(diagrams: readonly DiagramGrid[], broken: Cell | undefined): Promise<Outcome> {
  const recording = await broken?.recording();
  if (recording !== undefined && recording.played.broken.length > 0) return 'violates';
  return judgeRun(diagrams.map(({ verdict }) => verdict)).outcome;
}
