import type { Span } from '../spans/index.ts';
import type { InstanceVerdict } from '../verdict/index.ts';
import { countMissingParents, Doubts, type DoubtOptions } from './doubts.ts';
import type { Checked, GroupChecker } from './group-checker.ts';
import { RefusedSpans } from './refused-spans.ts';
import { emptyCounts, type SpanCounts } from './span-counts.ts';
import { ResultSum, type SpecResult } from './spec-result.ts';
import { TraceBuffer, weightOf, type Group } from './trace-buffer.ts';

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
  /** Traces that do not conform are announced one at a time. */
  readonly traceId: string;
}

const BATCH_SPANS = 8000;
const REMEMBERED_MIN = 50_000;
/** Shares of the buffer. Traces that are already checked must not crowd out new ones. */
const WAITING_SHARE = 0.5;
const REPORTED_SHARE = 0.1;

/** Decides when each trace of an endless stream of spans is checked, and when its result is final. It does no I/O. */
export class LiveChecker {
  readonly #checker: GroupChecker;
  readonly #options: LiveOptions;
  readonly #buffer: TraceBuffer;
  readonly #refused: RefusedSpans;
  readonly #doubts: Doubts;
  readonly #counts = emptyCounts();
  readonly #total = new ResultSum();

  constructor(checker: GroupChecker, options: LiveOptions) {
    const remembered = Math.max(REMEMBERED_MIN, options.spansMax / 2);
    this.#checker = checker;
    this.#options = options;
    this.#buffer = new TraceBuffer(remembered);
    this.#refused = new RefusedSpans(remembered);
    this.#doubts = new Doubts(options, options.now());
    this.#total.add(checker.check([]));
  }

