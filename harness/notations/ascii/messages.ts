import {
  receivedFrom,
  type DrawnEnd,
  type Head,
  type Line,
  type Place,
  type Received,
} from '../../core/diagram/index.ts';
import type { Arrow } from './arrows/arrows.ts';
import type { Loop } from './arrows/loops.ts';
import { cellAt } from './cells/canvas.ts';
import type { Label } from './labels/labels.ts';
import type { Lifeline } from './lifelines/lifelines.ts';
import type { Reports } from './reports.ts';

/**
 * A message and the rows that it was read from. Unordered messages are listed consecutively: `together` is the size of
 * the group on the first, and 0 on the others. It is null for an ordered message.
 */
export interface DrawnMessage {
  readonly from: Lifeline | null;
  readonly to: Lifeline | null;
  readonly text: string;
  /** See `Message.spellings`. */
  readonly spellings?: readonly string[];
  /** It may be absent. On the first of some unordered messages, this applies to all of them. */
  readonly isOptional?: boolean;
  readonly line: Line;
  readonly head: Head;
  readonly at: Place;
  /** The row that determines its order: the row of its send or, for unordered messages, of its arrowhead. */
  readonly row: number;
  /** The first row of the label above its shaft. */
  readonly labelTop: number;
  readonly sentRow: number;
  readonly receivedRow: number;
  readonly together: number | null;
  /** The position of its receipt, if other messages are sent or received while it is in flight. */
  readonly received: Received | null;
}

type Drawn = Arrow | Loop;

/**
 * Sorts the messages by row, and those on one row by their direction. `borders` lists the rows of all frame borders and
 * separators, in ascending order.
 */
export function orderMessages(
  drawn: readonly Drawn[],
  labels: ReadonlyMap<Drawn, Label>,
  borders: readonly number[],
  reports: Reports,
): DrawnMessage[] {
  const valid = drawn.filter(({ refused }) => !refused);
  const messages = [...Map.groupBy(valid, ({ row }) => row)]
    .sort(([a], [b]) => a - b)
    .flatMap(([, row]) => inRow(row, reports))
    .flatMap((one) => toMessages(one, labels.get(one), reports));
  return withOvertaken(messages, borders, reports);
}

/**
 * Orders the arrows of one row. A chain such as `A─>B─>C` follows its direction. Other arrows that share a lifeline
 * have no defined order, which is an error.
 */
function inRow(row: readonly Drawn[], reports: Reports): readonly Drawn[] {
  if (row.length < 2) return row;
  const sorted = row.toSorted((a, b) => a.from - b.from);
  const leftwards = sorted.every((one) => 'corner' in one || (one.leftHead !== null && one.rightHead === null));
  const rightwards = sorted.every((one) => 'corner' in one || (one.rightHead !== null && one.leftHead === null));
  sorted.slice(1).forEach((one, index) => {
    const before = sorted[index];
    if (before === undefined) return;
    if (!touch(before, one)) reports.add('ASC125', one, 'two arrows on one row have no order; read from left to right');
    else if (!leftwards && !rightwards)
      reports.add('ASC117', one, 'two arrows meet at one lifeline on one row, so their order is unknown');
  });
  const isChain = sorted.some((one, index) => index > 0 && touch(sorted[index - 1] ?? one, one));
  return isChain && leftwards && !rightwards ? sorted.toReversed() : sorted;
}

function touch(a: Drawn, b: Drawn): boolean {
  const ends = (one: Drawn): readonly (Lifeline | null)[] => ('corner' in one ? [one.lifeline] : [one.left, one.right]);
  return ends(a).some((end) => end !== null && ends(b).includes(end));
}

