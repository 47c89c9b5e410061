/** Combines the result of a batch's checked traces with the reused results of its other traces (see `Repeat`). */
import type { Contract } from '../../../../core/contract/index.ts';
import type { SourcedEvent } from '../../../../core/trace/index.ts';
import type { PartitionResult } from '../../../../core/checker/results/partition-result.ts';
import type { ResultBuilder } from '../../../../core/checker/results/result-builder.ts';
import type { ShapedTrace } from './trace-shapes.ts';
import { TRACE_KEY } from '../../../../core/checker/slicing/slices.ts';
import type { Findings } from '../../../../core/checker/summary/findings.ts';
import { instanceOf, undrawnWritesOf, unmatchedOf, type KnownResult, type Repeat } from './replay.ts';

/** The traces of a batch, and those among them that were not checked again. */
export interface RoutedTraces {
  readonly traces: readonly ShapedTrace[];
  readonly repeats: readonly Repeat[];
}

/**
 * Adds the results of the checked traces and of the repeats to the builder. Instances and rows keep the order of their
 * traces, as if all traces had been checked.
 */
export function addWithRepeats(
  builder: ResultBuilder,
  contract: Contract,
  checked: PartitionResult,
  routed: RoutedTraces,
): void {
  const { unmatched = [], undrawnWrites = [], ...tables } = checked.tables;
  builder.add({ ...checked, instances: [], tables });
  const counts = new Map<KnownResult, { readonly first: Repeat; count: number }>();
  for (const repeat of routed.repeats) {
    const known = counts.get(repeat.known);
    if (known === undefined) counts.set(repeat.known, { first: repeat, count: 1 });
    else known.count++;
    if (repeat.known.timed.size > 0) addLatencies(builder, repeat);
  }
  const isListed = ({ instance }: KnownResult): boolean =>
    instance !== undefined && builder.hasRoomFor(instance.outcome);
  for (const [known, { first, count }] of counts) {
    builder.addTables(tablesOf(first), count);
    if (known.instance !== undefined && !isListed(known)) builder.addUnlisted(known.instance, count);
  }
  // For most diagrams, no repeat has an instance or an undrawn write, and the pass over the repeats can be skipped.
  const having = (has: (known: KnownResult) => boolean): RoutedTraces =>
    [...counts.keys()].some(has) ? routed : { traces: [], repeats: [] };
  const instances = inTraceOrder(
    having(isListed),
    checked.instances,
    ({ key }) => key[TRACE_KEY],
    (repeat) => (isListed(repeat.known) ? [instanceOf(repeat) ?? []].flat() : []),
  );
  for (const instance of instances) builder.addInstance(instance);
  builder.addTables(
    {
      unmatched: inTraceOrder(
        having((known) => known.unmatched.length > 0),
        unmatched,
        ({ first }) => first.event.traceId,
        unmatchedOf,
      ),
      undrawnWrites: inTraceOrder(
        having(({ writes }) => writes.length > 0),
        undrawnWrites,
        ({ first }) => first.first.traceId,
        (repeat) => undrawnWritesOf(contract, repeat),
      ),
    },
    1,
  );
}

function addLatencies(builder: ResultBuilder, { known, prepared }: Repeat): void {
  for (const [at, arrows] of known.timed) {
    const { time = 0, receivedTime = 0 } = prepared[at]?.event ?? {};
    for (const arrow of arrows) builder.latenciesOf(arrow).add(receivedTime - time);
  }
}

/** Like `addWithRepeats`, for the findings of an in-memory check. The repeats have no instances here. */
export function findingsWithRepeats(findings: Findings, routed: RoutedTraces): Findings {
  const counted = new Map(findings.counted?.map((warning) => [warning.key, warning]));
  for (const repeat of routed.repeats)
    for (const { key, first, count } of tablesOf(repeat).warnings ?? []) {
      const known = counted.get(key) ?? { ...first, count: 0 };
      counted.set(key, { ...known, count: known.count + count });
    }
  const unmatched = new Set<SourcedEvent>();
  const eventsOf = (repeat: Repeat): SourcedEvent[] =>
    unmatchedOf(repeat).flatMap(({ first, count }) => {
      unmatched.add(first);
      return new Array<SourcedEvent>(count).fill(first);
    });
  return {
    ...findings,
    counted: [...counted.values()],
    unmatched: inTraceOrder(routed, findings.unmatched, ({ event }) => event.traceId, eventsOf),
    repeats: { events: routed.repeats.reduce((sum, { known }) => sum + known.eventCount, 0), unmatched },
  };
}

/**
 * The tables of a repeat. A warning names the trace in which it first occurred, so the known trace's ID is replaced by
 * the repeat's.
 */
function tablesOf({ known: { tables, traceId }, trace }: Repeat): PartitionResult['tables'] {
  const warnings = tables.warnings?.map((row) => {
    const first = row.first.first?.replace(traceId, () => trace.traceId ?? '');
    return first === undefined ? row : { ...row, first: { ...row.first, first } };
  });
  return warnings === undefined ? tables : { ...tables, warnings };
}

/** Inserts the items of the repeats among those of the checked traces. Items of a run of several traces come first. */
function inTraceOrder<Item>(
  { traces, repeats }: RoutedTraces,
  checked: readonly Item[],
  traceIdOf: (item: Item) => string | undefined,
  itemsOf: (repeat: Repeat) => readonly Item[],
): Item[] {
  const positions = new Map(checked.length === 0 ? [] : traces.map(({ traceId }, at) => [traceId, at]));
  // The second and later instances of one trace have IDs such as `abc#2`, so the suffix is removed to find the trace.
  const positionOf = (id: string | undefined): number =>
    positions.get(id) ?? positions.get(id?.replace(/#\d+$/u, '')) ?? -1;
  const merged: Item[] = [];
  let next = 0;
  for (const repeat of repeats) {
    for (; next < checked.length; next++) {
      const item = checked[next];
      if (item === undefined || positionOf(traceIdOf(item)) > positionOf(repeat.trace.traceId)) break;
      merged.push(item);
    }
    for (const item of itemsOf(repeat)) merged.push(item);
  }
  return merged.concat(checked.slice(next));
}