  get counts(): SpanCounts {
    return { ...this.#counts, notRetried: this.#refused.outstanding };
  }

  /** The results so far, by contract. Traces that are open or waiting for late spans are not included. */
  results(): readonly SpecResult[] {
    const sum = new ResultSum().add(this.#total.build());
    for (const { results } of this.#buffer.groups.reported) sum.add(results);
    return sum.build();
  }

  /** Takes all spans of a request, or none. */
  accept(spans: readonly Span[]): 'accepted' | 'full' {
    const nowMs = this.#options.now();
    if (!this.#makeRoom(spans.reduce((sum, span) => sum + weightOf(span), 0))) {
      this.#counts.refused += spans.length;
      if (!this.#refused.add(spans)) this.#doubts.noteLoss(nowMs);
      return 'full';
    }
    this.#refused.remove(spans);
    this.#counts.accepted += spans.length;
    for (const span of spans) {
      const arrival = this.#buffer.add(span, nowMs);
      if (arrival !== 'on-time') this.#counts.late++;
      if (arrival === 'dropped') this.#counts.dropped++;
    }
    return 'accepted';
  }

  /** Records invalid spans, or with null an unreadable request. */
  reject(spans: number | null): void {
    if (spans === null) this.#counts.rejectedRequests++;
    else this.#counts.invalid += spans;
    this.#doubts.noteLoss(this.#options.now());
  }

  /** Checks one batch of the traces that are due. Returns false if there were none. */
  step(): boolean {
    const { now, quietMs, lateMs, ageMaxMs, spansMax } = this.#options;
    const { groups, weights } = this.#buffer;
    const nowMs = now();
    const quiet = batchOf(groups.open, nowMs - quietMs);
    this.#checkQuiet(quiet);
    const overdue = batchOf(groups.waiting, nowMs - quietMs - lateMs);
    for (const group of overdue) this.#report(group);
    this.#releaseReported(() => weights.reported > spansMax * REPORTED_SHARE);
    if (quiet.length + overdue.length > 0) return true;
    for (const group of groups.open)
      if (group.lastMs - group.firstMs > ageMaxMs)
        this.#finish([group], this.#checker.check(group.spans, 'the trace was still active after --max-trace-age'));
    return false;
  }

  /** Checks everything that is left. `isCutOff`: spans were still arriving, so recent traces may be incomplete. */
  drain({ isCutOff }: { readonly isCutOff: boolean }): void {
    const { open, waiting } = this.#buffer.groups;
    while (open.size > 0) this.#checkQuiet(batchOf(open, Infinity));
    for (const group of waiting)
      this.#report(group, isCutOff ? 'spans were still arriving when the listener stopped' : undefined);
    this.#releaseReported(() => true);
  }

  /** Most traces conform, so they are first tried together. */
  #checkQuiet(groups: readonly Group[]): void {
    const usual: Group[] = [];
    for (const group of groups) {
      this.#doubts.noteLinks(group, this.#options.now());
      group.missingParents = countMissingParents(group.spans);
      if (group.missingParents > 0 || group.wasReported || this.#awaitsRetry(group)) this.#checkAlone(group);
      else usual.push(group);
    }
    const together = usual.length > 1 ? this.#checker.checkIfConforming(usual.map(({ spans }) => spans)) : null;
    if (together === null) for (const group of usual) this.#checkAlone(group);
    else this.#finish(usual, together);
  }

  #checkAlone(group: Group): void {
    const checked = this.#checker.check(group.spans);
    // A fragment may match no diagram until the rest of its trace arrives.
    const isFragment = group.missingParents > 0 && checked.every(({ partition }) => partition.instances.length === 0);
    if (
      isFragment ||
      this.#awaitsRetry(group) ||
      checked.some(({ partition, spansTraces }) => !spansTraces && partition.instances.some(mayChange))
    ) {
      if (!group.wasChecked) this.#announce('pending', group, checked);
      this.#buffer.move(group, 'waiting');
    } else this.#finish([group], checked);
  }

  #report(group: Group, doubt?: string): void {
    const reason = this.#awaitsRetry(group)
      ? 'spans of this trace were refused while the listener was full'
      : (doubt ?? this.#doubts.about(group));
    group.results = this.#checker.check(group.spans, reason);
    if (!group.wasReported) this.#counts.missingParents += group.missingParents;
    this.#announce(group.wasReported ? 'corrected' : 'reported', group, group.results);
    this.#buffer.move(group, 'reported');
  }

  #finish(groups: readonly Group[], checked: readonly Checked[]): void {
    const [first] = groups;
    if (first === undefined) return;
    if (!first.wasReported) this.#counts.missingParents += first.missingParents;
    this.#announce(first.wasReported ? 'corrected' : 'reported', first, checked);
    this.#release(groups, checked);
  }

  #release(groups: readonly Group[], results: readonly Checked[]): void {
    this.#total.add(results);
    for (const group of groups) {
      this.#counts.checked += group.spans.length;
      this.#buffer.release(group);
    }
  }

  #releaseReported(isNeeded: () => boolean): void {
    for (const group of this.#buffer.groups.reported) {
      if (!isNeeded()) return;
      this.#release([group], group.results);
    }
  }

  #makeRoom(needed: number): boolean {
    const { spansMax } = this.#options;
    const { groups, weights } = this.#buffer;
    const isFull = (): boolean => weights.open + weights.waiting + weights.reported + needed > spansMax;
    if (!isFull()) return true;
    for (const group of groups.waiting) {
      if (weights.waiting <= spansMax * WAITING_SHARE) break;
      this.#report(group, 'the listener was too full to wait for late spans');
    }
    this.#releaseReported(isFull);
    // With no open trace, a retry would find no more room than there is now.
    return !isFull() || weights.open === 0;
  }

  #awaitsRetry({ traceIds }: Group): boolean {
    return traceIds.some((traceId) => this.#refused.hasTrace(traceId));
  }

  #announce(kind: Announcement['kind'], { traceIds: [traceId = ''] }: Group, checked: readonly Checked[]): void {
    this.#options.onChecked({ results: checked, kind, traceId });
  }
}

/** The first groups whose last span arrived by `untilMs`. */
function batchOf(groups: Iterable<Group>, untilMs: number): readonly Group[] {
  const batch: Group[] = [];
  let spans = 0;
  for (const group of groups) {
    if (group.lastMs > untilMs || spans >= BATCH_SPANS) break;
    batch.push(group);
    spans += group.spans.length;
  }
  return batch;
}

/** Whether one more span could change the outcome of an instance that does not conform. */
const mayChange = ({ outcome, violations }: InstanceVerdict): boolean =>
  outcome === 'violates'
    ? violations.some(({ kind }) => kind === 'missing' || kind === 'wrong-participant')
    : outcome !== 'conforms';
