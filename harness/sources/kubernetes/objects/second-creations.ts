/** Finds the requests that create an object which exists, as when a control plane records a scale in the words of a creation. */
import type { SourcedEvent } from '../../../core/trace/index.ts';
import { historyOf } from './history.ts';

const CREATION = /^POST \S+\/(deployments|replicasets|pods)$/;

/** The indexes of those that succeeded, for the objects whose names are all among the values of a run's key. */
export function secondCreationsOf(
  events: readonly SourcedEvent[],
  key: Readonly<Record<string, string>>,
): readonly number[] {
  const ownNames = Object.values(key);
  const existing = new Set<string>();
  const repeats: number[] = [];
  for (const [index, fact] of historyOf(events).entries()) {
    if (fact?.isOnce !== true || fact.isFailed) continue;
    const names = Object.values(fact.names);
    const [object, label] = [[fact.family, ...names].join(), String(events[index]?.event.label)];
    if (label.startsWith('DELETE ')) existing.delete(object);
    if (!CREATION.test(label) || !names.every((name) => ownNames.includes(name))) continue;
    if (existing.has(object)) repeats.push(index);
    existing.add(object);
  }
  return repeats;
}
