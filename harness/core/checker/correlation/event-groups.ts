import { candidatesOf, type Letter } from '../automaton/step.ts';
import { append } from '../../base/collections/index.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import type { Slice } from '../slicing/slices.ts';
import type { SharedEvents } from './ranking.ts';

/** A shared event with its linked replies and nested events. The whole group goes to one instance. */
export interface EventGroup {
  /** The letters, sorted by position. */
  readonly letters: readonly Letter[];
  /** Identifies the messages that the first event matches. */
  readonly signature: string;
  /** Its index among the groups with this signature. */
  readonly ordinal: number;
  /** The possible owners; null means every instance. */
  readonly instanceIds: readonly number[] | null;
}

/** Groups the letters of shared events, which must be sorted by position. */
export function groupEvents(letters: readonly Letter[], shared: SharedEvents): readonly EventGroup[] {
  /** Maps each event index to the index of the first event in its group. */
  const roots = new Map<number, number>();
  const groups = new Map<number, Letter[]>();
  for (const letter of letters) {
    const { index, call = index } = letter.matchedEvent;
    const root = roots.get(index) ?? roots.get(call) ?? index;
    roots.set(index, root);
    append(groups, root, letter);
  }
  const counts = new Map<string, number>();
  return [...groups].map(([root, members]) => {
    const signature = members.slice(0, 1).flatMap(candidatesOf).join();
    const ordinal = counts.get(signature) ?? 0;
    counts.set(signature, ordinal + 1);
    return { letters: members, signature, ordinal, instanceIds: shared.get(root)?.instanceIds ?? null };
  });
}

export const firstIndexOf = ({ letters }: EventGroup): number => letters[0]?.matchedEvent.index ?? -1;

/** An uncorrelated event and its possible owners. */
export interface OwnedEvent {
  readonly event: MatchedEvent;
  readonly instanceIds: number[];
}

/** By event index: the events that satisfy the test in some slice, each with the IDs of those slices. */
export function possibleOwners(
  slices: readonly Slice[],
  test: (slice: Slice, event: MatchedEvent) => boolean,
): ReadonlyMap<number, OwnedEvent> {
  const owners = new Map<number, OwnedEvent>();
  for (const [instanceId, slice] of slices.entries())
    for (const event of slice.events)
      if (test(slice, event))
        owners.getOrInsertComputed(event.index, () => ({ event, instanceIds: [] })).instanceIds.push(instanceId);
  return owners;
}
