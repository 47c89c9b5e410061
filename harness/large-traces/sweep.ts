import type { RuleRun } from '../core/checker/rules/runs.ts';
import { withRuleResults } from './rule-runs.ts';
import { EMPTY_RUN, type InstanceVerdict, type Outcome } from '../core/verdict/index.ts';
import { blockingCalls, findUnawaited } from '../core/checker/review/unawaited.ts';
import { ALIGNMENT_BOUNDS } from '../core/checker/alignment/align.ts';
import type { Signatures } from './fast-path/signature.ts';
import { keySlotsOf } from './partition/joins.ts';
import { addTraceTables } from './trace-tables.ts';
import type { PartitionResult } from '../core/checker/results/partition-result.ts';
import { ResultBuilder, TIMELINES_MAX, withoutTimeline } from '../core/checker/results/result-builder.ts';
import { INDEPENDENT, mergeDependencies, type Dependencies } from './dependencies.ts';
import { createDfaChecker, type DfaResult } from './dfa-checker.ts';
import { partitionLimitReason } from '../core/checker/in-memory/options.ts';
import type { PartitionChecker } from './partition-checker.ts';
import { confirmedViolation } from './recheck.ts';
import { isRepeatableFailure, quotePositionsOf, withOwnEvents, withShortExcerpt } from './repeated-failures.ts';
import { findSegments } from './segmenter.ts';
import { summarize, type Checked, type Variant, type VariantCache } from './variants.ts';

/** Larger partitions go to the DFA or are cut into segments first, because the full checker needs a few kilobytes per event. */
export const FULL_CHECK_EVENTS = 50_000;
/**
 * Once the full checker has checked this many events in partitions with new signatures, further ones go to the DFA
 * first. For fewer, building the DFA costs more than it saves.
 */
const FULL_CHECK_VARIANT_EVENTS = 600;
/** The failures that get a full excerpt: the runs that JSON lists, and more repeats than a report has examples. */
const SHOWN_MAX = { runs: 1_000, repeats: 20 };

const conforms = ({ outcome }: InstanceVerdict): boolean => outcome === 'conforms';

/** One pass over the partitions of an index. It chooses how to check each, and accumulates the result. */
export class Sweep {
  readonly #checker: PartitionChecker;
  readonly #signatures: Signatures;
  readonly #cache: VariantCache;
  readonly #builder: ResultBuilder;
  readonly #isUnmatched: Uint8Array;
  /** For each variant: the partitions that reused it, and those among them whose instances are not listed. */
  readonly #reuses = new Map<Variant, { all: number; unlisted: number }>();
  /** Alignment searches that exceeded their limit. */
  #abandoned = 0;
  #variantEvents = 0;
  /**
   * By key: the number of the last run reported. Later anonymous runs, and later segments with the same key, continue
   * the numbering from there.
   */
  readonly #lastRuns = new Map<string, number>();
  readonly #ruleRuns: RuleRun[] = [];
  #isInSegment = false;
  #dfaChecker: ReturnType<typeof createDfaChecker> | undefined;

  constructor(checker: PartitionChecker, signatures: Signatures, cache: VariantCache) {
    this.#checker = checker;
    this.#signatures = signatures;
    this.#cache = cache;
    this.#builder = new ResultBuilder(checker.options.listAll);
    this.#isUnmatched = new Uint8Array(checker.partitions.index.size);
  }

