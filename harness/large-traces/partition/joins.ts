/** The rules that put events into one partition although no link connects them. */
import type { Contract } from '../../core/contract/index.ts';
import { HAS, NO_EVENT, NumberLists, type DisjointSets } from '../indexing/index.ts';
import type { EventClass, EventClasses } from './event-classes.ts';

export interface Joining {
  readonly contract: Contract;
  readonly classes: EventClasses;
  readonly isMember: Uint8Array;
  readonly sets: DisjointSets;
}

/** For each key parameter, the slot that is certain to supply its value; null unless all of them have one. */
export function keySlotsOf({ key }: Contract, { slots, candidates }: EventClass): readonly number[] | null {
  const found = key.map((parameter) =>
    slots.findIndex(
      ({ role, name }) => name === parameter && (role === 'own' || (role === 'captured' && candidates.length <= 1)),
    ),
  );
  return found.includes(-1) ? null : found;
}

/**
 * Joins events with the same key, and the hops of a relay. A single value joins events only if some event has it without the
 * rest of the key: with the key [tenant, order] on every event, one tenant's orders stay apart.
 */
export function joinByValues({ contract, classes, isMember, sets }: Joining, infersParents: boolean): void {
  const { key } = contract;
  const joiners = new Map<string, ReturnType<DisjointSets['joinerByValue']>>();
  for (const eventClass of classes.all) {
    const isPartial = keySlotsOf(contract, eventClass) === null && (eventClass.isRelevant || infersParents);
    for (const { role, name } of eventClass.slots) {
      const joins = key.includes(name)
        ? isPartial || key.length === 1 || infersParents
        : role === 'relay' || (infersParents && isPartial && name !== '');
      if (joins && !joiners.has(name)) joiners.set(name, sets.joinerByValue());
    }
  }
  if (joiners.size === 0 && key.length === 0) return;
  const singles = classes.all.map(({ slots }) => slots.map(({ name }) => joiners.get(name)));
  const tuples = classes.all.map((eventClass) => (key.length > 1 ? keySlotsOf(contract, eventClass) : null));
  const [tuple, tupleNumbers, joinByTuple] = [new Int32Array(key.length), new NumberLists(), sets.joinerByValue()];
  for (let event = 0; event < isMember.length; event++) {
    if (isMember[event] === 0) continue;
    const eventClass = classes.of(event);
    const joins = singles[eventClass.number] ?? [];
    for (let slot = 0; slot < joins.length; slot++) joins[slot]?.(event, classes.valueAt(event, eventClass, slot));
    const slots = tuples[eventClass.number];
    if (!slots) continue;
    for (let at = 0; at < slots.length; at++) tuple[at] = classes.valueAt(event, eventClass, slots[at] ?? 0);
    joinByTuple(event, tupleNumbers.find(tuple, tuple.length));
  }
}

/** Joins a failed or unanswered call with the equal calls that may be its next attempt, if no key or parent does. */
export function joinRetries({ contract, classes, sets }: Joining): void {
  const { index } = classes;
  const isLoose = classes.all.map((eventClass) => {
    const { slots, flags, candidates } = eventClass;
    const isNested =
      (flags & HAS.parent) !== 0 &&
      candidates.every(
        ({
          message: {
            match: { inside },
          },
        }) => inside.kind === 'caller' && inside.call !== null,
      );
    return slots.some(({ role }) => role === 'request') && !isNested && !keySlotsOf(contract, eventClass)?.length;
  });
  if (!isLoose.includes(true)) return;
  const replies = new Int32Array(index.ids.size).fill(NO_EVENT);
  for (let event = 0; event < index.size; event++)
    if (index.replyTo.get(event) !== 0) replies[index.replyTo.get(event)] = event;
  const replyOf = (call: number): number => replies[index.id.get(call)] ?? NO_EVENT;
  const waiting = new Map<string, readonly number[]>();
  for (let event = 0; event < index.size; event++) {
    const eventClass = classes.of(event);
    if (isLoose[eventClass.number] !== true) continue;
    const values = eventClass.slots.map((_, slot) => classes.valueAt(event, eventClass, slot));
    const request = [index.traceId.get(event), ...values].join();
    const earlier = waiting.get(request) ?? [];
    const due = earlier.filter((call) => replyOf(call) < event);
    for (const call of due) sets.join(call, event);
    const mayBeRetried = replyOf(event) === NO_EVENT || classes.of(replyOf(event)).isRetryable;
    const left = [...earlier.filter((call) => call !== due[0]), ...(mayBeRetried ? [event] : [])];
    if (left.length === 0) waiting.delete(request);
    else waiting.set(request, left);
  }
}
