import { countWhile } from '../../core/base/collections/index.ts';
import { type Diagram, type Fragment, type Item } from '../../core/diagram/index.ts';
import { topOf } from './frames/frame-search.ts';
import type { Frame } from './frames/frames.ts';
import type { DrawnMessage } from './messages.ts';
import type { Reports } from './reports.ts';

/** The fragments of a diagram and its top level. */
type Tree = Pick<Diagram, 'fragments' | 'items'>;

/** Nests messages in frames by row: a frame contains everything between its top and bottom border. */
export function buildTree(frames: readonly Frame[], messages: readonly DrawnMessage[], reports: Reports): Tree {
  const fragments: Fragment[] = [];
  const items: Item[] = [];
  const open: { readonly frame: Frame; readonly operands: readonly { readonly items: Item[] }[] }[] = [];
  // A row belongs to the last operand that starts on or above it, or else to the first.
  const target = (row: number): Item[] => {
    while ((open.at(-1)?.frame.bottom ?? Infinity) < row) open.pop();
    const inner = open.at(-1);
    const begun = countWhile(inner?.frame.operands ?? [], (operand) => operand.row <= row);
    return inner?.operands[Math.max(0, begun - 1)]?.items ?? items;
  };
  const place = (frame: Frame): void => {
    target(frame.top).push({ fragment: fragments.length });
    if (frame.bottom >= (open.at(-1)?.frame.bottom ?? Infinity))
      reports.add('ASC131', topOf(frame), 'this frame ends below the frame it begins in');
    const operands = frame.operands.map(({ guard, row, column }) => ({
      guard,
      at: reports.placeOf(row, column),
      items: [],
    }));
    fragments.push({ kind: frame.kind, at: reports.placeOf(frame.top, frame.left), operands });
    open.push({ frame, operands });
  };
  // An optional message gets an `opt` of its own.
  const listOf = ({ row, at, isOptional }: DrawnMessage): Item[] => {
    if (isOptional !== true) return target(row);
    const own: Item[] = [];
    target(row).push({ fragment: fragments.length });
    fragments.push({ kind: 'opt', at, operands: [{ guard: '', at, items: own }] });
    return own;
  };
  let next = 0;
  messages.forEach((message, index) => {
    for (let frame = frames[next]; frame !== undefined && frame.top < message.row; frame = frames[++next]) place(frame);
    if (message.together === null) listOf(message).push({ message: index });
    else if (message.together > 0) {
      const list = listOf(message);
      list.push({ fragment: fragments.length });
      fragments.push(anyOrder(message, index, message.together));
    }
  });
  for (const frame of frames.slice(next)) place(frame);
  return { fragments, items };
}

/** A `par` for unordered messages: both directions of a bidirectional arrow, or messages that overtake each other. */
const anyOrder = ({ at }: DrawnMessage, index: number, count: number): Fragment => ({
  kind: 'par',
  at,
  operands: Array.from({ length: count }, (_, more) => ({ guard: '', at, items: [{ message: index + more }] })),
});
