/** The grid's loop: plays the stages of any workload, searches beyond them, confirms the failures, and sums them up. */
import { counted } from '../core/base/text/index.ts';
import type { Contract } from '../core/contract/index.ts';
import { judge, judgeDiagram, type Project } from '../checking/gate/index.ts';
import { withFinding, withNotes, type Outcome } from '../core/verdict/index.ts';
import { sumUp, type DiagramGrid } from './conclude.ts';
import { Confirmer } from './confirm.ts';
import { DiagramResults } from './diagram-results.ts';
import { Player, whyStopped, type PlayerOptions } from './player.ts';
import { search } from './search.ts';
import { bySize } from './smallest.ts';
import type { Cell, Recording, RowOptions, SystemReport } from './types.ts';
import { timingNotes } from './unvaried.ts';
import { isViolation } from './verdicts.ts';
import type { Stage, Workload } from './workload.ts';

export interface LoopOptions<Of extends Recording> extends RowOptions, PlayerOptions<Of> {
  readonly contracts: readonly Contract[];
  /** Called as soon as a diagram has been played to its end, which need not be in the order of the contracts. */
  readonly onDiagram?: (diagram: DiagramGrid<Of>, known: KnownSoFar) => void;
}

/** What is known when a diagram is finished. */
interface KnownSoFar extends Pick<SystemReport, 'fixedTiming'> {
  readonly contract: Contract;
}

export interface LoopResult<Of extends Recording> extends SystemReport {
  readonly outcome: Outcome;
  readonly seed: number;
  /** In the order of the contracts. */
  readonly diagrams: readonly DiagramGrid<Of>[];
  /** The smallest scenario that got stuck or broke an invariant. */
  readonly broken: Cell<Of> | undefined;
  /** Why the grid ended early, if it did. Only a diagram that was finished by then can conform. */
  readonly stoppedBy?: Error | undefined;
}

/** Returns the results so far if the system fails or the signal fires. The workload is closed in any case. */
export async function playWorkload<Square, Of extends Recording>(
  workload: Workload<Square, Of>,
  options: LoopOptions<Of>,
): Promise<LoopResult<Of>> {
  try {
    return { ...(await new Loop(workload, options).run()), ...(await workload.close()) };
  } catch (error) {
    // The first error is the one to report.
    await workload.close().catch(() => undefined);
    throw error;
  }
}

class Loop<Square, Of extends Recording> {
  readonly #workload: Workload<Square, Of>;
  readonly #options: LoopOptions<Of>;
  readonly #player: Player<Square, Of>;
  readonly #project: Project;
  readonly #finished = new Map<Contract, DiagramGrid<Of>>();

