/** The scenarios that have been played for one diagram. */
import { groupsOf } from '../core/base/collections/index.ts';
import type { Contract } from '../core/contract/index.ts';
import { bySize } from './smallest.ts';
import type { Recording, Row, Trial } from './types.ts';
import { failsEveryTime, hasFailed, isFailure } from './verdicts.ts';

export class DiagramResults<Square, Of extends Recording> {
  readonly contract: Contract;
  /** Its workload has found that no stage could change its verdict. */
  isSettled = false;
  /** The number of squares that were left out, because they could not change the failure. */
  skipped = 0;
  /** The names of the stages that were left out, or that were not finished. */
  readonly skippedStages: string[] = [];
  readonly #trials: Trial<Square, Of>[] = [];
  readonly #untried = new Set<string>();

  constructor(contract: Contract) {
    this.contract = contract;
  }

  get trials(): readonly Trial<Square, Of>[] {
    return this.#trials;
  }

  /** One line for each scenario that did not do what its name says. */
  get untried(): readonly string[] {
    return [...this.#untried];
  }

  /** The scenarios that violate the diagram or are undecided, the smallest first. */
  get failures(): readonly Trial<Square, Of>[] {
    return this.#trials.filter(({ cell }) => isFailure(cell.verdict)).sort((a, b) => bySize(a.cell, b.cell));
  }

  /** Whether further scenarios are needless: a failure has repeated, or no scenario starts the diagram. */
  get isDecided(): boolean {
    const isUnused = this.#trials.length > 0 && this.#trials.every(({ cell }) => cell.verdict.outcome === 'vacuous');
    return this.isFinal || isUnused;
  }

  /** Whether no scenario of any kind could change the result. */
  get isFinal(): boolean {
    return this.isSettled || this.#trials.some(({ cell }) => failsEveryTime(cell));
  }

  /** One for each operation and replica count. Generated schedules share a heading, so each of those needs a row. */
  get rows(): readonly Row<Of>[] {
    const cellsOf = (isWanted: boolean) =>
      this.#trials.filter(({ isGenerated = false }) => isGenerated === isWanted).map(({ cell }) => cell);
    const planned = groupsOf(cellsOf(false), ({ operation }) => operation)
      .flatMap((ofOperation) => groupsOf(ofOperation, ({ replicas }) => replicas))
      .map((cells) => ({ operation: cells[0].operation, replicas: cells[0].replicas, cells }));
    const generated = cellsOf(true).map((cell) => ({
      operation: `${cell.operation} (generated)`,
      replicas: cell.replicas,
      cells: [cell],
    }));
    return [...planned, ...generated];
  }

  add(trial: Trial<Square, Of>): void {
    const { untried } = trial.cell;
    if (untried === undefined || hasFailed(trial.cell)) this.#trials.push(trial);
    else this.#untried.add(untried);
  }

  /** Gives a trial another cell, and perhaps another square. Returns the new trial. */
  revise(old: Trial<Square, Of>, change: Pick<Trial<Square, Of>, 'cell'> & { square?: Square }): Trial<Square, Of> {
    const at = this.#trials.indexOf(old);
    if (at < 0) throw new Error('only a current trial is revised');
    return (this.#trials[at] = { ...old, ...change });
  }
}
