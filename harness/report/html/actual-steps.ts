import {
  isOnRouteOf,
  type Excerpt,
  type InstanceVerdict,
  type OtherLine,
  type QuotedEvent,
} from '../../core/verdict/index.ts';
import { movesOf, type Move } from '../wording/alignment-words.ts';
import { ownRows } from '../failures/example-rows.ts';
import { faultWord, isOtherLine, lineRemark, wholeRun } from '../failures/whole-run.ts';
import { shortened } from '../disclosure/long-text.ts';
import type { Mark } from '../sequence/sequence-svg.ts';
import { loggedLine, RECORDED_TEXT, recordedLabel, violationWords } from '../wording/summary.ts';
import type { SlowLink } from '../types.ts';
import { UNMATCHED } from './folded-steps.ts';
import { orderedRows, type OrderedRow, type Route } from './message-order.ts';
import type { Fact, Step } from './model.ts';
import { delayText, slowLinkOf } from './slow-links.ts';
import type { SpecView } from './spec-view.ts';

type DrawnSpec = Pick<SpecView, 'spec' | 'diagram' | 'messages'> & Partial<Pick<SpecView, 'cell' | 'grid'>>;

const ATTRIBUTES_MAX = 64;

const EDIT_WORDS: Readonly<Record<Move['kind'], string>> = {
  missing: 'missing',
  move: 'moved',
  skip: 'extra',
  status: 'wrong status',
  guard: 'wrong branch',
  received: 'must be lost',
};

/** The events of an instance with their differences from the diagram marked, and a placeholder for each missing message. */
export function actualSteps(
  view: DrawnSpec,
  instance: InstanceVerdict,
  { hasAttributes, unmatched = [] }: { readonly hasAttributes: boolean; readonly unmatched?: readonly QuotedEvent[] },
): readonly Step[] {
  const recorded = rowsOf(instance);
  if (recorded.length === 0) return [];
  const endsOf = participantFinder(view, recorded);
  const linkOf = slowLinkFinder(view, endsOf);
  const rows = orderedRows(recorded, {
    routeOf: (row) => routeOf(endsOf(row), linkOf(row)),
    hasOneClock: view.grid !== undefined,
  });
  const moves = instance.alignment?.kind === 'found' ? movesOf(instance.alignment.edits) : missingMoves(instance, rows);
  // A precondition, such as a watch that was opened at start-up, may be far older than the run.
  const own = rows.filter(({ arrow }) => view.spec.arrows[arrow ?? -1]?.status !== 'standing');
  const timesOf = timeFinder([...eventsOf(rows), ...unmatched], eventsOf(own));
  const plainStep = stepMaker({ endsOf, linkOf, timesOf, hasAttributes });
  const unmatchedByNextRow = Map.groupBy(unmatched, ({ seq }) => rows.find(({ event }) => event.seq > seq));
  const unmatchedBefore = (row: Excerpt | undefined): Step[] =>
    (unmatchedByNextRow.get(row) ?? []).map((event) => ({
      ...plainStep(rowOf(asReceived(event, rows), rows)),
      mark: UNMATCHED,
      received: receiptByTime(event, rows),
    }));
  const placeholdersBefore = (event: QuotedEvent | null): Step[] =>
    withAbsentMembers(
      view,
      instance,
      moves
        .filter((move) => 'before' in move && isSameEvent(move.before, event))
        .map((move) => placeholder(view, move)),
    );
  const whole = wholeRun(instance, rows);
  const linesByNextRow = Map.groupBy(whole.filter(isOtherLine), (line) =>
    whole.slice(whole.indexOf(line)).find((row) => !isOtherLine(row)),
  );
  const linesBefore = (row: Excerpt | undefined): Step[] => (linesByNextRow.get(row) ?? []).map(lineStep);

  const stepOf = (row: Excerpt): Step => {
    const { event } = row;
    const move = moves.find((one) => 'event' in one && isSameEvent(one.event, event));
    return {
      ...plainStep(row),
      arrow: row.arrow ?? move?.arrow ?? null,
      mark:
        faultMark(row) ??
        answerMark(row, instance, view) ??
        markOf(row, move, instance) ??
        inFlightMark(row, rows, instance),
    };
  };
  const groups = rows.map((row): Step[] => {
    const { event } = row;
    const hops = (row.hops ?? []).map((hop) => ({ ...stepOf({ ...row, event: hop }), mark: null }));
    return [
      ...linesBefore(row),
      ...placeholdersBefore(event),
      ...unmatchedBefore(row),
      ...hops,
      { ...stepOf(row), received: row.received },
    ];
  });
  return [
    ...withReceipts(groups),
    ...linesBefore(undefined),
    ...placeholdersBefore(null),
    ...unmatchedBefore(undefined),
  ];
}

