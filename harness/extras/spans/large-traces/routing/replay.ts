/** Applies the result of one trace to another trace that is known to give the same result. */
import type { Contract } from '../../../../core/contract/index.ts';
import type { SourcedEvent } from '../../../../core/trace/index.ts';
import type { InstanceVerdict, QuotedEvent, UndrawnWrite } from '../../../../core/verdict/index.ts';
import type { Prepared } from '../../adaptation/index.ts';
import type { PartitionResult, Row } from '../../../../core/checker/results/partition-result.ts';
import type { Shape, ShapedTrace } from './trace-shapes.ts';
import { TRACE_KEY } from '../../../../core/checker/slicing/slices.ts';
import { isUndrawnWrite, undrawnWriteKey, undrawnWriteOf } from '../../../../core/checker/summary/undrawn-writes.ts';
import { isQuoted, quote } from '../../../../core/checker/violations/excerpt.ts';
import { quotesOf, withQuotes } from '../../../../core/checker/results/quotes.ts';

/** The result of checking one trace alone. */
export interface TraceResult extends PartitionResult {
  /** By position among the prepared events: the arrows whose latency an event measured. */
  readonly timed: ReadonlyMap<number, readonly number[]>;
}

/** The result of one trace, split into what is equal for all traces like it and what refers to its own events. */
export interface KnownResult extends Pick<TraceResult, 'timed'> {
  readonly traceId: string;
  readonly eventCount: number;
  /** Without unmatched events and undrawn writes. */
  readonly tables: PartitionResult['tables'];
  readonly unmatched: readonly UnmatchedRow[];
  /** Those of the unmatched rows that are undrawn writes. */
  readonly writes: readonly UnmatchedRow[];
  readonly instance: InstanceVerdict | undefined;
  /** The position of each quoted event among the prepared ones. */
  readonly quotes: ReadonlyMap<QuotedEvent, number>;
  /**
   * The result of `codeSitesIn` for a failing instance. Another trace can reuse the instance only if it gives the same
   * text.
   */
  readonly codeSites: string | undefined;
}

interface UnmatchedRow {
  readonly row: Row<SourcedEvent>;
  /** The position of the recorded event in the depth-first order of its trace (see `TreeOrder`). */
  readonly rank: number;
  /** The parts of the row's key before and after the label. Each repeat puts its own label between them. */
  readonly key: readonly [string, string];
  /** The key under which `Shape.rows` caches this row, so that several contracts can share it. */
  readonly name: string;
}

/** A trace whose result is known. `prepared` has its events if it has an instance. */
export interface Repeat {
  readonly known: KnownResult;
  readonly trace: ShapedTrace;
  readonly prepared: Prepared['events'];
}

/** Returns null if the result says something about its trace that cannot be carried over to another. */
export function knownResultOf(
  contract: Contract,
  { instances, tables, timed }: TraceResult,
  trace: ShapedTrace,
  prepared: Prepared['events'],
): KnownResult | null {
  const { unmatched = [], undrawnWrites = [], ...shared } = tables;
  const [[instance, another], { shape, traceId }] = [instances, trace];
  if (shape === undefined || traceId === undefined || another !== undefined) return null;
  if ((shared.reasons ?? shared.dangling ?? shared.unlisted ?? shared.preconditions) !== undefined) return null;
  if (instance !== undefined && !isTransferable(contract, instance, trace, prepared)) return null;
  const rows = unmatched.flatMap((row) => unmatchedRowOf(row, trace, shape, prepared) ?? []);
  const known = {
    traceId,
    eventCount: prepared.length,
    tables: shared,
    unmatched: rows,
    writes: rows.filter(({ row }) => isUndrawnWrite(row.first.event)),
    instance,
    timed,
    quotes: new Map(
      instances.flatMap(quotesOf).map((quoted) => [quoted, prepared.findIndex((one) => isQuoted(one, quoted))]),
    ),
    codeSites: instance?.outcome === 'violates' ? codeSitesIn(prepared) : undefined,
  };
  // As a safety check, the known result is applied to the trace that it came from. It must reproduce that trace's
  // result.
  const repeat = { known, trace, prepared };
  const writes = (all: readonly Row<UndrawnWrite>[]): string[] =>
    all.flatMap(({ key, count }) => new Array<string>(count).fill(key)).sort();
  const isExact =
    isSameJson(
      unmatchedOf(repeat).map(({ key }) => key),
      unmatched.map(({ key }) => key),
    ) &&
    isSameJson(writes(undrawnWritesOf(contract, repeat)), writes(undrawnWrites)) &&
    isSameJson(instanceOf(repeat), instance);
  return isExact ? known : null;
}

const isSameJson = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

