/** The parts of a result that describe an entire index rather than one partition. */
import type { Contract } from '../core/contract/index.ts';
import { NO_EVENT, SHAPE, type TraceIndex } from './indexing/index.ts';
import { type SourcedEvent, type TraceEvent } from '../core/trace/index.ts';
import type { Partitions } from './partition/partitions.ts';
import type { TraceContext } from './partition/trace-context.ts';
import { danglingIdWarnings } from '../core/checker/summary/dangling-ids.ts';
import { withExpressionErrors } from '../core/checker/summary/expression-errors.ts';
import type { Findings } from '../core/checker/summary/findings.ts';
import { isUndrawnWrite, undrawnWriteKey, undrawnWriteOf } from '../core/checker/summary/undrawn-writes.ts';
import type { ResultBuilder } from '../core/checker/results/result-builder.ts';
import { plainEvent } from '../core/checker/results/tabulate.ts';
import { unchosenAnswers } from '../core/checker/summary/unchosen-answers.ts';
import { unknownMemberTest } from '../core/checker/summary/unknown-members.ts';
import { mistypedRuleTest } from '../core/checker/summary/mistyped-rules.ts';

/**
 * How many of the most frequent kinds of unmatched event are kept. The same number of rarer kinds are kept too, if
 * their label is unlike those kept so far.
 */
const UNMATCHED_MAX = 1_000;
const DANGLING_MAX = 10_000;

/** Adds the tables for an entire index. `isUnmatched` marks the events of its partitions that matched no arrow. */
export function addTraceTables(
  builder: ResultBuilder,
  contract: Contract,
  { partitions, context }: { readonly partitions: Partitions; readonly context: TraceContext },
  isUnmatched: Uint8Array,
): void {
  builder.addTotal('events', partitions.index.size);
  for (const [message, { count }] of context.preconditions)
    builder.count('preconditions', String(message), message, count);
  const { reason, counted = [] } = withExpressionErrors<Pick<Findings, 'reason' | 'counted'>>(
    { reason: null },
    partitions.classes.expressionErrors,
  );
  if (reason !== null) builder.addReason(reason);
  for (const warning of [...counted, ...unchosenAnswers(contract, (messages) => eventsAs(messages, partitions))])
    builder.count('warnings', warning.key, warning);
  addSuspects(builder, partitions, contract);
  addExamples(builder, partitions);
  addUnmatched(builder, partitions, contract, isUnmatched);
  // There is one row for `replyTo` and one for `parent`. Merging keeps the first text of a row, so only the first
  // batch's IDs are named.
  for (const { field, text } of danglingIdWarnings(danglingEvents(partitions), []))
    builder.count('dangling', String(field === 'replyTo'), text);
}

function* eventsAs(messages: readonly number[], { index, classes }: Partitions): Generator<TraceEvent> {
  const isWanted = classes.all.map(({ candidates }) =>
    candidates.some(({ message }) => messages.includes(message.index)),
  );
  for (let event = 0; event < index.size; event++)
    if (isWanted[classes.of(event).number] === true) yield index.contentAt(event);
}

function addExamples(builder: ResultBuilder, { index, classes, hasSeveralClocks }: Partitions): void {
  const added = new Set<string>();
  const add = (sourced: SourcedEvent, kind: string): void => {
    const {
      event: { seq, from, to, attributes = {} },
      line,
    } = sourced;
    if (added.size < added.add(`${line} ${seq}`).size)
      builder.count('examples', [kind, from, to, ...Object.keys(attributes)].join(), plainEvent(sourced));
  };
  const samples = new Map(index.samples.map((sample) => [`${sample.line} ${sample.event.seq}`, sample]));
  const addAt = (event: number, kind: string): void => {
    add(samples.get(`${index.line.get(event)} ${index.seq.get(event)}`) ?? index.eventAt(event), kind);
  };
  if (hasSeveralClocks && index.originals === undefined)
    // Keeps two events of each clock domain, because `isolatedClockWarnings` treats a domain that occurs only once as a
    // typo.
    for (const column of [index.domain, index.receivedDomain]) {
      const counts = new Uint32Array(index.texts.size);
      for (let event = 0; event < index.size; event++)
        if ((counts[column.get(event)] = (counts[column.get(event)] ?? 0) + 1) <= 2) addAt(event, String(event));
    }
  for (const { firstEvent, key } of classes.all) addAt(firstEvent, key);
  for (const sample of index.samples) add(sample, '');
}

/** The events that match nothing share a class, so its one example would hide a node that joins late, or a typo in a rule. */
function addSuspects(builder: ResultBuilder, { index, classes }: Partitions, contract: Contract): void {
  if ((contract.fanOuts ?? contract.forbidden) === undefined) return;
  const suspicionOf = suspicionIn(contract);
  const isTested = new Uint8Array(index.shapes.size);
  for (let at = 0; at < index.size; at++) {
    const shape = index.shape.get(at);
    if (isTested[shape] === 1 || classes.of(at).isMatchable) continue;
    isTested[shape] = 1;
    const sourced = index.eventAt(at);
    const suspicion = suspicionOf(sourced.event);
    if (suspicion !== undefined) builder.count('examples', suspicion, plainEvent(sourced));
  }
}