/** A line that is no arrow has no lifeline, so only the table has it. */
const lineStep = (row: OtherLine): Step => ({
  ...{ from: null, to: null, kind: row.event.kind, arrow: null, source: row.event.source, line: row.event.line },
  ...{ label: loggedLine(row.event) ?? '', startMs: null, durationMs: null, attributes: [] },
  mark: { tone: row.isUnusual ? 'warn' : 'info', text: lineRemark(row) },
});

/** A node that has crashed receives nothing until its restart. */
function asReceived(event: QuotedEvent, rows: readonly Excerpt[]): QuotedEvent {
  const latest = rows.findLast(
    (row) => row.isFault === true && row.event.seq < event.seq && foldName(row.event.to) === foldName(event.to),
  );
  return latest?.event.label === 'crash' ? { ...event, kind: 'lost' } : event;
}

/** Joins the steps of each row, of which its own is the last. A receipt's position then counts steps, and not rows. */
function withReceipts(groups: readonly (readonly Step[])[]): readonly Step[] {
  const lastStepOf = (row: number): number => groups.slice(0, row + 1).flat().length - 1;
  return groups
    .flat()
    .map((step) =>
      step.received === undefined
        ? step
        : { ...step, received: { ...step.received, after: lastStepOf(step.received.after) } },
    );
}

/** The checker does not order the receipt of an unmatched event, so its time decides which later rows it follows. */
function receiptByTime({ seq, receivedTime = -Infinity }: QuotedEvent, rows: readonly Excerpt[]): Step['received'] {
  const after = rows.findLastIndex(({ event }) => event.seq > seq && (event.time ?? Infinity) < receivedTime);
  return after < 0 ? undefined : { after, nth: rows.length };
}

const routeOf = ({ from, to }: Pick<Step, 'from' | 'to'>, link: SlowLink | undefined): Route => ({
  from,
  to,
  delayMs: link === undefined || link.isOccasional === true ? 0 : link.ms,
});

function slowLinkFinder({ cell, diagram }: DrawnSpec, endsOf: StepParts['endsOf']): StepParts['linkOf'] {
  const links = cell?.slowLinks ?? [];
  if (links.length === 0) return () => undefined;
  return (row) => {
    const [drawn, asMember] = [endsOf({ ...row, members: {} }), endsOf(row)];
    const namesOf = (end: 'from' | 'to'): readonly string[] => {
      const participant = diagram?.participants.find(({ id }) => id === drawn[end]);
      return [row.event[end], asMember[end], drawn[end], participant?.label].filter((name) => name != null);
    };
    return slowLinkOf(links, row, { from: namesOf('from'), to: namesOf('to') });
  };
}

/** The run's own events. Its timeline is made before the rules are checked, so it lacks the mark of a rule's violation. */
function rowsOf(instance: InstanceVerdict): readonly Excerpt[] {
  const rows = instance.timeline ?? ownRows(instance);
  const [first] = instance.violations;
  if (first?.rule === undefined) return rows;
  return rows.map((row) => ({ ...row, violating: row.arrow === first.arrow && isSameEvent(row.event, first.event) }));
}

const eventsOf = (rows: readonly Excerpt[]): readonly QuotedEvent[] =>
  rows.flatMap(({ hops = [], event }) => [...hops, event]);

/** Unmatched events alone, for a diagram that has no run. */
export function unmatchedSteps(view: DrawnSpec, events: readonly QuotedEvent[]): readonly Step[] {
  const endsOf = participantFinder(view, []);
  const plainStep = stepMaker({
    endsOf,
    linkOf: slowLinkFinder(view, endsOf),
    timesOf: timeFinder(events),
    hasAttributes: true,
  });
  return events.map((event) => ({ ...plainStep(rowOf(event, [])), mark: UNMATCHED }));
}

/** The row of an unmatched event. The run's `rows` show which of its ends are members. */
function rowOf(event: QuotedEvent, rows: readonly Excerpt[]): Excerpt {
  const names = new Set(rows.flatMap(({ members = {} }) => Object.values(members)));
  const { from, to } = event;
  const members = { ...(names.has(from) && { from }), ...(names.has(to) && { to }) };
  return { event, arrow: null, violating: false, members };
}

