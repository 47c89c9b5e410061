/** Checks a control plane against diagrams, for many replica counts and timings. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { judgeRun, withFinding, type Outcome } from '../../core/verdict/index.ts';
import type { Condition, Level, Scenario, SystemUnderTest } from '../scenario-runner/index.ts';
import { conclude, type DiagramGrid } from './conclude.ts';
import { fillGrid, fillSquare, type Filled } from './fill.ts';
import { namedSizes } from './operations.ts';
import { GENERAL_ID, Player } from './player.ts';
import { simulatedStage, simulatorOf } from './simulated-stage.ts';
import { bySize } from './smallest.ts';
import { squareOf } from './squares.ts';
import type { Cell, GridCluster, GridServer, Simulator, Stage, StageReport } from './types.ts';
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
  /** Why the grid ended early, if it did. No diagram conforms then. */
  readonly stoppedBy?: Error | undefined;
}

/** The command can also play on a cluster, and our own tests on stored plays. */
export interface StageOptions extends Omit<GridOptions, 'system'> {
  readonly system: GridOptions['system'] | GridCluster | Simulator;
}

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
  const player = new Player(stage, { level, signal, onPlayed: () => onProgress?.(phase) });
  const filled = await fill(player, { ...options, seed }, (next) => {
    phase = next;
  });
  const concluded: DiagramGrid[] = [];
  for (const one of filled) concluded.push(await conclude(await withGeneral(one, player, options), player));
  const { stoppedBy } = player;
  if (stoppedBy instanceof UnreliableTrace)
    return { outcome: 'inconclusive', seed, diagrams: [], broken: undefined, reached: [], stoppedBy };
  const diagrams = stoppedBy === undefined ? concluded : concluded.map((one) => asUnfinished(one, stoppedBy));
  const cells = diagrams.flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  const [broken = player.firstBroken] = cells.filter(({ problems }) => problems.length > 0).sort(bySize);
  const outcome = await outcomeOf(diagrams, broken);
  return { outcome, seed, diagrams, broken, reached: [...player.reached.values()], stoppedBy };
}

function asUnfinished(diagram: DiagramGrid, stoppedBy: Error): DiagramGrid {
  const text = `the grid ended early: ${stoppedBy instanceof FuzzError ? stoppedBy.message : 'it was interrupted'}`;
  return { ...diagram, verdict: withFinding(diagram.verdict, { kind: 'missing-evidence', text }) };
}

async function fill(
  player: Player,
  options: StageOptions & { readonly seed: number },
  onPhase: (phase: string) => void,
): Promise<readonly Filled[]> {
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

async function replayOne(contracts: readonly Contract[], player: Player, id: string): Promise<readonly Filled[]> {
  if (id === GENERAL_ID && player.stage.isSimulated)
    return contracts.map((contract) => ({ contract, rows: [], generated: [] }));
  const square = squareOf(id);
  const filled: Filled[] = [];
  for (const contract of contracts) filled.push(await fillSquare(contract, player, square));
  return filled;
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
  const row = { operation: 'the conformance scenario', replicas: 'several', cells: [cell] };
  return { ...filled, rows: [...filled.rows, row] };
}

async function outcomeOf(diagrams: readonly DiagramGrid[], broken: Cell | undefined): Promise<Outcome> {
  const recording = await broken?.recording();
  if (recording !== undefined && recording.played.broken.length > 0) return 'violates';
  return judgeRun(diagrams.map(({ verdict }) => verdict)).outcome;
}