function toMessages(drawn: Drawn, label: Label | undefined, reports: Reports): DrawnMessage[] {
  const common = {
    text: label?.text ?? '',
    line: drawn.line,
    at: reports.placeOf(label?.row ?? drawn.row, label?.column ?? drawn.from),
    row: drawn.row,
    sentRow: ('corner' in drawn ? undefined : drawn.sentRow) ?? drawn.row,
    receivedRow: drawn.row,
    labelTop: label?.top ?? drawn.row,
    received: null,
  };
  if ('corner' in drawn)
    return [{ ...common, from: drawn.lifeline, to: drawn.lifeline, head: drawn.head, together: null }];
  const { left, right, leftHead, rightHead } = drawn;
  if (leftHead !== null && rightHead !== null) {
    reports.add('ASC118', drawn, 'this arrow has two heads; read as one message each way, in either order');
    const there = { ...common, from: left, to: right, head: rightHead };
    const back = { ...common, from: right, to: left, head: leftHead };
    const [first, second] = drawn.startsRight === true ? [back, there] : [there, back];
    return [
      { ...first, together: 2 },
      { ...second, together: 0 },
    ];
  }
  return leftHead === null
    ? [{ ...common, from: left, to: right, head: rightHead ?? 'none', together: null }]
    : [{ ...common, from: right, to: left, head: leftHead, together: null }];
}

/**
 * Sorts each group of messages that overtake each other by their sends, and records the order of receipts in
 * `received`.
 */
export function withOvertaken(
  messages: readonly DrawnMessage[],
  borders: readonly number[],
  reports: Reports,
): DrawnMessage[] {
  const result = [...messages];
  for (let last = messages.length - 1; last >= 0; last--) {
    const first = firstOnTheWay(messages, last);
    const group = messages.slice(first, last + 1);
    if (group.some(({ sentRow, receivedRow }) => sentRow < receivedRow) && first < last)
      result.splice(first, group.length, ...(overtaking(group, first, borders) ?? inAnyOrder(group, reports)));
    last = first;
  }
  return result;
}

/**
 * The first message of the group that ends at `last`: all messages that overlap it in time, directly or transitively.
 */
function firstOnTheWay(messages: readonly DrawnMessage[], last: number): number {
  let first = last;
  for (let index = last; index >= first; index--) {
    const { sentRow, receivedRow } = messages[index] ?? { sentRow: 0, receivedRow: 0 };
    if (sentRow < receivedRow) while (first > 0 && (messages[first - 1]?.receivedRow ?? 0) > sentRow) first--;
  }
  return first;
}

/** Orders one group. Returns null if a frame border crosses the group, or if it contains a bidirectional arrow. */
function overtaking(group: readonly DrawnMessage[], first: number, borders: readonly number[]): DrawnMessage[] | null {
  const top = Math.min(...group.map(({ sentRow }) => sentRow));
  const bottom = group.at(-1)?.receivedRow ?? top;
  if (borders.some((row) => row > top && row < bottom)) return null;
  if (group.some(({ together }) => together !== null)) return null;
  const sent = group.toSorted((a, b) => a.sentRow - b.sentRow);
  const ends = sent
    .flatMap((message, index): (DrawnEnd & { readonly row: number; readonly order: number })[] => [
      // On one row, a horizontal arrow comes before the send of a delayed message.
      {
        message: first + index,
        end: 'sending',
        row: message.sentRow,
        order: message.sentRow < message.row ? Infinity : index,
      },
      { message: first + index, end: 'receipt', row: message.receivedRow, order: index },
    ])
    .sort((a, b) => a.row - b.row || compare(a.order, b.order));
  const received = receivedFrom(ends);
  return sent.map((message, index) => ({
    ...message,
    row: message.sentRow,
    received: received.get(first + index) ?? null,
  }));
}

const compare = (a: number, b: number): number => (a === b ? 0 : a - b);

function inAnyOrder(group: readonly DrawnMessage[], reports: Reports): DrawnMessage[] {
  const { row } = group.at(-1) ?? { row: 0 };
  const why = 'messages overtake each other here, across a frame or an arrow with two heads; read as in any order';
  reports.add('ASC127', cellAt(row, 0), why);
  return group.map((message, index) => ({ ...message, together: index === 0 ? group.length : 0 }));
}