interface StepParts {
  readonly endsOf: ReturnType<typeof participantFinder>;
  readonly linkOf: (row: Excerpt) => SlowLink | undefined;
  readonly timesOf: ReturnType<typeof timeFinder>;
  readonly hasAttributes: boolean;
}

function stepMaker({ endsOf, linkOf, timesOf, hasAttributes }: StepParts): (row: Excerpt) => Step {
  return (row) => {
    const { event, arrow } = row;
    const { kind, source, line, column } = event;
    const attributes = hasAttributes ? attributesOf(event) : [];
    const { from, to, members } = endsOf(row);
    const { startMs, durationMs } = timesOf(event);
    const link = linkOf(row);
    // Spreading those two objects would take a tenth of the time of a large report.
    return {
      from,
      to,
      members,
      startMs,
      durationMs,
      mark: null,
      delay: link && delayText(link),
      kind,
      arrow,
      source,
      line,
      column,
      label: recordedLabel(event),
      attributes,
    };
  };
}

/** One line of an OTLP file holds many events, so the location alone does not identify one. */
const isSameEvent = (a: QuotedEvent | null, b: QuotedEvent | null): boolean =>
  a?.seq === b?.seq && a?.line === b?.line && a?.source === b?.source;

/** Without an alignment, a missing message goes before the event that required it, or at the end. */
const missingMoves = ({ violations }: InstanceVerdict, rows: readonly Excerpt[]): readonly Move[] =>
  violations.flatMap(({ kind, arrow, mustFollow }) => {
    if (kind !== 'missing' || arrow === null) return [];
    const next = mustFollow === null ? undefined : rows.find((row) => row.arrow === mustFollow);
    return [{ kind, arrow, before: next?.event ?? null }];
  });

const FAULT_TONES = { fault: 'warn', recovery: 'ok' } as const;

const faultMark = (row: Excerpt): Mark | undefined =>
  row.isFault && { tone: FAULT_TONES[faultWord(row)], text: faultWord(row) };

/** Where a count fell short, each answer shows whether it had arrived. */
function answerMark(
  { isCounted, arrow, event }: Excerpt,
  { violations: [first] }: InstanceVerdict,
  { spec: { arrows } }: DrawnSpec,
): Mark | undefined {
  if (isCounted === true) return { tone: 'ok', text: 'had arrived' };
  if (first?.count === undefined || !isOnRouteOf(arrows[first.mustFollow ?? -1], arrows[arrow ?? -1])) return undefined;
  return { tone: 'warn', text: event.kind === 'lost' ? 'lost' : 'not counted' };
}

/** A message that some members lack is drawn once on the lifeline of each. */
function withAbsentMembers({ spec }: DrawnSpec, { violations }: InstanceVerdict, steps: readonly Step[]): Step[] {
  return steps.flatMap((step) => {
    const own = violations.filter(({ arrow, count }) => arrow === step.arrow && count === undefined);
    const absent = new Set(own.flatMap(({ members = [] }) => members));
    const end = (['to', 'from'] as const).find((one) =>
      spec.groups?.some(({ participant }) => participant === spec.arrows[step.arrow ?? -1]?.[one]),
    );
    if (absent.size === 0 || end === undefined) return step;
    const isFirst = steps.find(({ arrow }) => arrow === step.arrow) === step;
    return [...(isFirst ? absent : [])].map((member): Step => ({
      ...step,
      [end]: member,
      members: [[step[end] ?? '', member]],
    }));
  });
}

function markOf(
  { violating, arrow, event }: Excerpt,
  move: Move | undefined,
  { violations: [first] }: InstanceVerdict,
): Mark | null {
  // The event quoted by a "missing" violation only revealed the gap.
  const isBlamed = first?.isUnawaited === true ? arrow === first.arrow && event.kind !== 'reply' : violating;
  const isAtFault = isBlamed && first !== undefined && first.kind !== 'missing';
  if (move !== undefined) return { tone: isAtFault ? 'bad' : 'warn', text: EDIT_WORDS[move.kind] };
  return isAtFault ? { tone: 'bad', text: violationWords(first) } : null;
}

