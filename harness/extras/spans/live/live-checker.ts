import type { Span } from '../../../sources/span-files/index.ts';
import { instanceWithMissingEvidence, type InstanceVerdict } from '../../../core/verdict/index.ts';
import { countMissingParents, Doubts, type DoubtOptions } from './doubts.ts';
import type { Checked, GroupChecker } from './group-checker.ts';
import { RecentSet } from './recent-set.ts';
import { RefusedSpans } from './refused-spans.ts';
import { ResultLedger } from './result-ledger.ts';
import { emptyCounts, type SpanCounts, type SpecResult } from '../../../checking/shards/index.ts';
import { TraceBuffer, type Group, type Stage } from './trace-buffer.ts';

export interface LiveOptions extends DoubtOptions {
  readonly ageMaxMs: number;
  readonly spansMax: number;
  /** Milliseconds since the epoch. It must never go backwards. */
  readonly now: () => number;
  readonly onChecked: (announcement: Announcement) => void;
}

/** `pending`: late spans may still change the result. `reported`: the first result that counts. `corrected`: replaces that one. */
export interface Announcement {
  readonly results: readonly Checked[];
  readonly kind: 'pending' | 'reported' | 'corrected';
  /** For a correction, the results that it replaces. Empty if the trace had conformed. */
  readonly previous: readonly SpecResult[];
  /** Traces that do not conform are announced one at a time. */
  readonly traceId: string;
}

const BATCH_SPANS = 8000;
/** A trace that is checked on its own counts as this many spans, so that no step delays requests and checkpoints for long. */
const SPANS_PER_SINGLE_CHECK = 200;
const REMEMBERED_MIN = 50_000;
/**
 * The shares of the buffer that already checked traces may take, by `Stage`, so that they cannot crowd out new traces.
 */
const WAITING_SHARE = 0.5;
const REPORTED_SHARE = 0.1;
/** In the order in which they are freed. A complete trace is the least likely to get another span. */
const REPORTED_STAGES: readonly Stage[] = ['complete', 'reported'];

/** Decides when each trace of an endless stream of spans is checked, and when its result is final. It does no I/O. */
export class LiveChecker {
  readonly #checker: GroupChecker;
  readonly #options: LiveOptions;
  readonly #buffer: TraceBuffer;
  readonly #refused: RefusedSpans;
  readonly #doubts: Doubts;
  readonly #counts = emptyCounts();
  readonly #ledger: ResultLedger;
  /** Traces with a span that was rejected for good. */
  readonly #damaged: RecentSet<string>;
  /** Groups that did not conform in a batch. They are checked one by one in the next steps. */
  readonly #suspects = new WeakSet<Group>();
  /** The last check of each waiting group. */
  readonly #pending = new WeakMap<Group, readonly Checked[]>();

