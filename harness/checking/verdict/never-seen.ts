import type { ArrowVerdict, SpecVerdict, Violation } from './types.ts';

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
