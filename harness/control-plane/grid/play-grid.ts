/** Checks a control plane, or any system of nodes, against diagrams for many replica counts and timings. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { judgeRun, withFinding, type Outcome, conclude } from '../../core/verdict/index.ts';
import type { Condition, SystemUnderTest } from '../scenario-runner/index.ts';
import { sumUp, OTHERS_NOT_PLAYED, type DiagramGrid } from './conclude.ts';
import { Course, whyStopped, type CourseOptions } from './course.ts';
import { kubernetesWorkload, type ControlPlane, type ControlPlaneOptions } from './kubernetes-workload.ts';
import type { GridNodes } from './nodes/system.ts';
import { bySize } from './smallest.ts';
import type { AnyCell, AnyScenario, GridServer, StageReport, Workload } from './types.ts';
import { UnreliableTrace } from './unreliable-trace.ts';

export interface GridOptions extends ControlPlaneOptions, Pick<CourseOptions, 'onProgress'> {
  readonly system: SystemUnderTest | GridServer | GridNodes;
}

export interface GridResult extends StageReport {
  readonly outcome: Outcome;
  readonly seed: number;
  /** In the order of the contracts. */
  readonly diagrams: readonly DiagramGrid[];
  /** The smallest scenario that got stuck or broke an invariant. */
  readonly broken: AnyCell | undefined;
  /** One condition of interest for each invariant that was put to the test. */
  readonly reached: readonly Condition[];
  /** Why the grid ended early, if it did. Only a diagram that was finished by then can conform. */
  readonly stoppedBy?: Error | undefined;
}

/** The options of the command, and of our own tests. */
export interface StageOptions extends ControlPlaneOptions, CourseOptions {
  readonly system: ControlPlane | GridNodes;
  /** Called as soon as a diagram has been played to its end, which need not be in the order of the contracts. */
  readonly onDiagram?: (diagram: DiagramGrid, known: KnownSoFar) => void;
}

/** What is known when a diagram is finished. */
export interface KnownSoFar extends Pick<StageReport, 'fixedTiming'> {
  readonly contract: Contract;
}

/**
 * Plays what the diagrams draw, for each replica count and under each schedule. Throws `FuzzError` if the system cannot be
 * used; its `result` then has what was played before. The delays are ended, the objects deleted and the nodes stopped in any case.
 */
export async function playGrid(options: GridOptions): Promise<GridResult> {
  const { stoppedBy, ...result } = await playUntilStopped(options);
  if (stoppedBy === undefined) return result;
  throw stoppedBy instanceof FuzzError ? Object.assign(stoppedBy, { result }) : stoppedBy;
}

/** Like `playGrid`, but returns the results so far if the system fails or the signal fires. */
export async function playUntilStopped(options: StageOptions): Promise<GridResult> {
  const { system } = options;
  const course = new Course(options);
  if (!('nodes' in system)) return playAndClose(await kubernetesWorkload(system, options, course), course, options);
  const { NodesWorkload } = await import('./nodes/workload.ts');
  return playAndClose(new NodesWorkload(system, options, course), course, options);
}

async function playAndClose<Of extends AnyScenario>(
  workload: Workload<Of>,
  course: Course,
  options: StageOptions,
): Promise<GridResult> {
  try {
    const diagrams = await concludeEach(workload, course, options);
    return { ...(await resultOf(diagrams, course, options.seed)), ...(await workload.close()) };
  } catch (error) {
    // The first error is the one to report.
    await workload.close().catch(() => undefined);
    throw error;
  }
}

async function resultOf(
  diagrams: readonly DiagramGrid[],
  course: Course,
  seed = 1,
): Promise<Omit<GridResult, keyof StageReport>> {
  const { stoppedBy } = course;
  if (stoppedBy instanceof UnreliableTrace)
    return { outcome: 'inconclusive', seed, diagrams: [], broken: undefined, reached: [], stoppedBy };
  const cells = diagrams.flatMap(({ rows }) => rows.flatMap((row) => row.cells));
  const [broken = course.firstBroken] = cells.filter(({ problems }) => problems.length > 0).sort(bySize);
  const outcome = await outcomeOf(diagrams, broken);
  return { outcome, seed, diagrams, broken, reached: [...course.reached.values()], stoppedBy };
}

/** Returns the results in the order of the contracts. */
async function concludeEach<Of extends AnyScenario>(
  workload: Workload<Of>,
  course: Course,
  options: StageOptions,
): Promise<readonly DiagramGrid[]> {
  const diagrams = new Map<Contract, DiagramGrid>();
  for await (const filled of workload.fill()) {
    const { contract } = filled;
    const summed = await sumUp(filled, workload);
    const diagram = {
      ...summed,
      verdict: conclude(summed.verdict, contract, { partial: options.replay !== undefined }),
    };
    const { stoppedBy } = course;
    diagrams.set(contract, stoppedBy === undefined ? diagram : asUnfinished(diagram, stoppedBy));
    if (stoppedBy === undefined) options.onDiagram?.(diagram, { contract, fixedTiming: workload.fixedTiming() });
  }
  return options.contracts.flatMap((contract) => diagrams.get(contract) ?? []);
}

function asUnfinished(diagram: DiagramGrid, stoppedBy: Error): DiagramGrid {
  const text = `the grid ended early: ${whyStopped(stoppedBy)}`;
  return {
    ...diagram,
    verdict: withFinding(diagram.verdict, { kind: 'unfinished', text }),
    summary: [...new Set([...diagram.summary.split('; '), OTHERS_NOT_PLAYED])].join('; '),
  };
}

async function outcomeOf(diagrams: readonly DiagramGrid[], broken: AnyCell | undefined): Promise<Outcome> {
  const recording = await broken?.recording();
  if (recording !== undefined && recording.played.broken.length > 0) return 'violates';
  return judgeRun(diagrams.map(({ verdict }) => verdict)).outcome;
}