  constructor(workload: Workload<Square, Of>, options: LoopOptions<Of>) {
    [this.#workload, this.#options, this.#player] = [workload, options, new Player(workload, options)];
    this.#project = { contracts: options.contracts, partial: options.replay !== undefined };
  }

  async run(): Promise<Omit<LoopResult<Of>, keyof SystemReport>> {
    const { contracts, replay, seed = 1 } = this.#options;
    const all = contracts.map((contract) => new DiagramResults<Square, Of>(contract));
    await (replay === undefined ? this.#playAll(all) : this.#replay(replay, all));
    const diagrams = contracts.flatMap((contract) => this.#finished.get(contract) ?? []);
    const cells = diagrams.flatMap(({ rows }) => rows.flatMap((row) => row.cells));
    const { firstBroken, stoppedBy } = this.#player;
    const [broken = firstBroken] = cells.filter(({ problems }) => problems.length > 0).sort(bySize);
    const { outcome } = judge(
      this.#project,
      diagrams.map(({ verdict }) => verdict),
    ).run;
    return { outcome: broken && isViolation(broken) ? 'violates' : outcome, seed, diagrams, broken, stoppedBy };
  }

  async #replay(id: string, all: readonly DiagramResults<Square, Of>[]): Promise<void> {
    for (const results of all) {
      await this.#workload.replay(id, results, this.#player);
      await this.#workload.finish(results, this.#player);
      await this.#conclude(results);
    }
  }

  /** A diagram is concluded as soon as it needs no further scenario. */
  async #playAll(all: readonly DiagramResults<Square, Of>[]): Promise<void> {
    const [workload, player] = [this.#workload, this.#player];
    for (const [at, results] of all.entries()) {
      player.phase = `replica counts of diagram ${at + 1} of ${all.length}, before any schedule`;
      await workload.plan?.(results, player);
      if (results.isSettled) await this.#finish(results);
    }
    const open = all.filter(({ isSettled }) => !isSettled);
    const contracts = open.map(({ contract }) => contract);
    const stages = await workload.stagesFor(contracts, player);
    for (const [at, stage] of stages.entries()) {
      const later = stages.slice(at + 1).flatMap(({ squaresFor }) => contracts.flatMap(squaresFor));
      await this.#playStage(stage, open, { title: `stage ${at + 1} of ${stages.length}`, later: later.length });
      if (workload.confirmsEachStage) for (const results of open) await this.#confirm(results);
    }
    for (const [at, results] of open.entries()) {
      player.phase = `further counts and delays, ${counted(open.length - at, 'diagram')} left`;
      await search(results, workload, player, this.#options);
      await this.#finish(results);
    }
  }

  /** `later` is the number of scenarios in the stages that follow, as far as they are known. */
  async #playStage(
    { name, squaresFor, startsDiagrams }: Stage<Square>,
    open: readonly DiagramResults<Square, Of>[],
    { title, later }: { readonly title: string; readonly later: number },
  ): Promise<void> {
    const decided = open.filter((results) => (startsDiagrams ? results.isFinal : results.isDecided));
    for (const results of decided.filter(({ contract }) => squaresFor(contract).length > 0)) {
      results.skipped += squaresFor(results.contract).length;
      results.skippedStages.push(name);
    }
    const wanted = open
      .filter((results) => !decided.includes(results))
      .flatMap((results) => squaresFor(results.contract).map((square) => ({ results, square })));
    if (wanted.length === 0) return;
    let left = wanted.length + later;
    const announce = (): void => {
      this.#player.phase = `${title} (${name}), ${counted(left--, 'scenario')} left`;
    };
    announce();
    await this.#player.playAll(
      wanted.map(({ results, square }) => ({
        contract: results.contract,
        square,
        onCell(cell) {
          results.add({ square, cell });
          announce();
        },
      })),
    );
    const unfinished = this.#player.stoppedBy === undefined ? [] : wanted.map(({ results }) => results);
    for (const results of new Set(unfinished)) results.skippedStages.push(name);
  }

  async #confirm(results: DiagramResults<Square, Of>): Promise<void> {
    this.#player.phase = 'playing a failure again';
    await new Confirmer(results, this.#workload, this.#player).confirm();
    for (const { cell } of results.failures) this.#player.bailAt(cell);
  }

  async #finish(results: DiagramResults<Square, Of>): Promise<void> {
    await this.#workload.finish(results, this.#player);
    await this.#confirm(results);
    await this.#conclude(results);
  }

  async #conclude(results: DiagramResults<Square, Of>): Promise<void> {
    const { contract, untried } = results;
    const [workload, player] = [this.#workload, this.#player];
    const notPlayed = [...player.notPlayed(contract), ...(workload.notPlayed?.(contract) ?? []), ...untried];
    const summed = await sumUp(results, notPlayed, this.#project.contracts);
    const fixedTiming = workload.fixedTiming();
    const noted = withNotes(summed.verdict, timingNotes(fixedTiming, workload.fixedTimingKind));
    const diagram = { ...summed, verdict: judgeDiagram(this.#project, contract, noted) };
    const { stoppedBy } = player;
    this.#finished.set(contract, stoppedBy === undefined ? diagram : asUnfinished(diagram, stoppedBy));
    if (stoppedBy === undefined) this.#options.onDiagram?.(diagram, { contract, fixedTiming });
  }
}

function asUnfinished<Of extends Recording>(diagram: DiagramGrid<Of>, stoppedBy: Error): DiagramGrid<Of> {
  const text = `the grid ended early: ${whyStopped(stoppedBy)}`;
  return {
    ...diagram,
    verdict: withFinding(diagram.verdict, { kind: 'unfinished', text }),
    summary: `${diagram.summary}; the grid ended early`,
  };
}
