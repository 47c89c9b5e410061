import { EMPTY_RUN, type Finding, type InstanceVerdict, type Violation, type Outcome } from '../../verdict/index.ts';
import { UNMATCHED_ROWS } from '../summary/unmatched.ts';
import { LatencyHistogram } from './latency-histogram.ts';
import type { Items, PartitionResult, Row, Total } from './partition-result.ts';
import { repeatsKey } from '../summary/repeated-ids.ts';

/** Instances listed for each outcome. Further ones are checked and counted. */
const LISTED_MAX = { conforming: 1_000, other: 10_000 };
/** Rows in the tables of example events, whose keys come from the trace. */
const EXAMPLES_MAX = 10_000;
const EXAMPLE_TABLES: readonly (keyof Items)[] = ['examples', 'unmatched', 'undrawnWrites'];
/** Conforming instances that keep their timeline. */
export const TIMELINES_MAX = 100;

/** Combines the results of two disjoint parts of a trace. Counts do not depend on the order or grouping of merges. */
export function mergeResults(
  first: PartitionResult,
  second: PartitionResult,
  { listAll = false } = {},
): PartitionResult {
  const builder = new ResultBuilder(listAll);
  builder.add(first);
  builder.add(second);
  return builder.build();
}

/** Accumulates a `PartitionResult`. */
export class ResultBuilder {
  readonly #listsAll: boolean;
  readonly #instances: InstanceVerdict[] = [];
  /** Violations of `closed` and of the topology, which are each reported as one instance. */
  readonly #strayTraffic = new Map<string, InstanceVerdict>();
  readonly #listed = new Map<Outcome, number>();
  readonly #tables = new Map<keyof Items, Map<string, { key: string; count: number; first: unknown }>>();
  readonly #latencies = new Map<number, LatencyHistogram>();
  readonly #marks: NonNullable<PartitionResult['marks']>[number][] = [];
  #hasRepeatedId = false;

  constructor(listsAll = false) {
    this.#listsAll = listsAll;
  }

  listedCount(outcome: Outcome): number {
    return this.#listed.get(outcome) ?? 0;
  }

  hasRoomFor(outcome: Outcome): boolean {
    return this.#listsAll || this.listedCount(outcome) < LISTED_MAX[outcome === 'conforms' ? 'conforming' : 'other'];
  }

  add({ instances, tables, latencies, marks = [] }: PartitionResult): void {
    // One list says that the rules were checked. A listener would add an empty one for each batch.
    this.#marks.push(...marks.filter(({ length }) => length > 0 || this.#marks.length === 0));
    for (const instance of instances) this.addInstance(instance);
    this.addTables(tables, 1);
    for (const { arrow, counts, maxMs } of latencies)
      for (const [value, count] of counts) this.latenciesOf(arrow).add(value, count, maxMs);
  }

  addTables(tables: PartitionResult['tables'], times: number): void {
    for (const [table, rows] of Object.entries(tables) as [keyof Items, readonly Row<Items[keyof Items]>[]][])
      for (const { key, first, count } of rows) this.count(table, key, first, count * times);
  }

  count<Table extends keyof Items>(table: Table, key: string, first: Items[Table], count = 1): void {
    let rows = this.#tables.get(table);
    if (rows === undefined) this.#tables.set(table, (rows = new Map<string, Row<unknown>>()));
    const row = rows.get(key);
    if (row !== undefined) row.count += count;
    else if (rows.size < EXAMPLES_MAX || !EXAMPLE_TABLES.includes(table)) rows.set(key, { key, count, first });
  }

  addTotal(total: Total, count: number): void {
    if (count > 0) this.count('totals', total, total, count);
  }

  addReason(finding: Finding): void {
    this.count('reasons', finding.text, finding.text);
    this.count('findings', finding.text, finding);
  }

  addInstance(instance: InstanceVerdict): void {
    const { outcome, violations } = instance;
    const kind = violations[0]?.kind;
    if (kind === 'not-drawn' || kind === 'no-such-connection') {
      const known = this.#strayTraffic.get(kind);
      const all = [...(known?.violations ?? []), ...violations].slice(0, UNMATCHED_ROWS);
      this.#strayTraffic.set(kind, { ...(known ?? instance), violations: all });
    } else if (this.#isFirstRepeatedId(instance) || this.hasRoomFor(outcome)) {
      const keepsTimeline = outcome !== 'conforms' || this.listedCount(outcome) < TIMELINES_MAX;
      this.#instances.push(keepsTimeline ? instance : withoutTimeline(instance));
      this.#listed.set(outcome, this.listedCount(outcome) + 1);
    } else this.addUnlisted(instance, 1);
  }

  #isFirstRepeatedId(instance: InstanceVerdict): boolean {
    if (this.#hasRepeatedId) return false;
    return (this.#hasRepeatedId = repeatsKey(instance));
  }

  addUnlisted(
    { outcome, finding, reason, events, taken, sharedChoices, violations: all }: InstanceVerdict,
    count: number,
  ): void {
    const violations = all.map(({ kind, arrow, mustFollow }): Violation => ({
      kind,
      arrow,
      mustFollow,
      event: null,
      expected: [],
      text: '',
    }));
    const profile = {
      outcome,
      events,
      taken,
      ...(sharedChoices && { sharedChoices }),
      violations,
      ...(outcome === 'conforms' && reason !== undefined && { reason }),
    };
    const example = { ...EMPTY_RUN, ...profile, ...(finding?.kind === 'excused' && { finding }) };
    this.count('unlisted', JSON.stringify(profile), example, count);
  }

  latenciesOf(arrow: number): LatencyHistogram {
    let histogram = this.#latencies.get(arrow);
    if (histogram === undefined) this.#latencies.set(arrow, (histogram = new LatencyHistogram()));
    return histogram;
  }

  build(): PartitionResult {
    return {
      instances: [...this.#instances, ...this.#strayTraffic.values()],
      tables: Object.fromEntries([...this.#tables].map(([table, rows]) => [table, [...rows.values()]])),
      latencies: [...this.#latencies].map(([arrow, { counts, maxMs }]) => ({ arrow, counts, maxMs })),
      ...(this.#marks.length > 0 && { marks: this.#marks }),
    };
  }
}

export function withoutTimeline(instance: InstanceVerdict): InstanceVerdict {
  const { timeline, ...rest } = instance;
  return timeline === undefined ? instance : rest;
}
