/** Says when a key may start its next run, although an `opt`, a `loop` or a `break` could still continue its complete one. */
import { isReceipt, messageOf } from '../algebra/occurrence.ts';
import type { Term } from '../algebra/terms.ts';
import { baseOf, type Machine } from './step.ts';

/**
 * A run that a source has found may not restart. Nor may a diagram that requires no arrow, such as two loops: each event
 * would be a run, and every order would pass.
 */
export const allowsRestarts = ({ contract, deriver, initial }: Machine): boolean =>
  contract.runs !== 'found' && !deriver.accepts(initial);

/** The messages that may restart the key. One that the run could send next for other values is a wrong iteration of its loop. */
export function restartingMessages(machine: Machine, term: Term, messages: readonly number[]): number[] {
  if (!allowsRestarts(machine)) return [];
  const sends = machine.deriver.enabled(term).filter((end) => !isReceipt(end));
  const next = new Set(sends.map((end) => baseOf(machine, messageOf(end))));
  return messages.filter((message) => !next.has(baseOf(machine, message)));
}
