/** Tells a run whose first arrow comes late from the end of a run that began before the trace. */
import { messageOf } from '../algebra/occurrence.ts';
import { FAIL } from '../algebra/terms.ts';
import type { MatchedEvent } from '../matching/matcher.ts';
import { candidatesOf, stepTerm, type Letter, type Machine } from './step.ts';

/** The facts about an instance that decide it. They do not depend on the order of its events. */
interface Instance {
  readonly machine: Machine;
  readonly complete: boolean;
  readonly isKeyed: boolean;
  readonly hasFullKey: (matchedEvent: MatchedEvent) => boolean;
}

const traceIdOf = ({ matchedEvent }: Letter): string | undefined => matchedEvent.sourced.event.traceId;

/**
 * Whether an instance has the start of the run that its first letter belongs to. A trace ID with one start is one
 * request. A key may serve many runs, so there the other letters must also lack the early message: `pay, order, pay` may
 * be the end of one run and all of another, and `pay, order` cannot.
 */
export function startsLate(instance: Instance, early: Letter, letters: readonly Letter[]): boolean {
  const { machine, complete, isKeyed, hasFullKey } = instance;
  const others = letters.filter(({ matchedEvent, end }) => matchedEvent !== early.matchedEvent && end !== 'receive');
  const starts = others.filter((letter) =>
    candidatesOf(letter).some((message) => stepTerm(machine, machine.initial, message, letter) !== FAIL),
  );
  if (traceIdOf(early) !== undefined && machine.contract.values?.findsRuns !== true)
    return starts.filter((start) => traceIdOf(start) === traceIdOf(early)).length === 1;
  const haveKey = hasFullKey(early.matchedEvent) && starts.some(({ matchedEvent }) => hasFullKey(matchedEvent));
  const required = new Set([...machine.deriver.required(machine.initial)].map(messageOf));
  const elsewhere = new Set(others.flatMap(candidatesOf));
  return isKeyed && haveKey && complete && candidatesOf(early).every((one) => required.has(one) && !elsewhere.has(one));
}