  add(events: readonly number[]): Dependencies {
    const isLarge = events.length > Math.min(FULL_CHECK_EVENTS, this.#checker.eventsMax);
    return isLarge ? this.#addLarge(events) : this.#addVariant(events).dependencies;
  }

  #addVariant(events: readonly number[]): Checked {
    const cache = this.#cache;
    if (cache.isFull) {
      this.#addReuses();
      cache.clear();
    }
    const signature = this.#signatures.variantOf(events, cache.signatures);
    const variant = cache.get(signature);
    if (variant === undefined) return this.#addNewVariant(events, signature);
    if (!this.#mayReuse(variant) || this.#hasUnawaitedSpan(events, variant)) return this.#check(events);
    this.#reuse(events, variant);
    return variant;
  }

  #addNewVariant(events: readonly number[], signature: number): Checked {
    const isAligned = this.#needsAlignment;
    const checked = this.#checkNewVariant(events);
    if (checked.dependencies.conforms) {
      if (!this.#hasUnawaitedSpan(events, checked)) this.#cache.set(signature, this.#variantOf(checked), events.length);
    } else if (!isAligned && isRepeatableFailure(this.#checker, checked)) {
      const quotes = quotePositionsOf(this.#checker, events, checked.instances);
      this.#cache.set(signature, { ...this.#variantOf(checked), quotes }, events.length);
    }
    return checked;
  }

  /** A partition is checked again if a report needs more of it than the variant has. */
  #mayReuse(variant: Variant): boolean {
    if (this.#needsTimeline && variant.instances.some(conforms)) return false;
    if (variant.dependencies.conforms) return true;
    // The variant may come from an earlier batch, which had no near misses.
    if (this.#needsAlignment || this.#checker.context.affectsFailures) return false;
    return variant.quotes !== undefined || !this.#mayList('violates');
  }

  #mayList(outcome: Outcome): boolean {
    return this.#builder.hasRoomFor(outcome) && this.#checker.input.earlier.hasRoomFor(outcome);
  }

  result(): PartitionResult {
    this.#addReuses();
    addTraceTables(this.#builder, this.#checker.input.plan.contract, this.#checker, this.#isUnmatched);
    const hasRules = this.#checker.input.plan.contract.rules !== undefined;
    return hasRules ? withRuleResults(this.#builder.build(), this.#ruleRuns, this.#checker) : this.#builder.build();
  }

  /** Checks the entire index as one partition, without a shortcut. */
  resultOfWhole(): PartitionResult {
    const { partitions, eventsMax } = this.#checker;
    if (partitions.index.size > eventsMax) this.#builder.addReason(partitionLimitReason(eventsMax));
    else this.#check(Array.from({ length: partitions.index.size }, (_, event) => event));
    return this.result();
  }

  #listed(outcome: 'conforms' | 'violates' | 'incomplete'): number {
    return this.#builder.listedCount(outcome) + this.#checker.input.earlier.listedCount(outcome);
  }

  #tryDfa(events: readonly number[], isLarge = false): DfaResult {
    return (this.#dfaChecker ??= createDfaChecker(this.#checker))(events, isLarge);
  }

  #checkNewVariant(events: readonly number[]): Checked {
    const isVaried = this.#variantEvents > FULL_CHECK_VARIANT_EVENTS;
    this.#variantEvents += events.length;
    const found = isVaried && !this.#needsTimeline ? this.#tryDfa(events) : undefined;
    return found?.isAccepted === true && found.isExact ? this.#addChecked(events, found.checked) : this.#check(events);
  }

  #check(events: readonly number[]): Checked {
    const aligned = {
      failed: this.#listed('violates'),
      incomplete: this.#listed('incomplete'),
      abandoned: this.#abandoned,
    };
    const checked = summarize(this.#checker, events, this.#checker.check(events, { aligned }));
    if (Math.max(aligned.failed, aligned.incomplete) < ALIGNMENT_BOUNDS.instancesMax)
      this.#abandoned += checked.instances.filter(({ alignment }) => alignment?.kind === 'not-computed').length;
    return this.#addChecked(events, checked);
  }

  #addChecked(events: readonly number[], checked: Checked): Checked {
    checked.instances.forEach((instance, at) => {
      this.#addRuleRun(this.#addInstance(instance), events, checked.steps?.[at]);
    });
    this.#builder.addTables(checked.tables, 1);
    this.#addEvents(events, checked);
    return checked;
  }

  #addRuleRun(
    { key, run, outcome, taken }: InstanceVerdict,
    events: readonly number[],
    steps: NonNullable<Checked['steps']>[number],
  ): void {
    if (steps !== undefined)
      this.#ruleRuns.push({
        key,
        run,
        outcome,
        taken,
        ...steps,
        events: steps.events.map((at) => Number(events[at])),
      });
  }

  /** Returns the instance with its final number. */
  #addInstance(instance: InstanceVerdict): InstanceVerdict {
    const name = JSON.stringify(instance.key);
    const isRenumbered = this.#isInSegment || (name === '{}' && instance.outcome === 'conforms');
    const run = Math.max(instance.run, isRenumbered ? (this.#lastRuns.get(name) ?? 0) + 1 : 0);
    if (isRenumbered && (this.#lastRuns.has(name) || this.#builder.hasRoomFor(instance.outcome)))
      this.#lastRuns.set(name, run);
    const numbered = run === instance.run ? instance : { ...instance, run };
    this.#builder.addInstance(numbered);
    return numbered;
  }

  #addEvents(events: readonly number[], { unmatched, timed }: Checked): void {
    for (const at of unmatched) this.#isUnmatched[events[at] ?? 0] = 1;
    for (const { positions, arrows } of timed)
      for (const at of positions) this.#checker.addLatency(this.#builder, events[at] ?? 0, arrows);
  }

  #variantOf(checked: Checked): Variant {
    const { values } = this.#checker.partitions.index;
    const keys = checked.instances.map(({ key }) =>
      Object.entries(key).map(
        ([name, value]) => [name, this.#signatures.values.numberOf(values.numberOf(value))] as const,
      ),
    );
    return {
      keys,
      ...checked,
      matched: this.#checker.input.plan.spans === null ? [] : checked.matched,
      instances: checked.instances.map((instance) => (conforms(instance) ? withoutTimeline(instance) : instance)),
    };
  }

  #reuse(events: readonly number[], variant: Variant): void {
    let reuses = this.#reuses.get(variant);
    if (reuses === undefined) this.#reuses.set(variant, (reuses = { all: 0, unlisted: 0 }));
    reuses.all++;
    this.#addEvents(events, variant);
    // In a partial trace, the last segment may list an unfinished run, whose number depends on all earlier ones.
    const needsRunNumbers = this.#isInSegment && !this.#checker.input.complete;
    if (!needsRunNumbers && !variant.instances.some(({ outcome }) => this.#mayList(outcome))) {
      reuses.unlisted++;
      variant.steps?.forEach((steps, at) => {
        this.#addRuleRun(this.#repeatOf(variant, at), events, steps);
      });
      return;
    }
    this.#listRepeat(events, variant, reuses.all);
  }

  /** Lists the instances of a variant with the keys and events of its nth repeat. */
  #listRepeat(events: readonly number[], variant: Variant, nth: number): void {
    const { instances, quotes, steps } = variant;
    const mayBeShown =
      this.#checker.options.listAll === true || nth <= SHOWN_MAX.repeats || this.#listed('violates') < SHOWN_MAX.runs;
    for (const at of instances.keys()) {
      const run = this.#repeatOf(variant, at);
      const own = quotes && withOwnEvents(this.#checker, events, mayBeShown ? run : withShortExcerpt(run), quotes);
      this.#addRuleRun(this.#addInstance(own ?? run), events, steps?.[at]);
    }
  }

  /** An instance of a variant with the key that it has in the current partition. */
  #repeatOf({ instances, keys }: Variant, at: number): InstanceVerdict {
    const valueOf = (number: number): string =>
      this.#checker.partitions.index.values.decode(this.#signatures.values.values[number] ?? 0);
    const key = Object.fromEntries((keys[at] ?? []).map(([name, number]) => [name, valueOf(number)]));
    return { ...(instances[at] ?? EMPTY_RUN), key };
  }

  #addReuses(): void {
    for (const [{ tables, instances }, { all, unlisted }] of this.#reuses) {
      this.#builder.addTables(tables, all);
      if (unlisted > 0) for (const instance of instances) this.#builder.addUnlisted(instance, unlisted);
    }
    this.#reuses.clear();
  }

  get #needsAlignment(): boolean {
    const { alignment = ALIGNMENT_BOUNDS } = this.#checker.options;
    return this.#listed('violates') < alignment.instancesMax;
  }

  get #needsTimeline(): boolean {
    return this.#checker.options.timelines === true && this.#listed('conforms') < TIMELINES_MAX;
  }

  /**
   * Whether a partition of spans has an unawaited call. That depends on timestamps, which a signature leaves out, so a
   * cached result cannot rule it out.
   */
  #hasUnawaitedSpan(numbers: readonly number[], { matched }: Checked): boolean {
    const { contract, spans } = this.#checker.input.plan;
    if (spans === null || blockingCalls(contract).size === 0) return false;
    const events = this.#checker.eventsAt(numbers);
    return (
      findUnawaited(
        contract,
        events,
        matched.map((one) => ({ ...one, sourced: events[one.index] ?? one.sourced })),
      ).length > 0
    );
  }

  #addLarge(events: readonly number[]): Dependencies {
    const checker = this.#checker;
    const { plan, classes } = checker.input;
    // Without links, the DFA must match each event, whereas equal segments are matched only once.
    const first = checker.partitions.unlinked.exist ? findSegments(checker, this.#signatures, events) : undefined;
    if (first?.ends != null) return this.#addSegments(events, first.ends);
    const found = this.#tryDfa(events, true);
    if (found.isAccepted && !found.mayWarnFalsely) return this.#addChecked(events, found.checked).dependencies;
    const { ends, violation } = first ?? findSegments(checker, this.#signatures, events);
    if (ends !== null) return this.#addSegments(events, ends);
    if (events.length <= checker.eventsMax) return this.#check(events).dependencies;
    if (found.isAccepted) return this.#addChecked(events, found.checked).dependencies;
    this.#builder.addReason(partitionLimitReason(checker.eventsMax));
    const confirmed = found.suspects().flatMap((suspect) => confirmedViolation(checker, suspect) ?? []);
    for (const run of confirmed.length > 0 ? confirmed : [violation?.()]) if (run) this.#builder.addInstance(run);
    const lacksKey = classes.all.map((one) => one.isMatchable && keySlotsOf(plan.contract, one) === null);
    const isUncorrelated = events.some((event) => lacksKey[classes.of(event).number]);
    return { ...INDEPENDENT, conforms: false, isUncorrelated };
  }

  #addSegments(events: readonly number[], ends: readonly number[]): Dependencies {
    this.#isInSegment = true;
    const all = ends.reduce(
      (merged, end, at) => mergeDependencies(merged, this.#addVariant(events.slice(ends[at - 1], end)).dependencies),
      INDEPENDENT,
    );
    this.#isInSegment = false;
    return all;
  }
}
