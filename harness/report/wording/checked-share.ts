/** How much of a diagram was checked. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { counted } from '../../core/base/text/index.ts';
import { isUncheckedCall, callCountOf, type ArrowVerdict, type SpecVerdict } from '../../core/verdict/index.ts';
import { checkedArrows, conformsInPart } from './summary.ts';

export interface CheckedShare {
  readonly checked: number;
  readonly drawn: number;
  readonly unit: 'call' | 'arrow' | 'step';
}

/** Calls for recorded calls and for a diagram that conforms in part, as in its heading. Otherwise arrows, which include replies. */
export function checkedShare(spec: SpecVerdict): CheckedShare {
  if (spec.isOfCalls === true || conformsInPart(spec)) return { ...callCountOf(spec.arrows), unit: 'call' };
  const unit = spec.spec.dialect === 'steps' ? 'step' : 'arrow';
  return { checked: checkedArrows(spec).length, drawn: spec.arrows.length, unit };
}

/** The calls or arrows that `checkedShare` counts as drawn, but not as checked. */
export function uncheckedArrows(spec: SpecVerdict): readonly ArrowVerdict[] {
  if (checkedShare(spec).unit === 'call') return spec.arrows.filter(isUncheckedCall);
  const checked = new Set(checkedArrows(spec));
  return spec.arrows.filter((arrow) => !checked.has(arrow));
}

/** `5 of 6 calls`. */
export const shareText = ({ checked, drawn, unit }: CheckedShare): string => `${checked} of ${counted(drawn, unit)}`;

/** One sum for each unit. */
export const shareTotals = (shares: readonly CheckedShare[]): CheckedShare[] =>
  groupsOf(shares, ({ unit }) => unit).map((group) =>
    group.reduce((sum, { checked, drawn }) => ({ ...sum, checked: sum.checked + checked, drawn: sum.drawn + drawn })),
  );
