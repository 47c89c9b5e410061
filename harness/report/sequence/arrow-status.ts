/** The status of each arrow in a picture. It has no counts of instances, which differ between runs with the same result. */
import { isUncheckedCall, type ArrowVerdict, type SpecVerdict } from '../../core/verdict/index.ts';
import { reasonBeyondStatus } from '../wording/call-statuses.ts';
import { usesDifference } from '../wording/differences.ts';
import { ARROW_MEANING, meaningOf, violationWords } from '../wording/summary.ts';

export interface ArrowStatus {
  readonly kind: 'checked' | 'violated' | 'unchecked' | 'precondition';
  /** A few words beside the arrow. Empty if it was checked as drawn. */
  readonly words: string;
  /** A longer explanation, or the empty string. */
  readonly reason: string;
}

/** By arrow index. */
export function arrowStatuses(spec: SpecVerdict): readonly ArrowStatus[] {
  const violations = violationsByArrow(spec);
  return spec.arrows.map((arrow, index) =>
    arrow.status === 'violates' ? { kind: 'violated', words: violations[index] ?? '', reason: '' } : statusOf(arrow),
  );
}

function statusOf(arrow: ArrowVerdict): ArrowStatus {
  const { status, erratum, via = [], reason = '' } = arrow;
  if (arrow.mismatch !== undefined) return { kind: 'unchecked', words: meaningOf(arrow), reason: '' };
  if (isUncheckedCall(arrow)) return { kind: 'unchecked', words: meaningOf(arrow), reason: reasonBeyondStatus(arrow) };
  if (status === 'standing') return { kind: 'precondition', words: meaningOf(arrow), reason };
  if (status !== 'conforms') return { kind: 'unchecked', words: meaningOf(arrow), reason };
  if (!usesDifference(arrow)) return { kind: 'checked', words: '', reason: '' };
  if (erratum) return { kind: 'checked', words: 'corrected by the binding', reason };
  return { kind: 'checked', words: 'relayed', reason: `through ${via.join(', then ')}` };
}

/** By arrow index: the ways in which it is violated, such as `missing, out of order`, or else `violated`. */
export function violationsByArrow({ arrows, instances }: SpecVerdict): readonly string[] {
  const byArrow = Map.groupBy(
    instances.flatMap(({ violations }) => violations),
    ({ arrow }) => arrow,
  );
  return arrows.map(({ index }) => {
    const words = new Set(byArrow.get(index)?.map(violationWords));
    return [...words].sort().join(', ') || ARROW_MEANING.violates;
  });
}