/** Gives a key to each event that matches nothing, and that a note may name. */
export function suspicionIn(contract: Contract): (event: TraceEvent) => string | undefined {
  const [isUnknownMember, resemblesForbidden] = [unknownMemberTest(contract), mistypedRuleTest(contract)];
  return (event) => {
    if (resemblesForbidden(event)) return ['forbid', event.label].join();
    return isUnknownMember(event) ? ['member', event.from, event.to].join() : undefined;
  };
}

/** The occurrences of each kind of write, separately for the traces with a run and for the others. */
function writesAmong(
  shapes: ReadonlySet<number>,
  { index, classes, isMember }: Partitions,
  isUnmatched: Uint8Array,
): Iterable<{ readonly event: number; readonly isOfRun: boolean; readonly count: number }> {
  if (shapes.size === 0) return [];
  const isMatched = (event: number): boolean =>
    isMember[event] === 1 && isUnmatched[event] === 0 && classes.of(event).isMatchable;
  const hasRun = new Uint8Array(index.values.size + 1);
  for (let event = 0; event < index.size; event++) if (isMatched(event)) hasRun[index.traceId.get(event)] = 1;
  const rows = new Map<number, { readonly event: number; readonly isOfRun: boolean; count: number }>();
  for (let event = 0; event < index.size; event++) {
    if (!shapes.has(index.shape.get(event)) || isMatched(event)) continue;
    const isOfRun = hasRun[index.traceId.get(event)] === 1;
    rows.getOrInsertComputed(2 * index.shape.get(event) + Number(isOfRun), () => ({ event, isOfRun, count: 0 }))
      .count++;
  }
  return rows.values();
}

function addUnmatched(
  builder: ResultBuilder,
  partitions: Partitions,
  contract: Contract,
  isUnmatched: Uint8Array,
): void {
  const { index, classes, isMember } = partitions;
  const counts = new Int32Array(index.shapes.size);
  const firsts: number[] = [];
  const isCounted = ({ isBetweenParticipants, isPrecondition }: (typeof classes.all)[number]): boolean =>
    isBetweenParticipants && !isPrecondition;
  if (!classes.all.some(isCounted)) return;
  for (let event = 0; event < index.size; event++) {
    if (isMember[event] === 1 ? isUnmatched[event] === 0 : !isCounted(classes.of(event))) continue;
    const shape = index.shape.get(event);
    if ((counts[shape] = (counts[shape] ?? 0) + 1) === 1) firsts.push(event);
  }
  const writes = firsts
    .filter((event) => isUndrawnWrite(index.contentAt(event)))
    .map((event) => index.shape.get(event));
  for (const { event, isOfRun, count } of writesAmong(new Set(writes), partitions, isUnmatched)) {
    const write = {
      ...undrawnWriteOf(contract, index.eventAt(event)),
      ...(!isOfRun && { isOfOtherTrace: true as const }),
    };
    builder.count('undrawnWrites', undrawnWriteKey(write), write, count);
  }
  const labelOf = (event: number): number => index.shapes.at(index.shape.get(event), SHAPE.label);
  const rows = new Map<number, { readonly event: number; count: number }>();
  for (const event of firsts) {
    const key = labelOf(event) * classes.all.length + classes.of(event).number;
    const row = rows.get(key) ?? { event, count: 0 };
    row.count += counts[index.shape.get(event)] ?? 0;
    rows.set(key, row);
  }
  const frequent = new Set([...rows.values()].sort((a, b) => b.count - a.count).slice(0, UNMATCHED_MAX));
  const patterns = new Set<string>();
  for (const row of rows.values()) {
    const pattern = index.texts.decode(labelOf(row.event)).replace(/[\da-f-]{16,}|\d+/gi, '0');
    const isNew = patterns.size < UNMATCHED_MAX && patterns.size < patterns.add(pattern).size;
    if (!isNew && !frequent.has(row)) continue;
    const sourced = plainEvent(index.eventAt(row.event));
    const { from, to, kind, label } = sourced.event;
    builder.count('unmatched', JSON.stringify([from, to, kind, label, classes.of(row.event).key]), sourced, row.count);
  }
}

const isMissing = (index: TraceIndex, id: number): boolean => id !== 0 && index.eventOf(id) === NO_EVENT;

/** The diagrams that are checked on one index share this list. */
const danglingByIndex = new WeakMap<TraceIndex, readonly number[]>();

function eventsWithMissingLinks(index: TraceIndex): readonly number[] {
  const found: number[] = [];
  for (let at = 0; at < index.size; at++)
    if (isMissing(index, index.parent.get(at)) || isMissing(index, index.replyTo.get(at))) found.push(at);
  return found;
}

function danglingEvents({ index, classes }: Partitions): readonly SourcedEvent[] {
  const found: SourcedEvent[] = [];
  for (const at of danglingByIndex.getOrInsertComputed(index, () => eventsWithMissingLinks(index))) {
    if (found.length === DANGLING_MAX) break;
    if (!classes.of(at).isBetweenParticipants && !classes.of(at).isMatchable) continue;
    const sourced = index.eventAt(at);
    const event = { ...sourced.event };
    for (const link of ['parent', 'replyTo'] as const) if (!isMissing(index, index[link].get(at))) delete event[link];
    found.push({ ...sourced, event });
  }
  return found;
}
