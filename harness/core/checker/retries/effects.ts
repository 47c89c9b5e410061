/** Decides whether a write took effect, whether it was undone, and whether repeating it is harmless. */
import {
  effectOf,
  idempotencyKeyOf,
  isConditionalWrite,
  isDeletion,
  isIdempotentWrite,
  isUndo,
} from '../../operations/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { isFailedCall, isUnsuccessfulCall, subtreeOf, type RecordedCall } from './recorded-calls.ts';
import { requestKeyOf } from './same-call.ts';

/** Whether the callee carried out the call. A delayed call that timed out was carried out if its callee has a span. */
function wasExecuted(call: RecordedCall): boolean {
  if (call.fault === 'lose-reply') return !call.children.some(isFailedCall);
  const arrivedLate = call.fault === 'delay' && isFailedCall(call) && call.event.span?.receiver.aliases === undefined;
  return arrivedLate || !isUnsuccessfulCall(call);
}

const isRolledBack = ({ transaction: { end } }: RecordedCall): boolean =>
  end?.event.label === 'ROLLBACK' || (end?.event.label === 'COMMIT' && !wasExecuted(end));

/** Whether the call is certain to have changed something. After a `BEGIN`, that takes a `COMMIT`. */
export const tookEffect = (call: RecordedCall): boolean =>
  wasExecuted(call) &&
  !isRolledBack(call) &&
  (!call.transaction.hasBegin || call.transaction.end?.event.label === 'COMMIT');

/**
 * Whether a successful call takes back an earlier write. `DELETE /holds/7` undoes `POST /holds`, and `DELETE orders`
 * undoes `INSERT orders`. A compensation, such as `POST /refunds`, undoes any write to its receiver. Services that share
 * a database server have their own tables, so there it must come from the writer.
 */
export function undoes(undo: TraceEvent, write: TraceEvent, { isCompensation = false } = {}): boolean {
  if (undo.to !== write.to || (undo.from !== write.from && write.span?.protocol === 'database')) return false;
  if (isCompensation) return true;
  const [written, deleted = ''] = [write, undo].map(({ label }) => label.split(' ')[1]);
  return isDeletion(undo) && !isDeletion(write) && written !== undefined && `${deleted}/`.startsWith(`${written}/`);
}

/** Sets `write` on the calls that their own handler rolled back or undid, and on those that undid them. */
export function markUndone(calls: readonly RecordedCall[]): void {
  const writes = calls.filter((call) => effectOf(call.event) !== 'read' && wasExecuted(call));
  for (const siblings of Map.groupBy(writes, (call) => call.siblings).values()) {
    const open: RecordedCall[] = [];
    for (const call of siblings) {
      const { event, messages } = call;
      if (call.transaction.end === call) continue;
      if (isRolledBack(call)) call.write = 'undone';
      if (call.write !== undefined || event.label === 'BEGIN') continue;
      // Only an undrawn call counts as a compensation by its name. A drawn `release` may be unrelated to the write before it.
      const isCompensation = messages.length === 0 && !isDeletion(event);
      const at = isUndo(event) ? open.findLastIndex((one) => undoes(event, one.event, { isCompensation })) : -1;
      const [undone] = at === -1 ? [] : open.splice(at, 1);
      if (undone === undefined) open.push(call);
      else [undone.write, call.write] = ['undone', 'repeatable'];
    }
  }
}

/** The writes that the callee made for this call, and did not undo. */
export const writesBelow = (call: RecordedCall): RecordedCall[] =>
  subtreeOf(call).filter(
    (one) => one !== call && effectOf(one.event) === 'write' && wasExecuted(one) && one.write !== 'undone',
  );

/**
 * The callee's writes for the first call that it repeated for the second. If it left one out, it recognized the
 * duplicate.
 */
export function compareWrites(
  first: RecordedCall,
  second: RecordedCall,
): { isRecognized: boolean; again: RecordedCall[] } {
  const keyOf = ({ event: { from, to, label } }: RecordedCall): string => JSON.stringify([from, to, label]);
  const keys = new Set(writesBelow(first).map(keyOf));
  const again = writesBelow(second).filter(
    (one) => keys.has(keyOf(one)) && !one.write && !isConditionalWrite(one.event),
  );
  return { isRecognized: new Set(again.map(keyOf)).size < keys.size, again };
}

/**
 * Whether its key or its kind makes a write safe to repeat. `allowsRepeatedPut` also accepts a `PUT` or `DELETE` of one
 * path, an upsert and the like: `fuzz` causes retries that no binding foresaw, while `check` requires `idempotent: true`.
 */
export function isIdempotent(
  first: RecordedCall,
  second: RecordedCall,
  { allowsRepeatedPut }: { allowsRepeatedPut: boolean },
): boolean {
  if (isConditionalWrite(second.event)) return true;
  // The injector has only a hash of the key, which cannot be compared with the header in a span.
  const [key, other] = [first, second].map(({ observed, event }) =>
    first.observed && second.observed ? observed?.idempotencyKey : idempotencyKeyOf(event),
  );
  if (key !== undefined) return key === other;
  const isSameTarget =
    first.event.span?.protocol === 'database' || requestKeyOf(first.event) === requestKeyOf(second.event);
  return allowsRepeatedPut && isIdempotentWrite(first.event) && isSameTarget;
}
