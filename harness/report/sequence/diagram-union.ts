/** Joins two versions of a diagram into one that has the arrows of both. */
import { diffArrays } from 'jsdiff';
import { pathOf, walkDiagram, type Diagram, type DiagramEvent, type Item } from '../../core/diagram/index.ts';

/** An arrow of the union. Its message index in a version is undefined if that version lacks it. */
export interface UnionArrow {
  readonly before: number | undefined;
  readonly after: number | undefined;
  /** Such as `up` or `into opt`. Undefined unless it has moved. */
  readonly move: string | undefined;
}

/** It has the fragments of the later version, and no notes or activations. `arrows` is by message index. */
export interface DiagramUnion {
  readonly diagram: Diagram;
  readonly arrows: readonly UnionArrow[];
}

/** An arrow or the border of a fragment. Equal ones have the same `key`. */
interface Row {
  readonly event: DiagramEvent;
  readonly key: string;
  /** The kinds of the fragments around it, outermost first. */
  readonly fragments: readonly string[];
}

/** A row of either version, with its equal in the earlier one. */
interface Pair {
  readonly row: Row;
  readonly before?: Row | undefined;
  readonly move?: string | undefined;
}

/** A moved arrow appears only at its new place. */
export function unionOf(before: Diagram, after: Diagram): DiagramUnion {
  const pairs = withMoves(alignedRows(rowsOf(before), rowsOf(after)));
  const kept = pairs.filter((pair) => isArrow(pair) || !isRemoved(pair));
  const participants = new Map(
    [...after.participants, ...before.participants].map(({ id, label, kind, at }) => [id, { id, label, kind, at }]),
  );
  return {
    diagram: { ...after, ...treeOf(after, kept), participants: [...participants.values()], notes: [], activations: [] },
    arrows: kept.filter(isArrow).map((pair) => ({
      before: pair.before?.event.index,
      after: isRemoved(pair) ? undefined : pair.row.event.index,
      move: pair.move ?? moveBetweenFragments(pair),
    })),
  };
}

const isArrow = ({ row }: Pair): boolean => row.event.kind === 'message';
const isRemoved = ({ row, before }: Pair): boolean => row === before;

function rowsOf(diagram: Diagram): Row[] {
  return [...walkDiagram(diagram)]
    .filter(({ kind }) => kind !== 'enter')
    .map((event) => ({
      event,
      key:
        event.kind === 'message' ? JSON.stringify(event.message, ['from', 'to', 'text', 'line', 'head']) : event.kind,
      fragments: pathOf(event.inside).flatMap(({ fragment }) => diagram.fragments[fragment]?.kind ?? []),
    }));
}

/** Aligns the arrows first, and then the borders between them, so that no arrow seems to move for a border's sake. */
function alignedRows(before: Row[], after: Row[]): Pair[] {
  const arrowsOf = (rows: Row[]): Row[] => rows.filter((row) => isArrow({ row }));
  const anchors = diffRows(arrowsOf(before), arrowsOf(after)).filter(
    (pair) => pair.before !== undefined && !isRemoved(pair),
  );
  const earlier = [...before];
  const later = [...after];
  const takeUpTo = (rows: Row[], last: Row | undefined): Row[] =>
    rows.splice(0, rows.findIndex((row) => row === last) + 1).slice(0, -1);
  const aligned = anchors.flatMap((pair) => [
    ...diffRows(takeUpTo(earlier, pair.before), takeUpTo(later, pair.row)),
    pair,
  ]);
  return [...aligned, ...diffRows(earlier, later)];
}

function diffRows(before: Row[], after: Row[]): Pair[] {
  const earlier = before.toReversed();
  return diffArrays(before, after, { comparator: (one, other) => one.key === other.key }).flatMap(({ value, added }) =>
    value.map((row) => ({ row, before: added ? undefined : earlier.pop() })),
  );
}

/** An arrow that is removed in one place and added in another has moved. */
function withMoves(pairs: readonly Pair[]): Pair[] {
  const removed = Map.groupBy(pairs.filter(isArrow).filter(isRemoved), ({ row }) => row.key);
  const origins = new Set<Pair>();
  const moved = pairs.map((pair, at) => {
    const origin = removed.get(pair.row.key)?.find((one) => !origins.has(one));
    if (pair.before !== undefined || origin === undefined) return pair;
    origins.add(origin);
    return { ...pair, before: origin.row, move: pairs.indexOf(origin) < at ? 'down' : 'up' };
  });
  return moved.filter((pair) => !origins.has(pair));
}

function moveBetweenFragments({ row, before = row }: Pair): string | undefined {
  if (row.fragments.join() === before.fragments.join()) return undefined;
  return row.fragments.length === 0 ? `out of ${before.fragments.join(' > ')}` : `into ${row.fragments.join(' > ')}`;
}

/** Puts each arrow into the operand that is open at its row. */
function treeOf(after: Diagram, pairs: readonly Pair[]): Pick<Diagram, 'messages' | 'items' | 'fragments'> {
  const messages: Diagram['messages'][number][] = [];
  const items: Item[] = [];
  const fragments = after.fragments.map((fragment) => ({
    ...fragment,
    operands: fragment.operands.map((operand) => ({ ...operand, items: new Array<Item>() })),
  }));
  let open = items;
  for (const { event } of pairs.map(({ row }) => row)) {
    if (event.kind === 'message') {
      const { from, to, text, line, head, at } = event.message;
      open.push({ message: messages.length });
      messages.push({ from, to, text, line, head, at });
      continue;
    }
    open = (event.inside && fragments[event.inside.fragment]?.operands[event.inside.operand]?.items) ?? items;
    if (event.kind === 'leave') open.push({ fragment: event.index });
  }
  return { messages, items, fragments };
}