function unmatchedRowOf(
  row: Row<SourcedEvent>,
  { events }: ShapedTrace,
  { ranks }: Shape,
  prepared: Prepared['events'],
): UnmatchedRow | undefined {
  const { from, to, kind, label } = row.first.event;
  const original = prepared.find(({ event }) => event === row.first.event)?.original;
  const rank = original && ranks[events.indexOf(original)];
  if (rank === undefined) return undefined;
  const before = `${JSON.stringify([from, to, kind]).slice(0, -1)},`;
  const after = row.key.slice(before.length + JSON.stringify(label).length);
  return { row, rank, key: [before, after], name: `${rank} ${row.count} ${before}${after}` };
}

/**
 * Whether the instance can be reused for other traces: its key is just the trace ID, and its texts mention nothing that
 * differs between traces of one shape.
 */
function isTransferable(
  { drawn }: Contract,
  instance: InstanceVerdict,
  { traceId = '', shape }: ShapedTrace,
  events: readonly SourcedEvent[],
): boolean {
  const { key, outcome, violations, reason = '' } = instance;
  if (!isSameJson(key, { [TRACE_KEY]: traceId })) return false;
  if (outcome !== 'conforms' && outcome !== 'violates') return false;
  if (violations.some(({ kind }) => kind === 'wrong-value' || kind === 'too-late')) return false;
  const text = drawn.reduceRight(
    (rest, { file, line }) => rest.replaceAll(`(${file}:${line})`, ''),
    [reason, ...violations.map((violation) => violation.text)].join('\n'),
  );
  const words = new Set(text.toLowerCase().split(/[^a-z\d]+/u));
  return (
    !/\blines? \d/u.test(text) &&
    !text.includes(traceId) &&
    !events.some(({ source }) => text.includes(`${source}:`)) &&
    !/\b(?:clock|domain)/u.test(text) &&
    shape?.values.some((value) => words.has(value.toLowerCase())) === false
  );
}

/**
 * The code locations and exceptions of the events, as a text to compare. Equal texts give a failing instance the same
 * code sites.
 */
export const codeSitesIn = (events: readonly SourcedEvent[]): string =>
  JSON.stringify(events.map(({ event: { span } }) => [span?.code, span?.failures]));

/** The instance of a repeat, with its own trace ID and events. */
export function instanceOf({ known: { instance, quotes }, trace, prepared }: Repeat): InstanceVerdict | undefined {
  if (instance === undefined) return undefined;
  const key = { [TRACE_KEY]: trace.traceId ?? '' };
  if (quotes.size === 0) return { ...instance, key };
  const own: QuotedEvent[] = [];
  return withQuotes({ ...instance, key }, (quoted) => {
    const at = quotes.get(quoted) ?? -1;
    const sourced = prepared[at];
    return sourced === undefined ? null : (own[at] ??= quote(sourced));
  });
}

/** The unmatched events of a repeat, with their own labels. */
export const unmatchedOf = ({ known, trace }: Repeat): Row<SourcedEvent>[] =>
  known.unmatched.map((row) => ownRowOf(row, trace));

/** The undrawn writes among the unmatched events of a repeat. */
export const undrawnWritesOf = (contract: Contract, { known, trace }: Repeat): Row<UndrawnWrite>[] =>
  known.writes.map((row) => {
    const first = {
      ...undrawnWriteOf(contract, ownRowOf(row, trace).first),
      ...(known.instance === undefined && { isOfOtherTrace: true as const }),
    };
    return { key: undrawnWriteKey(first), count: row.row.count, first };
  });

/**
 * The row for an unmatched event, rebuilt with this trace's own event. It is cached on the trace, because most diagrams
 * of a service list the same unmatched requests.
 */
function ownRowOf(unmatched: UnmatchedRow, { events, shape }: ShapedTrace): Row<SourcedEvent> {
  const { row, rank, key, name } = unmatched;
  const { from, to, kind, label } = row.first.event;
  const own = events[shape?.positions[rank] ?? -1];
  // A reply's row is reused unchanged: its label is part of the shape, and so is equal in all these traces, even if
  // `fitEvents` took it from another event.
  if (shape === undefined || own === undefined || kind === 'reply') return row;
  let ownRow = (shape.rows ??= new Map<string, Row<SourcedEvent>>()).get(name);
  if (ownRow !== undefined) return ownRow;
  const { event, source, line } = own;
  const isRenamed = event.from !== from || event.to !== to || event.kind !== kind;
  ownRow = {
    key: event.label === label ? row.key : key.join(JSON.stringify(event.label)),
    count: row.count,
    first: isRenamed ? { event: { ...event, from, to, kind }, source, line } : own,
  };
  shape.rows.set(name, ownRow);
  return ownRow;
}
