/** The arrows that a terminal review asks about. Its text and `--answer` must agree on them. */
import type { DiagramReview, Review, ReviewedArrow } from '../../review/index.ts';
import { groupsOf } from '../../../core/base/collections/index.ts';
import { isUncheckedCall } from '../../../core/verdict/index.ts';

/** An arrow with its diagram, and that diagram's index in the review. */
export interface PlacedArrow {
  readonly at: number;
  readonly diagram: DiagramReview;
  readonly arrow: ReviewedArrow;
}

/** Arrows that get one answer. The candidates are those of the first. */
export type Question = readonly [PlacedArrow, ...PlacedArrow[]];

export const placedArrows = ({ diagrams }: Review): PlacedArrow[] =>
  diagrams.flatMap((diagram, at) => diagram.arrows.map((arrow) => ({ at, diagram, arrow })));

/** Those that need review come first, and among them the outer ones, whose answers sharpen the candidates inside. */
export function questionsOf(review: Review): Question[] {
  const isAsked = ({ diagram, arrow }: PlacedArrow): boolean =>
    needsAttention(arrow) && (diagram.result !== 'not exercised' || review.diagrams.length === 1);
  const rank = ([{ arrow }]: Question): number => Number(arrow.state === 'known');
  return groupsOf(placedArrows(review).filter(isAsked), ({ at, arrow }) => `${at} ${arrow.key}`).sort(
    (one, other) => rank(one) - rank(other) || one[0].arrow.depth - other[0].arrow.depth,
  );
}

const needsAttention = (arrow: ReviewedArrow): boolean =>
  arrow.state !== 'known' || arrow.candidates.length > 0 || (arrow.value !== undefined && isUncheckedCall(arrow));

/** How `--answer` names an arrow: by its line, and by its file too if another file has an arrow on that line. */
export function addressOf(review: Review, { diagram: { file }, arrow: { line } }: PlacedArrow): string {
  const isShared = placedArrows(review).some(({ diagram, arrow }) => arrow.line === line && diagram.file !== file);
  return isShared ? `${file}:${line}` : String(line);
}
