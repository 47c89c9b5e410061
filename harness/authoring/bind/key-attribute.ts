/** Guesses the attribute that identifies an instance in a native trace. */
import type { Trace } from '../../core/trace/index.ts';
import { groupEvents } from './align/call-tree.ts';
import { isNamingKey, isOfOneMessage, isTransport } from './attributes.ts';

/** The minimum ratio of distinct values to events, averaged over groups, for an attribute to be the instance key. */
const ONCE_PER_VALUE = 0.45;
/** The higher ratio that is required of an attribute that only one group of events has. */
const ALWAYS_ANOTHER = 0.9;
const KEYS_MAX = 200;

/** The attribute whose values each occur about once in many groups of events, and the number of its values. */
export const keyAttributeOf = (trace: Trace): KeyFacts | undefined => keyAttributesOf(trace)[0];

/** All such attributes, the likeliest first. */
export function keyAttributesOf(trace: Trace): KeyFacts[] {
  const facts = factsOf(trace);
  const through = facts.filter(({ share, spread }) => share >= ONCE_PER_VALUE && spread >= 2);
  // The fallback is an ID that only one group of events has, such as the first request. That is enough, because the
  // checker can correlate the other events.
  const first = facts.filter(({ key, share }) => share >= ALWAYS_ANOTHER && isNamingKey(key));
  return (through.length > 0 ? through : first).sort(byScore);
}

/** Whether an attribute could be the instance key. Paths cannot, and numbers need a name that suggests an ID. */
const couldName = (key: string, value: string | number | boolean): boolean =>
  !isTransport(key) &&
  (typeof value === 'string' ? !value.includes('/') : typeof value === 'number' && isNamingKey(key));

interface KeyFacts {
  readonly key: string;
  readonly values: number;
  /** Distinct values per event, averaged over the groups that have the attribute. */
  readonly share: number;
  /** Mean number of groups in which one value is seen. */
  readonly spread: number;
  /** The number of groups that have the attribute. */
  readonly reach: number;
}

function factsOf(trace: Trace): KeyFacts[] {
  const events = trace.events.map(({ event }) => event);
  const groupsByKey = new Map<string, { readonly values: readonly string[]; readonly size: number }[]>();
  for (const group of groupEvents(events)) {
    const valuesByKey = new Map<string, Set<string>>();
    for (const [key, value] of group.events.flatMap((event) => Object.entries(events[event]?.attributes ?? {})))
      if (couldName(key, value) && valuesByKey.size <= KEYS_MAX)
        valuesByKey.getOrInsertComputed(key, () => new Set()).add(String(value));
    for (const [key, values] of valuesByKey)
      groupsByKey.getOrInsertComputed(key, () => []).push({ values: [...values], size: group.events.length });
  }
  return [...groupsByKey].flatMap(([key, groups]) => {
    const all = groups.flatMap((group) => group.values);
    const values = new Set(all).size;
    const share = groups.reduce((sum, group) => sum + group.values.length / group.size, 0) / groups.length;
    return values < 2 || isOfOneMessage(key, events)
      ? []
      : { key, values, share, spread: all.length / values, reach: groups.length };
  });
}

/**
 * Ranks keys by how many groups have them and how unique their values are, preferring keys that look like names or
 * IDs.
 */
function byScore(a: KeyFacts, b: KeyFacts): number {
  const score = ({ key, share, reach }: KeyFacts): number =>
    share * reach * (/name$/iu.test(key) ? 1.1 : isNamingKey(key) ? 1 : 0.85);
  return score(b) - score(a) || a.key.length - b.key.length;
}