  constructor(checker: GroupChecker, options: LiveOptions) {
    const remembered = Math.max(REMEMBERED_MIN, options.spansMax / 2);
    this.#checker = checker;
    this.#options = options;
    this.#ledger = new ResultLedger(checker);
    this.#buffer = new TraceBuffer({
      releasedMax: remembered,
      onJoin: (kept, removed) => {
        this.#ledger.join(kept, removed);
      },
    });
    this.#damaged = new RecentSet(remembered);
    this.#refused = new RefusedSpans(remembered);
    this.#doubts = new Doubts(options, options.now());
  }

  get counts(): SpanCounts {
    return { ...this.#counts, notRetried: this.#refused.outstanding };
  }

  /** The results so far, by contract. Open traces are left out, and those that wait for late spans are inconclusive. */
  results(): readonly SpecResult[] {
    const sum = this.#ledger.sum();
    for (const group of this.#buffer.groups.waiting)
      if (!group.wasReported) sum.add((this.#pending.get(group) ?? []).map(asPending));
    return sum.build();
  }

  /** Takes all spans of a request, or none. */
  accept(request: readonly Span[]): 'accepted' | 'full' {
    const nowMs = this.#options.now();
    const spans = request.filter((span) => !this.#buffer.isDuplicate(span));
    if (spans.length > 0 && !this.#hasRoomFor(this.#buffer.weightOf(spans))) {
      this.#counts.refused += request.length;
      if (!this.#refused.add(spans)) this.#doubts.noteLoss(nowMs);
      return 'full';
    }
    this.#refused.remove(request);
    this.#counts.accepted += request.length;
    this.#counts.duplicates += request.length - spans.length;
    this.#counts.checked += request.length - spans.length;
    for (const span of spans) {
      const arrival = this.#buffer.add(span, nowMs);
      if (arrival !== 'on-time') this.#counts.late++;
      if (arrival === 'dropped') this.#counts.dropped++;
    }
    // Reported traces are freed last, because these spans may have reopened some of them.
    for (const stage of REPORTED_STAGES) this.#release(stage, () => this.#buffer.weight > this.#options.spansMax);
    return 'accepted';
  }

  /** Records invalid spans, or with null an unreadable request. */
  reject(spans: number | null): void {
    if (spans === null) this.#counts.rejectedRequests++;
    else this.#counts.invalid += spans;
  }

  /** Records that spans of these traces were rejected. Only these traces become inconclusive. */
  noteDamage(traceIds: readonly string[]): void {
    for (const traceId of traceIds) this.#damaged.add(traceId);
  }

  /** Checks one batch of the traces that are due. Returns false if there were none. */
  step(): boolean {
    const { now, quietMs, lateMs, ageMaxMs, spansMax } = this.#options;
    const { groups, weights } = this.#buffer;
    const nowMs = now();
    const quiet = batchOf(groups.open, nowMs - quietMs, this.#needsSingleCheck);
    this.#checkQuiet(quiet);
    const overdue = batchOf(groups.waiting, nowMs - quietMs - lateMs, () => true);
    for (const group of overdue) this.#report(group);
    const isOverShare = (stage: Stage): boolean => weights[stage] > spansMax * REPORTED_SHARE;
    this.#release('reported', () => isOverShare('reported'));
    this.#release('complete', ({ lastMs }) => isOverShare('complete') && lastMs < nowMs - quietMs - lateMs);
    if (quiet.length + overdue.length > 0) return true;
    for (const group of groups.open)
      if (group.lastMs - group.firstMs > ageMaxMs) {
        this.#settle(
          [group],
          this.#checker.check(group.spans, 'the trace was still active after --max-trace-age'),
          'complete',
        );
        this.#free(group);
      }
    return false;
  }

  /** Checks everything that is left. `isCutOff`: spans were still arriving, so recent traces may be incomplete. */
  drain({ isCutOff }: { readonly isCutOff: boolean }): void {
    const { open, waiting } = this.#buffer.groups;
    while (open.size > 0) this.#checkQuiet(batchOf(open, Infinity, this.#needsSingleCheck));
    for (const group of waiting)
      this.#report(group, isCutOff ? 'spans were still arriving when the listener stopped' : undefined);
  }

  /** Most traces conform, so they are first tried together. */
  #checkQuiet(groups: readonly Group[]): void {
    const usual: Group[] = [];
    for (const group of groups) {
      this.#doubts.noteLinks(group, this.#options.now());
      group.missingParents = countMissingParents(group.spans);
      if (group.missingParents > 0 || this.#needsSingleCheck(group)) this.#checkAlone(group);
      else usual.push(group);
    }
    const conforming = this.#checker.checkConforming(usual.length > 1 ? usual : []);
    this.#settle(conforming.groups, conforming.results, 'complete');
    for (const group of usual) if (group.stage === 'open') this.#suspects.add(group);
  }

  readonly #needsSingleCheck = (group: Group): boolean =>
    group.wasReported || this.#suspects.has(group) || this.#lossOf(group) !== undefined;

  #checkAlone(group: Group): void {
    const checked = this.#checker.check(group.spans);
    // A part of a trace may match no diagram until the rest arrives.
    const isFragment = group.missingParents > 0 && checked.every(({ partition }) => partition.instances.length === 0);
    if (
      isFragment ||
      this.#lossOf(group) !== undefined ||
      checked.some(({ partition, spansTraces }) => !spansTraces && partition.instances.some(mayChange))
    ) {
      if (!group.wasChecked) this.#announce('pending', group, checked);
      this.#pending.set(group, checked);
      this.#buffer.move(group, 'waiting');
    } else this.#settle([group], checked, 'complete');
  }

  #report(group: Group, doubt?: string): void {
    const reason = this.#lossOf(group) ?? doubt ?? this.#doubts.about(group);
    this.#settle([group], this.#checker.check(group.spans, reason), 'reported');
  }

  /** Reports a result. Several groups are only settled together when they conform on their first check. */
  #settle(groups: readonly Group[], checked: readonly Checked[], stage: Stage): void {
    const [first] = groups;
    if (first === undefined) return;
    if (!first.wasReported) this.#counts.missingParents += first.missingParents;
    this.#announce(first.wasReported ? 'corrected' : 'reported', first, checked);
    this.#ledger.record(groups, checked);
    for (const group of groups) {
      this.#counts.checked += group.spans.length - group.checkedSpans;
      group.checkedSpans = group.spans.length;
      this.#pending.delete(group);
      this.#buffer.move(group, stage);
    }
  }

  /** Frees the oldest groups of a stage. */
  #release(stage: Stage, isNeeded: (oldest: Group) => boolean): void {
    for (const group of this.#buffer.groups[stage]) {
      if (!isNeeded(group)) return;
      this.#free(group);
    }
  }

  #free(group: Group): void {
    for (const final of this.#ledger.finalize(group)) this.#buffer.release(final);
  }

  /** Reported traces do not count, because they can be freed. */
  #hasRoomFor(needed: number): boolean {
    const { spansMax } = this.#options;
    const { groups, weights } = this.#buffer;
    const fits = (): boolean => this.#buffer.weight - weights.reported - weights.complete + needed <= spansMax;
    // A resource (the attributes of a service) is shared by spans of any stage, so its memory returns only when all
    // those spans are freed.
    const holdsResources = (): boolean => !fits() && this.#buffer.resourceWeight > 0;
    if (fits()) return true;
    for (const group of groups.waiting) {
      if (weights.waiting + this.#buffer.resourceWeight <= spansMax * WAITING_SHARE) break;
      this.#report(group, 'the listener was too full to wait for late spans');
      this.#release('reported', holdsResources);
    }
    for (const stage of REPORTED_STAGES) this.#release(stage, holdsResources);
    // With no open trace, a retry would find no more room than there is now.
    return fits() || weights.open === 0;
  }

  /** Why spans of this group are known to be missing. */
  #lossOf({ traceIds }: Group): string | undefined {
    if (traceIds.some((traceId) => this.#refused.hasTrace(traceId)))
      return 'spans of this trace were refused while the listener was full';
    return traceIds.some((traceId) => this.#damaged.has(traceId)) ? 'spans of this trace were rejected' : undefined;
  }

  #announce(kind: Announcement['kind'], group: Group, results: readonly Checked[]): void {
    const [traceId = ''] = group.traceIds;
    this.#options.onChecked({ results, kind, traceId, previous: this.#ledger.resultsOf(group) });
  }
}

function asPending(result: SpecResult): SpecResult {
  const instances = result.partition.instances.map((instance) =>
    mayChange(instance) && instance.outcome === 'violates'
      ? instanceWithMissingEvidence(
          instance,
          `late spans may still arrive; so far, ${instance.violations[0]?.text ?? ''}`,
        )
      : instance,
  );
  return { ...result, partition: { ...result.partition, instances } };
}

/** The first groups whose last span arrived by `untilMs`. */
function batchOf(groups: Iterable<Group>, untilMs: number, isSingle: (group: Group) => boolean): readonly Group[] {
  const batch: Group[] = [];
  let spans = 0;
  for (const group of groups) {
    if (group.lastMs > untilMs || spans >= BATCH_SPANS) break;
    batch.push(group);
    spans += Math.max(group.spans.length, isSingle(group) ? SPANS_PER_SINGLE_CHECK : 0);
  }
  return batch;
}

/** Whether one more span could change the outcome of an instance that does not conform. */
const mayChange = ({ outcome, violations }: InstanceVerdict): boolean =>
  outcome === 'violates'
    ? violations.some(({ kind }) => kind === 'missing' || kind === 'wrong-participant')
    : outcome !== 'conforms';
