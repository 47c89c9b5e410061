/** How much of a diagram was checked, in the unit in which the terminal counts it. */
import { groupsOf } from '../base/collections/index.ts';
import { counted } from '../base/text/index.ts';
import { callCountOf, type SpecVerdict } from '../checking/verdict/index.ts';
import { arrowCounts, conformsInPart } from './summary.ts';

export interface CheckedShare {
  readonly checked: number;
  readonly drawn: number;
  readonly unit: 'call' | 'arrow' | 'step';
}

/** Calls for recorded calls and for a diagram that conforms in part, and otherwise arrows, which include replies. */
export function checkedShare(spec: SpecVerdict): CheckedShare {
  if (spec.isOfCalls === true || conformsInPart(spec)) return { ...callCountOf(spec.arrows), unit: 'call' };
  return { checked: new Map(arrowCounts(spec)).get('checked') ?? 0, drawn: spec.arrows.length, unit: 'arrow' };
}

/** In a scenario that passed, a precondition counts as checked. */
export const scenarioShare = ({ arrows }: SpecVerdict): CheckedShare => ({
  checked: arrows.filter(({ status }) => status === 'conforms' || status === 'standing').length,
  drawn: arrows.length,
  unit: arrows.some(({ style }) => style === 'step') ? 'step' : 'arrow',
});

/** `5 of 6 calls`. */
export const shareText = ({ checked, drawn, unit }: CheckedShare): string => `${checked} of ${counted(drawn, unit)}`;

/** One sum for each unit. */
export const shareTotals = (shares: readonly CheckedShare[]): CheckedShare[] =>
  groupsOf(shares, ({ unit }) => unit).map((group) =>
    group.reduce((sum, { checked, drawn }) => ({ ...sum, checked: sum.checked + checked, drawn: sum.drawn + drawn })),
  );
