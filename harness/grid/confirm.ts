/** Plays a diagram's failures again, to learn how often they happen and what they depend on. */
import { groupsOf } from '../core/base/collections/index.ts';
import type { DiagramResults } from './diagram-results.ts';
import type { Player } from './player.ts';
import { bySize, candidatesAmong } from './smallest.ts';
import type { Cell, PlayCount, Recording, Trial } from './types.ts';
import { failsEveryTime, isFailure, undecidedVerdict } from './verdicts.ts';
import type { Workload } from './workload.ts';

/** One more play with the same result could be chance too. */
const REPLAYS = 2;

export class Confirmer<Square, Of extends Recording> {
  readonly #results: DiagramResults<Square, Of>;
  readonly #workload: Workload<Square, Of>;
  readonly #player: Player<Square, Of>;

  constructor(results: DiagramResults<Square, Of>, workload: Workload<Square, Of>, player: Player<Square, Of>) {
    [this.#results, this.#workload, this.#player] = [results, workload, player];
  }

  /** Counts the plays of the smallest failure. If it comes and goes, looks for another that fails every time. */
  async confirm(): Promise<void> {
    const { failures } = this.#results;
    const [smallest] = failures;
    // Played again, a scenario would end before its late events once more.
    if (smallest === undefined || this.#workload.isDeterministic || smallest.cell.lateMs !== undefined) return;
    for (const candidate of candidatesAmong(failures)) {
      const { cell } = await this.#counted(candidate, candidate === smallest);
      if (!failsEveryTime(cell)) continue;
      if (candidate === smallest) await this.#explain(candidate.square, cell);
      return;
    }
  }

  /** If the set-up may be the cause, no failure says anything about the system. */
  async #explain(square: Square, cell: Cell<Of>): Promise<void> {
    const { contract, failures } = this.#results;
    const doubt = await this.#player.unlessStopped(async () => this.#workload.doubtOfSetUp?.(square, contract));
    if (doubt === undefined) return this.#retestOtherCounts(cell);
    const verdict = undecidedVerdict(contract, { kind: 'missing-evidence', text: doubt });
    for (const trial of failures) {
      const recording = async (): Promise<Of> => ({ ...(await trial.cell.recording()), objection: () => verdict });
      this.#results.revise(trial, { cell: { ...trial.cell, verdict, recording } });
    }
  }

  async #counted(trial: Trial<Square, Of>, isSmallest: boolean): Promise<Trial<Square, Of>> {
    if (trial.cell.plays !== undefined) return trial;
    const [first, ...others] = await this.#player.playAlone(this.#results.contract, trial.square, REPLAYS);
    if (first === undefined) return trial;
    // The logs of a replay are shorter, so it is shown if it fails.
    const cell = worstOf([first.cell, ...others.map((replay) => replay.cell), trial.cell]);
    const explained = isSmallest ? await this.#afterHistory(trial.square, cell.plays.failed > 1) : undefined;
    return this.#results.revise(trial, explained ?? { cell });
  }

  /** A failure may need only what the system did before, such as 30 requests, and neither its delay nor its overlap. */
  async #afterHistory(square: Square, failsAlone: boolean): Promise<Trial<Square, Of> | undefined> {
    for (const longer of this.#workload.withHistory?.(square, failsAlone) ?? []) {
      const replays = await this.#player.playAlone(this.#results.contract, longer, REPLAYS);
      const [first] = replays;
      // A failure at another request each time is a matter of chance.
      const isAlike = replays.every(({ cell }) => isFailure(cell.verdict) && cell.id === first?.cell.id);
      const plays = countOf(replays.map(({ cell }) => cell));
      if (first !== undefined && isAlike) return { ...first, cell: { ...first.cell, plays } };
    }
    return undefined;
  }

  /** The summary will say at which counts the diagram holds, and one play of a count may have been lucky. */
  async #retestOtherCounts({ operation, hasOverlap, history, faultCount, isHeld }: Cell<Of>): Promise<void> {
    if (hasOverlap === true || (history ?? faultCount ?? isHeld) !== undefined) return;
    const { contract } = this.#results;
    const ofOperation = this.#results.trials.filter(({ cell }) => cell.operation === operation);
    const lucky = groupsOf(ofOperation, ({ cell }) => cell.replicas)
      .filter((row) => row.length === 1)
      .flat()
      .filter(({ cell }) => cell.verdict.outcome === 'conforms' && cell.plays === undefined)
      .map((trial) => ({ trial, cells: [trial.cell] as [Cell<Of>, ...Cell<Of>[]] }));
    for (let round = 0; round < REPLAYS && lucky.length > 0; round++)
      await this.#player.playAll(
        lucky.map(({ trial, cells }) => ({ contract, square: trial.square, onCell: (cell) => void cells.push(cell) })),
      );
    for (const { trial, cells } of lucky) this.#results.revise(trial, { cell: worstOf(cells) });
  }
}

const countOf = (cells: readonly Cell[]): PlayCount => ({
  failed: cells.filter(({ verdict }) => isFailure(verdict)).length,
  total: cells.length,
});

/** One cell for all plays of a square. It shows a violation if any has one, or else any other failure. */
function worstOf<Of extends Recording>(cells: readonly [Cell<Of>, ...Cell<Of>[]]): Cell<Of> & { plays: PlayCount } {
  const [worst = cells[0]] = cells.filter(({ verdict }) => isFailure(verdict)).sort(bySize);
  return { ...worst, plays: countOf(cells) };
}
