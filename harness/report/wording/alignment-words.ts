import { eventPlace, counted, ellipsized } from '../../core/base/text/index.ts';
import type { Alignment, AlignmentEdit, ArrowVerdict, QuotedEvent, SpecVerdict } from '../../core/verdict/index.ts';
import { arrowName } from './summary.ts';

/** A numbered step can be several sentences long. Its beginning identifies it. */
const NAME_MAX = 80;

/** An alignment in words: `2 edits` and a sentence for each, or why it was not computed. */
export interface AlignmentWords {
  readonly head: string;
  readonly sentences: readonly string[];
}

export function alignmentWords(spec: SpecVerdict, alignment: Alignment): AlignmentWords {
  if (alignment.kind === 'not-computed') return { head: `not computed (${alignment.reason})`, sentences: [] };
  const { cost, edits } = alignment;
  const moves = movesOf(edits);
  const more = cost > edits.length ? [`and ${counted(cost - edits.length, 'more edit')}`] : [];
  // An arrow or a step may stand for several messages, whose edits read alike.
  const alike = Map.groupBy(moves, (move) => sentenceOf(spec.arrows, move));
  const isAlone = alike.size + more.length === 1;
  return {
    head: counted(cost, 'edit'),
    sentences: [...[...alike].map(([sentence, own]) => sentence + (isAlone ? '' : countOf(own))), ...more],
  };
}

/** A move counts as two edits. Saying so makes the sentences add up to the total in the heading. */
function countOf(moves: readonly Move[]): string {
  const count = moves.length + moves.filter(({ kind }) => kind === 'move').length;
  return count > 1 ? ` (${count} edits)` : '';
}

/** An edit, or a removal and an insertion of the same arrow combined into a move. */
export type Move =
  | AlignmentEdit
  | { readonly kind: 'move'; readonly event: QuotedEvent; readonly arrow: number; readonly before: QuotedEvent | null };

/** Pairs removals with insertions. Each move takes the position of its insertion. */
export function movesOf(edits: readonly AlignmentEdit[]): readonly Move[] {
  const moved = new Map<AlignmentEdit, Move>();
  const left = new Set<AlignmentEdit>();
  for (const edit of edits) {
    if (edit.kind !== 'skip') continue;
    const there = edits.find((other) => other.kind === 'missing' && other.arrow === edit.arrow && !moved.has(other));
    if (there?.kind !== 'missing') continue;
    left.add(edit);
    moved.set(there, { kind: 'move', event: edit.event, arrow: edit.arrow, before: there.before });
  }
  return edits.filter((edit) => !left.has(edit)).map((edit) => moved.get(edit) ?? edit);
}

function sentenceOf(arrows: readonly ArrowVerdict[], move: Move): string {
  const arrow = nameOf(arrows[move.arrow]);
  switch (move.kind) {
    case 'missing':
      return `${arrow} is missing ${whereTo(move.before)}`;
    case 'move':
      // One line of an OTLP file holds many events.
      if (move.before !== null && eventPlace(move.before) === eventPlace(move.event))
        return `${arrow} belongs before "${move.before.label}" from ${move.before.from} (${eventPlace(move.before)})`;
      return `${arrow} belongs ${whereTo(move.before)}, not at ${eventPlace(move.event)}`;
    case 'skip':
      return `${eventPlace(move.event)}, ${arrow}, is extra`;
    case 'status':
      return `${eventPlace(move.event)}, ${arrow}, has ${statusName(move.event)} that the diagram does not allow`;
    case 'guard':
      return `${eventPlace(move.event)}, ${arrow}, enters a branch whose guard is false`;
    case 'received':
      return `${eventPlace(move.event)}, ${arrow}, was received, though it must be lost`;
  }
}

function nameOf(arrow: ArrowVerdict | undefined): string {
  if (arrow === undefined) return 'a message';
  const text = arrow.text === '' ? arrowName(arrow) : arrow.text;
  return `"${ellipsized(text, NAME_MAX)}" (${arrow.file}:${arrow.line})`;
}

const statusName = ({ status }: QuotedEvent): string => (status === undefined ? 'a status' : `status ${status}`);

const whereTo = (before: QuotedEvent | null): string =>
  before === null ? 'at the end' : `before ${eventPlace(before)}`;
