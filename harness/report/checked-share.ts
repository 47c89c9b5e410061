/** How much of a diagram was checked. */
import { groupsOf } from '../core/base/collections/index.ts';
import { counted } from '../core/base/text/index.ts';
import { callCountOf, type SpecVerdict } from '../core/verdict/index.ts';
import { checkedArrowCount, conformsInPart } from './summary.ts';

export interface CheckedShare {
  readonly checked: number;
  readonly drawn: number;
  readonly unit: 'call' | 'arrow' | 'step';
}

/** Calls for recorded calls and for a diagram that conforms in part, as in its heading. Otherwise arrows, which include replies. */
export function checkedShare(spec: SpecVerdict): CheckedShare {
  if (spec.isOfCalls === true || conformsInPart(spec)) return { ...callCountOf(spec.arrows), unit: 'call' };
  const unit = spec.spec.dialect === 'steps' ? 'step' : 'arrow';
  return { checked: checkedArrowCount(spec), drawn: spec.arrows.length, unit };
}

/** `5 of 6 calls`. */
export const shareText = ({ checked, drawn, unit }: CheckedShare): string => `${checked} of ${counted(drawn, unit)}`;

/** One sum for each unit. */
export const shareTotals = (shares: readonly CheckedShare[]): CheckedShare[] =>
  groupsOf(shares, ({ unit }) => unit).map((group) =>
    group.reduce((sum, { checked, drawn }) => ({ ...sum, checked: sum.checked + checked, drawn: sum.drawn + drawn })),
  );
