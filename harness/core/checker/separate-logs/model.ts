import type { Contract } from '../../contract/index.ts';
import { buildTerm } from '../algebra/build-term.ts';
import { Deriver } from '../algebra/derivative.ts';
import type { OccurrenceSet } from '../algebra/occurrence-sets.ts';
import { endsOn } from '../algebra/occurrence.ts';
import { messageOf, receiptOf, relationsOf, type Occurrence } from '../algebra/ordering.ts';
import { TERMS_MAX, TermTable } from '../algebra/terms.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { entriesOf, type EntriesByLog, type EventEntry } from './entries.ts';
import type { MatchedLog } from './events.ts';
import type { Interaction, Log } from './logs.ts';
import type { LogProgress } from './progress.ts';
import { MultiTraceChecker, type SearchResult, type LogBounds } from './search.ts';
import { StepBudget } from './step-budget.ts';

/** Options for `checkLogs`. */
export interface CheckLogsOptions {
  /** Each log may be truncated, independently of the others. Default: false. */
  readonly cut?: boolean;
  readonly bounds?: LogBounds & {
    readonly termsMax?: number;
    readonly instancesMax?: number;
    /** Maximum number of messages of one instance after expanding its `each` loops. */
    readonly messagesMax?: number;
  };
}

/** No critical fragment blocks other branches here, because that cannot be checked without a common clock. */
const NO_CRITICALS: ReadonlySet<number> = new Set();

interface SearchOptions {
  readonly isTruncated?: boolean;
  /** Accept several consecutive runs. */
  readonly isRepeated?: boolean;
  /** The search only attributes events to arrows. It has its own limits, because it cannot change the outcome. */
  readonly isAttribution?: boolean;
}

const ATTRIBUTION_LIMITS: LogBounds = { statesMax: 5_000 };

/** The budgets of each check, which all models of its logs share. */
const budgets = new WeakMap<
  readonly MatchedLog[],
  { readonly outcome: StepBudget; readonly attribution: StepBudget }
>();

/** A contract compiled for a set of logs. Its instances share the cached derivatives. */
export class LogModel {
  readonly contract: Contract;
  readonly logs: readonly MatchedLog[];
  readonly isTruncated: boolean;
  readonly interaction: Interaction;
  /** By log: the occurrences that it would record. */
  readonly observable: readonly OccurrenceSet[];
  readonly #bounds: LogBounds;
  readonly #lostCopies: ReadonlyMap<number, number>;
  readonly #singleRun: MultiTraceChecker;
  #repeatedRuns: MultiTraceChecker | undefined;

  constructor(
    contract: Contract,
    logs: readonly MatchedLog[],
    options: CheckLogsOptions,
    lostCopies: ReadonlyMap<number, number> = new Map(),
  ) {
    this.contract = contract;
    this.logs = logs;
    this.isTruncated = options.cut === true;
    this.#bounds = options.bounds ?? {};
    this.#lostCopies = lostCopies;
    const relations = relationsOf(contract);
    const terms = new TermTable(options.bounds?.termsMax ?? TERMS_MAX, relations);
    const deriver = new Deriver(terms, relations);
    this.interaction = { terms, deriver, initial: buildTerm(contract, terms, undefined, NO_CRITICALS) };
    this.#singleRun = new MultiTraceChecker(this.interaction);
    this.observable = logs.map(({ lifelines }) =>
      terms.sets.of(contract.messages.flatMap((message) => endsOn(message, lifelines))),
    );
  }

  /** Searches for an interleaving of the entries that conforms. */
  search(entries: EntriesByLog, options: SearchOptions = {}): SearchResult {
    const { isTruncated = this.isTruncated, isRepeated = false, isAttribution } = options;
    const { terms, deriver, initial } = this.interaction;
    const checker = isRepeated
      ? (this.#repeatedRuns ??= new MultiTraceChecker({ terms, deriver, initial: terms.loop('strict', initial) }))
      : this.#singleRun;
    const logs = entries.map((logEntries, log) => this.#logOf(logEntries, log));
    const { outcome, attribution } = this.#budgets();
    const limits =
      isAttribution === true
        ? { bounds: ATTRIBUTION_LIMITS, budget: attribution }
        : { bounds: this.#bounds, budget: outcome };
    return checker.check(logs, { mode: isTruncated ? 'cut' : 'whole', ...limits });
  }

  /** Checks one log on its own. Returns null if a limit was exceeded. */
  progress(entries: readonly EventEntry[], log: number): LogProgress | null {
    return this.#singleRun.progress(this.#logOf(entries, log), this.#bounds, this.#budgets().outcome);
  }

  #budgets(): { readonly outcome: StepBudget; readonly attribution: StepBudget } {
    return budgets.getOrInsertComputed(this.logs, () => ({ outcome: new StepBudget(), attribution: new StepBudget() }));
  }

  entriesOf(events: readonly MatchedEvent[], isOptional: (matched: MatchedEvent) => boolean): EventEntry[][] {
    return this.logs.map(({ lifelines, first, end }) => {
      const logEvents = events.filter(({ index }) => first <= index && index < end);
      return entriesOf(this.contract, lifelines, logEvents, { isOptional, lostCopies: this.#lostCopies });
    });
  }

  arrowOf(occurrence: Occurrence): number | null {
    return this.contract.messages[messageOf(occurrence)]?.drawn ?? null;
  }

  /**
   * Builds the search input for one log. If the log never records the receipt of a message that may be lost, that
   * receipt counts as unobserved.
   */
  #logOf(entries: readonly EventEntry[], log: number): Log {
    const { sets } = this.interaction.terms;
    const observable = this.observable[log] ?? 0;
    const optional = this.contract.messages.filter(({ receipt }) => receipt !== undefined);
    if (optional.length === 0) return { observable, entries };
    const seen = new Set(entries.flatMap(({ options }) => options.flat()));
    const unseen = optional.map(({ index }) => receiptOf(index)).filter((receipt) => !seen.has(receipt));
    return { observable: sets.difference(observable, sets.of(unseen)), entries };
  }
}
