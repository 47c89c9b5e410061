import { NEVER_SEEN } from './checked-calls.ts';
import type { ArrowVerdict, SpecVerdict, Violation } from './types.ts';

/** The reason of an arrow that consumed no event, although the trace has one that matches it. */
export const IN_NO_RUN = 'seen only outside its runs';

/** The reason of an arrow that has lines in a log, but was not checked because others are in doubt. */
export const UNDECIDED = 'undecided';

/** Whether a violation says that its arrow did not occur. */
const tellsAbsence = ({ kind, event }: Violation): boolean =>
  kind === 'missing' || kind === 'wrong-participant' || (kind === 'too-late' && event === null);

/** The arrows that consumed no event, including those reported as missing. */
export function neverSeen({ arrows, instances }: Pick<SpecVerdict, 'arrows' | 'instances'>): readonly ArrowVerdict[] {
  const blamedOtherwise = new Set(
    instances.flatMap(({ violations }) => violations.flatMap((one) => (tellsAbsence(one) ? [] : [one.arrow]))),
  );
  return arrows.filter(
    ({ index, status, events }) =>
      status === 'unseen' || (status === 'violates' && events === 0 && !blamedOtherwise.has(index)),
  );
}

/** The arrows that consumed no event, by the words for them. "Never seen" is said only of events that the trace lacks. */
export function unconsumedArrows(
  spec: Pick<SpecVerdict, 'arrows' | 'instances'>,
): ReadonlyMap<string, readonly ArrowVerdict[]> {
  return Map.groupBy(
    neverSeen(spec),
    ({ reason }) => [IN_NO_RUN, UNDECIDED].find((one) => one === reason) ?? NEVER_SEEN,
  );
}

/** Whether a verdict is neither a pass nor a violation, for another reason than a search limit. */
export const isUndecided = ({ outcome, instances }: SpecVerdict): boolean =>
  ['vacuous', 'inconclusive'].includes(outcome) && instances.every(({ finding }) => finding?.kind !== 'limit');
