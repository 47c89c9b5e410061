import { linkedTraceIds, type Span } from '../spans/index.ts';
import type { Checked } from './group-checker.ts';

/**
 * `open`: receiving spans. `waiting`: checked, but something is missing that late spans may supply.
 * `reported`: reported with something missing, and kept while there is room, so that a very late span can still correct the result.
 */
export type Stage = 'open' | 'waiting' | 'reported';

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
  /** Set when the group is reported. */
  results: readonly Checked[];
  /** As of the last check. */
  missingParents: number;
  wasChecked: boolean;
  wasReported: boolean;
}

const CHARS_PER_WEIGHT = 2048;

/** A span counts once, and once more for every 2,048 characters of content, so that large spans cannot exhaust memory. */
export function weightOf({ name, attributes, links }: Span): number {
  let chars = name.length + 100 * links.length;
  for (const key in attributes) {
    const value = attributes[key];
    chars += key.length + (typeof value === 'string' ? value.length : 8);
  }
  return 1 + Math.floor(chars / CHARS_PER_WEIGHT);
}

/** Holds spans by trace until they are released, and remembers recently released trace IDs. */
export class TraceBuffer {
  /** The groups of each stage, least recently changed first. */
  readonly groups: Readonly<Record<Stage, Set<Group>>> = { open: new Set(), waiting: new Set(), reported: new Set() };
  readonly weights: Record<Stage, number> = { open: 0, waiting: 0, reported: 0 };
  readonly #byTraceId = new Map<string, Group>();
  readonly #releasedMax: number;
  #released = new Set<string>();
  #releasedEarlier = new Set<string>();

  constructor(releasedMax: number) {
    this.#releasedMax = releasedMax;
  }

  /** A late span reopens its trace. If that trace was already released, the span is dropped. */
  add(span: Span, nowMs: number): 'on-time' | 'late' | 'dropped' {
    let group = this.#groupOf(span.traceId, nowMs);
    if (group === null) return 'dropped';
    for (const traceId of linkedTraceIds(span)) group = this.#join(group, this.#groupOf(traceId, nowMs) ?? group);
    if (group.stage === 'reported') group.firstMs = nowMs;
    if (group.stage !== 'open' || group.lastMs !== nowMs) this.move(group, 'open');
    const weight = weightOf(span);
    group.lastMs = nowMs;
    group.spans.push(span);
    group.weight += weight;
    this.weights.open += weight;
    return group.wasChecked ? 'late' : 'on-time';
  }

  move(group: Group, stage: Stage): void {
    this.#remove(group);
    group.stage = stage;
    group.wasChecked ||= stage !== 'open';
    group.wasReported ||= stage === 'reported';
    this.groups[stage].add(group);
    this.weights[stage] += group.weight;
  }

  release(group: Group): void {
    this.#remove(group);
    for (const traceId of group.traceIds) {
      this.#byTraceId.delete(traceId);
      this.#released.add(traceId);
    }
    if (this.#released.size >= this.#releasedMax) [this.#releasedEarlier, this.#released] = [this.#released, new Set()];
  }

  #groupOf(traceId: string, nowMs: number): Group | null {
    const known = this.#byTraceId.get(traceId);
    if (known !== undefined) return known;
    if (this.#released.has(traceId) || this.#releasedEarlier.has(traceId)) return null;
    const group: Group = {
      traceIds: [traceId],
      spans: [],
      stage: 'open',
      weight: 0,
      firstMs: nowMs,
      lastMs: nowMs,
      results: [],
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
    for (const span of smaller.spans) larger.spans.push(span);
    for (const traceId of smaller.traceIds) {
      larger.traceIds.push(traceId);
      this.#byTraceId.set(traceId, larger);
    }
    larger.weight += smaller.weight;
    larger.firstMs = Math.min(larger.firstMs, smaller.firstMs);
    larger.wasReported ||= smaller.wasReported;
    this.weights[larger.stage] += smaller.weight;
    return larger;
  }

  #remove(group: Group): void {
    this.groups[group.stage].delete(group);
    this.weights[group.stage] -= group.weight;
  }
}
