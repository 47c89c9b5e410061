import type { Span } from '../../../sources/span-files/index.ts';
import { linkedTraceIds } from '../conversion/index.ts';
import { RecentSet } from './recent-set.ts';
import { fingerprintOf } from './span-fingerprint.ts';
import { HeldResources, weightOf } from './span-weight.ts';

/**
 * `open`: receiving spans. `waiting`: checked, but something is missing that late spans may supply.
 * `reported`: reported with something missing. `complete`: reported with nothing missing.
 * Groups in the last two stages are kept while there is room, so that a late span can still correct the result.
 */
export type Stage = 'open' | 'waiting' | 'reported' | 'complete';

/** A trace and the traces linked to it. */
export interface Group {
  readonly traceIds: string[];
  readonly spans: Span[];
  stage: Stage;
  /** Its share of the buffer; see `weightOf`. */
  weight: number;
  /** When the first and the latest span arrived. The first is reset when a reported group reopens. */
  firstMs: number;
  lastMs: number;
  /** How many of its spans are already counted as checked. */
  checkedSpans: number;
  /** As of the last check. */
  missingParents: number;
  wasChecked: boolean;
  wasReported: boolean;
}

export interface BufferOptions {
  /** How many released trace IDs are remembered. */
  readonly releasedMax: number;
  /** Called when a span link makes `removed` a part of `kept`. */
  readonly onJoin: (kept: Group, removed: Group) => void;
}

/** Fingerprints are remembered for this many spans per trace ID. */
const SPANS_PER_TRACE = 5;

/** Holds spans by trace until they are released, and remembers recent trace IDs and spans for longer. */
export class TraceBuffer {
  /** The groups of each stage, least recently changed first. */
  readonly groups: Readonly<Record<Stage, Set<Group>>> = {
    open: new Set(),
    waiting: new Set(),
    reported: new Set(),
    complete: new Set(),
  };
  readonly weights: Record<Stage, number> = { open: 0, waiting: 0, reported: 0, complete: 0 };
  readonly #byTraceId = new Map<string, Group>();
  readonly #resources = new HeldResources();
  readonly #released: RecentSet<string>;
  readonly #fingerprints: RecentSet<number>;
  readonly #onJoin: BufferOptions['onJoin'];

  constructor({ releasedMax, onJoin }: BufferOptions) {
    this.#released = new RecentSet(releasedMax);
    this.#fingerprints = new RecentSet(SPANS_PER_TRACE * releasedMax);
    this.#onJoin = onJoin;
  }

  get resourceWeight(): number {
    return this.#resources.weight;
  }

  get weight(): number {
    const { open, waiting, reported, complete } = this.weights;
    return open + waiting + reported + complete + this.#resources.weight;
  }

  /** The weight that these spans would add. */
  weightOf(spans: readonly Span[]): number {
    return spans.reduce((sum, span) => sum + weightOf(span), this.#resources.addedBy(spans));
  }

  /** Whether the span repeats one of a checked trace. Copies within an unchecked trace are merged when it is checked. */
  isDuplicate(span: Span): boolean {
    const wasChecked = this.#byTraceId.get(span.traceId)?.wasChecked ?? this.#released.has(span.traceId);
    return wasChecked && this.#fingerprints.has(fingerprintOf(span));
  }

  /** A late span reopens its trace. If that trace was already released, the span is dropped. */
  add(span: Span, nowMs: number): 'on-time' | 'late' | 'dropped' {
    this.#fingerprints.add(fingerprintOf(span));
    let group = this.#groupOf(span.traceId, nowMs);
    if (group === null) return 'dropped';
    for (const traceId of linkedTraceIds(span)) group = this.#join(group, this.#groupOf(traceId, nowMs) ?? group);
    if (group.stage === 'reported' || group.stage === 'complete') group.firstMs = nowMs;
    if (group.stage !== 'open' || group.lastMs !== nowMs) this.move(group, 'open');
    const weight = weightOf(span);
    group.lastMs = nowMs;
    group.spans.push(span);
    group.weight += weight;
    this.weights.open += weight;
    this.#resources.add(span);
    return group.wasChecked ? 'late' : 'on-time';
  }

  move(group: Group, stage: Stage): void {
    this.#remove(group);
    group.stage = stage;
    group.wasChecked ||= stage !== 'open';
    group.wasReported ||= stage === 'reported' || stage === 'complete';
    this.groups[stage].add(group);
    this.weights[stage] += group.weight;
  }

  release(group: Group): void {
    this.#remove(group);
    for (const span of group.spans) this.#resources.remove(span);
    for (const traceId of group.traceIds) {
      this.#byTraceId.delete(traceId);
      this.#released.add(traceId);
    }
  }

  #groupOf(traceId: string, nowMs: number): Group | null {
    const known = this.#byTraceId.get(traceId);
    if (known !== undefined) return known;
    if (this.#released.has(traceId)) return null;
    const group: Group = {
      traceIds: [traceId],
      spans: [],
      stage: 'open',
      weight: 0,
      firstMs: nowMs,
      lastMs: nowMs,
      checkedSpans: 0,
      missingParents: 0,
      wasChecked: false,
      wasReported: false,
    };
    this.#byTraceId.set(traceId, group);
    this.groups.open.add(group);
    return group;
  }

  #join(one: Group, other: Group): Group {
    if (one === other) return one;
    const [larger, smaller] = one.weight >= other.weight ? [one, other] : [other, one];
    this.#remove(smaller);
    this.#onJoin(larger, smaller);
    for (const span of smaller.spans) larger.spans.push(span);
    for (const traceId of smaller.traceIds) {
      larger.traceIds.push(traceId);
      this.#byTraceId.set(traceId, larger);
    }
    larger.weight += smaller.weight;
    larger.checkedSpans += smaller.checkedSpans;
    larger.firstMs = Math.min(larger.firstMs, smaller.firstMs);
    larger.wasChecked ||= smaller.wasChecked;
    larger.wasReported ||= smaller.wasReported;
    this.weights[larger.stage] += smaller.weight;
    return larger;
  }

  #remove(group: Group): void {
    this.groups[group.stage].delete(group);
    this.weights[group.stage] -= group.weight;
  }
}
