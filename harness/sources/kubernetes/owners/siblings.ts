/** Gives each of several objects that one arrow stands for a run of its own, as the three pods of a Job get. */
import type { Flow } from '../../../core/contract/index.ts';
import { objectsOf, type Claim, type Claims } from './claims.ts';
import type { ApiObject } from './objects.ts';

/** The claims of each run. The second run has the second object of each arrow, or else its last. */
export function splitBySibling(claims: Claims, { steps }: Flow): readonly Claims[] {
  const choices = claims.map((own, message) =>
    steps[message]?.request?.isForAll === true ? [] : choicesOf(own, message, claims),
  );
  const count = Math.max(1, ...choices.map(({ length }) => length));
  const byObject = claims.map((own) => Map.groupBy(own, ({ request }) => request.object));
  return Array.from({ length: count }, (_, rank) =>
    claims.map((own, message) => {
      const objects = choices[steps[message]?.request?.follows ?? message] ?? [];
      const chosen = objects[rank] ?? objects.at(-1);
      return chosen === undefined ? own : (byObject[message]?.get(chosen) ?? []);
    }),
  );
}

/**
 * `create Service` leaves to `create headless Service` the object that this names. Arrows that match the same requests
 * keep them all, and the monitor finds the place of each.
 */
export function choicesOf(own: readonly Claim[], message: number, claims: Claims): readonly ApiObject[] {
  return rivalsOf(own, message, claims).length > 0 ? [] : objectsOf(own);
}

/** The other messages that one of these requests must or may be. */
export function rivalsOf(own: readonly Claim[], message: number, claims: Claims): readonly number[] {
  const certain = new Set(own.filter(({ doubt }) => doubt === undefined).map(({ request }) => request.index));
  const isRival = ({ doubt, request }: Claim): boolean => doubt === undefined && certain.has(request.index);
  return [...claims.keys()].filter((other) => other !== message && claims[other]?.some(isRival));
}
