/** What a part of the traffic, such as a shard or a scenario, says about the whole. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { blockingNotes, withoutNotes, type Note, type SpecVerdict } from '../../core/verdict/index.ts';

/** These say that no run did something. The runs of another part may have done it. */
const OF_ONE_PART = ['unreached-arrow', 'empty-loop', 'unmatched-route', 'only-first-arrow', 'likely-typo'] as const;

/** The notes that block a part, and that no other part can answer. */
export const lastingNotes = (part: SpecVerdict): Note[] => blockingNotes(withoutNotes(part, ...OF_ONE_PART));

/** The notes of the whole, and the first of the parts' notes on each other topic. */
export function joinNotes(whole: readonly Note[], ofParts: readonly Note[]): readonly Note[] {
  const topicOf = ({ kind, subjects, text }: Note): string => `${kind} ${subjects?.join() ?? text}`;
  const known = new Set(whole.map(topicOf));
  return [...whole, ...groupsOf(ofParts, topicOf).flatMap(([first]) => (known.has(topicOf(first)) ? [] : first))];
}
