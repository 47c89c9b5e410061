/** The books of a pass must balance: each event that matched an arrow is in a run, or in a finding. */
import { eventPlace } from '../../trace/index.ts';
import { candidatesOfEvent, type MatchedEvent } from '../matching/matcher.ts';

/** Where the matched events of one check went. */
export interface EventBalance {
  readonly matched: readonly MatchedEvent[];
  /** The indexes of those that a run has: as an arrow, as the reply to a call without one, or by an exception. */
  readonly inRuns: ReadonlySet<number>;
  /** Those that a note reports as being in no run. */
  readonly inFindings: readonly MatchedEvent[];
}

/** Throws if an event has vanished, since no verdict may pass without it. */
export function assertBalanced({ matched, inRuns, inFindings }: EventBalance): void {
  const reported = new Set(inFindings);
  const lost = matched.filter(
    (one) => !inRuns.has(one.index) && !reported.has(one) && candidatesOfEvent(one).length > 0,
  );
  const [first] = lost;
  if (first === undefined) return;
  throw new Error(
    `An event that matches an arrow is in a run or in a finding, but ${lost.length} of ${matched.length} are in neither, the first in ${eventPlace(first.sourced)}.`,
  );
}
