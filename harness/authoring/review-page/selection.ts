/** The arrows that the review page can select, and the one that it shows next. */
import type { ReviewedArrow } from '../review/index.ts';
import type { ArrowVerdict } from '../../core/verdict/index.ts';
import type { PageState, ReviewView, Selection } from './types.ts';

/** A drawn call, or a reply that violates. A reply takes no answer. */
export interface Selectable extends ReviewedArrow, Selection {
  readonly status: ArrowVerdict['status'];
  readonly isReply: boolean;
}

export const isUnsettled = ({ state }: ReviewedArrow): boolean => state !== 'known';
export const isGoodGuess = (arrow: ReviewedArrow): boolean => isUnsettled(arrow) && arrow.isGoodGuess;
export const isRed = ({ status }: Selectable): boolean => status === 'violates';

const indexesOf = ({ index, equals = [] }: ReviewedArrow): readonly number[] => [index, ...equals];

/** In the order of the diagrams and of their arrows. */
export function selectableArrows({ review, specs }: ReviewView): Selectable[] {
  return specs.flatMap(({ verdict }, diagram) =>
    verdict.arrows.flatMap(({ index, line, from, to, text, status }): Selectable[] => {
      const call = review.diagrams[diagram]?.arrows.find((one) => indexesOf(one).includes(index));
      const equals = call && indexesOf(call).filter((one) => one !== index);
      const placed = { diagram, arrow: index, index, line, equals, status, isReply: call === undefined };
      const reply = { index, line, from, to, text, key: '', depth: 0, candidates: [], isGoodGuess: false };
      return call === undefined && status !== 'violates' ? [] : [{ ...reply, state: 'known', ...call, ...placed }];
    }),
  );
}

/**
 * The search for the next arrow goes on through the later diagrams, and then starts over. Red arrows come last, since an
 * answer may settle them.
 */
export function select(arrows: readonly Selectable[], { selection, shouldAdvance }: PageState): Selection {
  const firstOpen = (some: readonly Selectable[]): Selectable | undefined => some.find(isUnsettled) ?? some.find(isRed);
  const own = arrows.filter(({ diagram }) => diagram === selection.diagram);
  const later = arrows.filter(({ diagram, arrow }) => (diagram - selection.diagram || arrow - selection.arrow) > 0);
  const next = shouldAdvance ? firstOpen([...later, ...arrows]) : undefined;
  const { diagram, arrow } =
    next ?? own.find((one) => one.arrow === selection.arrow) ?? firstOpen(own) ?? own[0] ?? selection;
  return { diagram, arrow };
}
