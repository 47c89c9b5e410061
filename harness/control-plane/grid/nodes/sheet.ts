/** The scenarios of one diagram on a system of nodes. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { lifelineNamed, type Contract } from '../../../core/contract/index.ts';
import { bySize } from '../smallest.ts';
import type { Cell, ChosenFailure, Filled, NodeScenario, Row } from '../types.ts';
import { hasFailed, isFailure } from '../verdicts.ts';
import { operationOf, replicasOf, type NodeSquare } from './scenarios.ts';
import type { System } from './system.ts';

/** A square that was played. */
export interface Trial {
  readonly square: NodeSquare;
  readonly cell: Cell<NodeScenario>;
  readonly isGenerated: boolean;
}

export class Sheet {
  readonly contract: Contract;
  readonly trials: Trial[] = [];
  /** By the ID of a failure: whether it failed again on new nodes. */
  readonly repeats = new Map<string, boolean>();
  /** The squares that were left out after a failure. */
  skipped = 0;
  readonly #system: System;
  readonly #untried = new Set<string>();

  constructor(contract: Contract, system: System) {
    this.contract = contract;
    this.#system = system;
  }

  /** A failure has repeated, or no client starts the diagram. Further stages would not change the verdict. */
  get isDecided(): boolean {
    const isUnused = this.trials.length > 0 && this.trials.every(({ cell }) => cell.verdict.outcome === 'vacuous');
    return isUnused || [...this.repeats.values()].includes(true);
  }

  /** A pass counts only if the scenario did what it says. `routes` are those that its messages took. */
  add(trial: Trial, routes: readonly string[]): void {
    const lack = hasFailed(trial.cell) ? undefined : this.#lackOf(trial, routes);
    const earlier = this.trials.find(({ square }) => square === trial.square);
    if (lack !== undefined) this.#untried.add(lack);
    else if (earlier === undefined) this.trials.push(trial);
    // The same scenario, with the lines that were logged after its end.
    else this.trials[this.trials.indexOf(earlier)] = { ...earlier, cell: trial.cell };
  }

  /** What was not tried, with the reason. `routes` are all that had messages. */
  notPlayed(routes: ReadonlySet<string>): readonly string[] {
    const { lifelines, messages } = this.contract;
    const idAt = (lifeline: number | null): string | undefined =>
      this.#system.roles.find(({ participant }) => lifelineNamed(lifelines, participant) === lifeline)?.id;
    const unseen = messages
      .filter(({ from, to }) => from !== to)
      .map(({ from, to }) => [idAt(from), idAt(to)])
      .filter((ends) => ends.every(Boolean) && !routes.has(ends.join(':')))
      .map(
        (ends) =>
          `slow ${ends.join(' → ')} (no proxy saw a message; a node must get the other's address from its command)`,
      );
    return [...new Set([...unseen, ...this.#untried])];
  }

  /** The smallest failure that repeats, or else the smallest. */
  chooseFailure(): ChosenFailure {
    const failures = this.trials
      .map(({ cell }) => cell)
      .filter(({ verdict }) => isFailure(verdict))
      .sort(bySize);
    const violations = failures.filter(({ verdict }) => verdict.outcome === failures[0]?.verdict.outcome);
    const smallest = violations.find(({ id }) => this.repeats.get(id)) ?? failures[0];
    const failsAgain = this.repeats.get(smallest?.id ?? '');
    return { smallest, ...(failsAgain !== undefined && { failsAgain }) };
  }

  filled(): Filled<NodeScenario> {
    const rowOf = (trials: readonly [Trial, ...Trial[]], suffix = ''): Row<NodeScenario> => ({
      operation: operationOf(trials[0].square) + suffix,
      replicas: replicasOf(trials[0].square, this.#system),
      cells: trials.map(({ cell }) => cell),
    });
    const planned = this.trials.filter(({ isGenerated }) => !isGenerated);
    return {
      contract: this.contract,
      rows: groupsOf(planned, ({ square }) => `${operationOf(square)} ${replicasOf(square, this.#system)}`).map((own) =>
        rowOf(own),
      ),
      generated: this.trials.filter(({ isGenerated }) => isGenerated).map((trial) => rowOf([trial], ' (generated)')),
      skipped: this.skipped,
    };
  }

  /** One run may serve several clients, but then has more events than with one client. */
  #lackOf({ square, cell }: Trial, routes: readonly string[]): string | undefined {
    const delayed = Object.keys(square.schedule.delaysMs);
    if (delayed.length > 0 && !delayed.some((route) => routes.includes(route)))
      return `${square.schedule.name} (no message took that route)`;
    const alone = this.trials.find((trial) => trial.square.counts === square.counts && trial.square.clients === 1);
    const eventsOf = ({ verdict }: Cell<NodeScenario>): number =>
      verdict.arrows.reduce((sum, { events }) => sum + events, 0);
    const isLikeOne = alone !== undefined && square.clients > 1 && eventsOf(cell) <= eventsOf(alone.cell);
    return isLikeOne ? `${operationOf(square)} (the further clients started no run)` : undefined;
  }
}