/** Marks a message that had to come first, and was sent before the violating one but received after it. */
function inFlightMark(
  row: OrderedRow,
  rows: readonly OrderedRow[],
  { violations: [first] }: InstanceVerdict,
): Mark | null {
  if (first?.kind !== 'out-of-order' || row.arrow !== first.mustFollow) return null;
  const fault = rows.findIndex(({ violating }) => violating);
  const isByOrder = rows.indexOf(row) < fault && fault <= (row.received?.after ?? -1);
  return isByOrder || isInFlightAt(row.event, first.event) ? { tone: 'warn', text: 'arrived too late' } : null;
}

/** An excerpt of a large trace has no order of receipts, but may have their times. */
const isInFlightAt = ({ time = Infinity, receivedTime = -Infinity }: QuotedEvent, fault: QuotedEvent | null): boolean =>
  fault?.time !== undefined && time < fault.time && fault.time < receivedTime;

function placeholder({ spec, messages }: DrawnSpec, { kind, arrow }: Move): Step {
  const drawn = spec.arrows[arrow];
  return {
    from: messages[arrow]?.from ?? null,
    to: messages[arrow]?.to ?? null,
    kind: drawn?.style === 'dashed' ? 'reply' : 'call',
    arrow,
    mark: kind === 'move' ? { tone: 'warn', text: 'belongs here' } : { tone: 'bad', text: 'missing' },
    source: null,
    line: 0,
    label: drawn?.text ?? '',
    startMs: null,
    durationMs: null,
    attributes: [],
  };
}

const foldName = (name: string): string => name.toLowerCase().replace(/[\s_-]/g, '');

/** Puts events on the diagram's lifelines. The matched events show which participant each name in the trace is. */
function participantFinder(
  { spec, diagram, messages }: DrawnSpec,
  rows: readonly Excerpt[],
): (row: Excerpt) => Pick<Step, 'from' | 'to' | 'members'> {
  const ids = new Map<string, string>();
  for (const { id, label } of diagram?.participants ?? []) ids.set(foldName(id), id).set(foldName(label), id);
  // The event for an erratum or a relayed arrow may have different participants than the diagram shows.
  const messageOf = ({ arrow }: Excerpt): SpecView['messages'][number] => {
    const drawn = spec.arrows[arrow ?? -1];
    return drawn === undefined || drawn.erratum || drawn.via !== undefined ? undefined : messages[drawn.index];
  };
  for (const row of rows)
    for (const end of ['from', 'to'] as const) {
      const id = messageOf(row)?.[end] ?? null;
      if (id !== null) ids.set(foldName(row.event[end]), id);
    }
  const endOf = (row: Excerpt, end: 'from' | 'to'): string =>
    messageOf(row)?.[end] ?? ids.get(foldName(row.event[end])) ?? shortened(row.event[end], 200);
  return (row) => {
    const ends = { from: endOf(row, 'from'), to: endOf(row, 'to') };
    const members = Object.entries(row.members ?? {}).map(
      ([end, member]) => [end === 'to' ? ends.to : ends.from, member] as const,
    );
    return { ...ends, ...row.members, ...(members.length > 0 && { members }) };
  };
}

/** Times count from the first of `own`. An earlier event gets none. */
function timeFinder(
  events: readonly QuotedEvent[],
  own = events,
): (event: QuotedEvent) => Pick<Step, 'startMs' | 'durationMs'> {
  const origin = Math.min(...own.map(({ time }) => time ?? Infinity));
  const replies = new Map(events.map((event) => [event.replyTo, event]));
  const rounded = (ms: number): number => Math.round(ms * 100) / 100;
  return ({ id, time, receivedTime }) => {
    if (time === undefined || time < origin) return { startMs: null, durationMs: null };
    const reply = id === undefined ? undefined : replies.get(id);
    const end = reply?.receivedTime ?? reply?.time ?? receivedTime;
    // A negative duration comes from two clocks that disagree.
    return {
      startMs: rounded(time - origin),
      durationMs: end === undefined || end < time ? null : rounded(end - time),
    };
  };
}

function attributesOf({ from, to, label, status, attributes = {} }: QuotedEvent): readonly Fact[] {
  const all = Object.entries(attributes);
  return [
    RECORDED_TEXT in attributes ? ['Read as', `${from} → ${to}: ${label}`] : ['Recorded as', `${from} → ${to}`],
    ...(status === undefined ? [] : [['Status', String(status)] as const]),
    ...all.slice(0, ATTRIBUTES_MAX).map(([name, value]): Fact => [name, String(value)]),
    ...(all.length > ATTRIBUTES_MAX ? [['Not shown', `${all.length - ATTRIBUTES_MAX} more attributes`] as const] : []),
  ];
}
