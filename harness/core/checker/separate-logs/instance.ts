import { nodesOf, type Contract } from '../../contract/index.ts';
import {
  decide,
  EMPTY_RUN,
  limitExceeded,
  withViolations,
  type Alignment,
  type Finding,
  type InstanceVerdict,
} from '../../verdict/index.ts';
import { isReceipt, messageOf } from '../algebra/ordering.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { hasAnyKeyValue, hasFullKey, type Slice } from '../slicing/slices.ts';
import { secondRunViolation, guardViolation, diagnose } from './diagnose.ts';
import type { EntriesByLog } from './entries.ts';
import { wrongStatuses, ruleViolations } from './event-violations.ts';
import type { MatchedLog } from './events.ts';
import { excerptOf } from './excerpt.ts';
import { withLostCopies } from './lost-messages.ts';
import { countArrows, disambiguate } from './match-paths.ts';
import { LogModel, type CheckLogsOptions } from './model.ts';
import { preconditionViolations } from './preconditions.ts';
import type { SearchResult } from './search.ts';

/** The reasons in a conforming verdict: some interleaving conforms, but it may not be the one that happened. */
export const POSSIBLE: Finding = { kind: 'possible-run', text: 'possible' };
const POSSIBLE_RUNS: Finding = { kind: 'possible-runs', text: 'possible, as several runs' };

const NOT_ALIGNED: Alignment = {
  kind: 'not-computed',
  reason: 'logs without a common clock have no single order to edit',
};

/** A compiled contract, and the original of each message that was copied for an `each` loop or a crossed arrow. */
interface Variant {
  readonly model: LogModel;
  readonly originals: ReadonlyMap<number, number>;
}

interface RunsResult {
  /** The deciding result, which may be for several consecutive runs. */
  readonly result: SearchResult;
  readonly singleRun: SearchResult;
  /** How often each arrow happened. */
  readonly taken: InstanceVerdict['taken'];
}

/** Checks the instances of one contract against separate logs. */
export class InstanceChecker {
  readonly #options: CheckLogsOptions;
  readonly #plain: Variant;
  /** The variant with lost copies, compiled on first use. Null if the contract needs none. */
  #lossy: Variant | null | undefined;

  constructor(
    contract: Contract,
    logs: readonly MatchedLog[],
    options: CheckLogsOptions,
    originals: ReadonlyMap<number, number> = new Map(),
  ) {
    this.#options = options;
    this.#plain = { model: new LogModel(contract, logs, options), originals };
  }

  check(slice: Slice, isOnlyInstance: boolean): InstanceVerdict {
    const { key, events } = slice;
    const { model } = this.#plain;
    const { contract } = model;
    // An event without the full key may belong to another instance.
    const isOptional = (event: MatchedEvent): boolean => !isOnlyInstance && !hasFullKey(slice, event);
    const entries = model.entriesOf(events, isOptional);
    const recorded = entries.flat().map(({ matched }) => matched);
    const own = recorded.filter((event) => isOnlyInstance || hasAnyKeyValue(slice, event));
    const violations = [
      ...ruleViolations(contract, events),
      ...wrongStatuses(contract, own),
      ...preconditionViolations(model, events),
    ];
    const { result, singleRun, taken } = this.#search(slice, entries, isOptional);
    if (result !== singleRun && contract.runs === 'once')
      violations.push(secondRunViolation(model, entries, singleRun));
    const base = {
      ...EMPTY_RUN,
      key: Object.fromEntries(key),
      events: new Set(recorded.map(({ index }) => index)).size,
      taken,
    };
    const [first] = violations;
    if (result.outcome === 'violates') {
      const guard = guardViolation(model, events, isOptional);
      const { violation, log } =
        guard === null ? diagnose(model, entries, result.furthest) : { violation: guard, log: null };
      const excerpt = excerptOf(contract, entries, first ?? violation, first === undefined ? log : null);
      return { ...withViolations(base, [...violations, violation]), alignment: NOT_ALIGNED, excerpt };
    }
    if (first !== undefined)
      return { ...withViolations(base, violations), excerpt: excerptOf(contract, entries, first) };
    if (result.outcome === 'inconclusive') return { ...base, ...decide([limitExceeded(result.bound, result.option)]) };
    return { ...base, ...decide([result === singleRun ? POSSIBLE : POSSIBLE_RUNS]) };
  }

  /** If the plain contract fails, tries again allowing each send of a crossed arrow to be lost. */
  #search({ key, events }: Slice, entries: EntriesByLog, isOptional: (event: MatchedEvent) => boolean): RunsResult {
    const plain = searchRuns(this.#plain, entries, key);
    if (plain.result.outcome !== 'violates' || !hasOptionalReceipt(this.#plain.model, entries)) return plain;
    if (this.#lossy === undefined) this.#lossy = lossyVariant(this.#plain, this.#options);
    if (this.#lossy === null) return plain;
    const lossy = searchRuns(this.#lossy, this.#lossy.model.entriesOf(events, isOptional), key);
    return lossy.result.outcome === 'violates' ? plain : lossy;
  }
}

/** Checks the entries as one run and, if that fails and the instance can restart, as several. */
function searchRuns({ model, originals }: Variant, entries: EntriesByLog, key: Slice['key']): RunsResult {
  const { contract } = model;
  const singleRun = model.search(entries);
  const mayRepeat = singleRun.outcome === 'violates' && (key.size === 0 || hasCountableRuns(contract));
  const repeated = mayRepeat ? model.search(entries, { isRepeated: true }) : null;
  // With `runs: once`, the logs violate whether or not they fit several runs. So an inconclusive search for several
  // runs must not replace the violation.
  const isRepeated =
    repeated?.outcome === 'conforms' || (repeated?.outcome === 'inconclusive' && contract.runs !== 'once');
  const result = isRepeated ? repeated : singleRun;
  const conforms = (narrowed: EntriesByLog): boolean =>
    model.search(narrowed, { isRepeated, isAttribution: true }).outcome === 'conforms';
  const counted = result.outcome === 'conforms' ? disambiguate(contract, entries, conforms) : entries;
  return { result, singleRun, taken: countArrows(contract, counted, originals) };
}

function lossyVariant({ model, originals }: Variant, options: CheckLogsOptions): Variant | null {
  const lossy = withLostCopies(model.contract);
  if (lossy === null) return null;
  return {
    model: new LogModel(lossy.contract, model.logs, options, lossy.copies),
    originals: lossy.originals(originals),
  };
}

/** Whether a log records the receipt of a crossed arrow. Other sends of that arrow may still have been lost. */
function hasOptionalReceipt({ contract }: LogModel, entries: EntriesByLog): boolean {
  const ends = entries.flat().flatMap(({ options }) => options.flat());
  return ends.some((end) => isReceipt(end) && contract.messages[messageOf(end)]?.receipt === 'free');
}

/**
 * Whether the runs of one key can be counted. An unbounded loop looks like a further run, unless an arrow outside all
 * fragments marks each run. Concurrent loops never end.
 */
export function hasCountableRuns({ term }: Contract): boolean {
  const nodes = nodesOf(term);
  if (nodes.some(({ kind }) => kind === 'concurrent')) return false;
  const isMarked = term.kind === 'seq' && term.items.some(({ kind }) => kind === 'message');
  return isMarked || !nodes.some((node) => node.kind === 'loop' && node.max === null);
}
