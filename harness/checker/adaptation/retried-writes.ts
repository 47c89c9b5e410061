/** Reads from spans whether the writes of a retried call lasted, and whether repeating them is harmless. */
import { effectOf, idempotencyKeyOf, isConditionalWrite, isDeletion, isUndo } from '../../conventions/index.ts';
import { groupBy } from '../base/group-by.ts';
import { isUnsuccessful, outcomeOf } from '../matching/outcome.ts';
import { messageText } from '../summary/arrow-names.ts';
import { attemptsOf, enclosingOf, nextAttempts, operationKeyOf } from './attempts.ts';
import type { Batch, Draft } from './batch.ts';

/** The operations of one trace. */
interface Tree {
  readonly children: ReadonlyMap<Draft | undefined, readonly Draft[]>;
  readonly replies: ReadonlyMap<Draft | undefined, Draft>;
}

/** Sets `write` on the events of one trace, and warns about a retry that may have taken effect twice. */
export function markRetriedWrites(batch: Batch, drafts: readonly Draft[]): void {
  const next = nextAttempts(batch.plan.contract, drafts);
  if (next.size === 0) return;
  const requests = drafts.filter(({ event }) => event.kind !== 'reply' && event.kind !== 'self');
  const tree = {
    children: groupBy(requests, enclosingOf),
    replies: new Map(drafts.flatMap((draft) => (draft.event.kind === 'reply' ? [[draft.cause, draft] as const] : []))),
  };
  for (const { event } of requests) if (isConditionalWrite(event)) event.write = 'repeatable';
  for (const siblings of tree.children.values())
    for (const sent of groupBy(siblings, ({ event }) => event.to).values()) markUndone(tree, sent);
  for (const attempts of attemptsOf(next)) {
    const known = new Map<string, Draft>();
    for (const attempt of attempts) {
      const writes = [attempt, ...descendantsOf(tree, attempt)].filter(
        (one) => one.messages.length > 0 && isWrite(one),
      );
      for (const write of writes) compare(batch, tree, known.get(operationKeyOf(write)), write);
      for (const write of writes) if (mayHaveTakenEffect(tree, write)) known.set(operationKeyOf(write), write);
    }
  }
}

const isWrite = ({ event }: Draft): boolean => effectOf(event) === 'write';

const hasSucceeded = ({ replies }: Tree, draft: Draft): boolean => !isUnsuccessful((replies.get(draft) ?? draft).event);

const hasNoResponse = ({ replies }: Tree, draft: Draft): boolean =>
  outcomeOf((replies.get(draft) ?? draft).event) === 'no-response';

const mayHaveTakenEffect = (tree: Tree, call: Draft): boolean =>
  hasSucceeded(tree, call) || hasNoResponse(tree, call) || writesBelow(tree, call).length > 0;

function descendantsOf({ children }: Tree, root: Draft): Draft[] {
  const found = [root];
  for (const draft of found) for (const child of children.get(draft) ?? []) found.push(child);
  return found.slice(1);
}

const writesBelow = (tree: Tree, call: Draft): Draft[] =>
  descendantsOf(tree, call).filter((one) => isWrite(one) && hasSucceeded(tree, one) && one.event.write !== 'undone');

/**
 * Marks the writes that a later rollback, deletion or undo call cancelled. `sent` holds the operations that one handler
 * sent to one receiver, in order.
 */
function markUndone(tree: Tree, sent: readonly Draft[]): void {
  let open: Draft[] = [];
  for (const draft of sent) {
    const { event, messages } = draft;
    const control = event.span.isHousekeeping === true ? event.label : '';
    const isWhole = !/\bTO\b/iu.test(String(event.attributes?.['db.query.text']));
    const isAborted = (control === 'ROLLBACK' && isWhole) || (control === 'COMMIT' && !hasSucceeded(tree, draft));
    if (isAborted) for (const write of open) write.event.write = 'undone';
    if (isAborted || control === 'BEGIN' || control === 'COMMIT') open = [];
    if (effectOf(event) === 'read' || !hasSucceeded(tree, draft)) continue;
    // Only an undrawn call counts as an undo by its name. A drawn `release` may be unrelated to the write before it.
    const undone = isDeletion(event)
      ? open.findLast((write) => !isDeletion(write.event) && hasSameTarget(write, draft))
      : open.findLast(() => messages.length === 0 && isUndo(event));
    if (undone === undefined) open.push(draft);
    else {
      [undone.event.write, event.write] = ['undone', 'repeatable'];
      open = open.filter((write) => write !== undone);
    }
  }
}

/** `DELETE /holds/7` undoes `POST /holds`, and `DELETE orders` undoes `INSERT orders`. */
function hasSameTarget(write: Draft, deletion: Draft): boolean {
  const [written, deleted = ''] = [write, deletion].map(({ event }) => event.label.split(' ')[1]);
  return written !== undefined && (deleted === written || deleted.startsWith(`${written}/`));
}

/**
 * Compares a drawn write with the same write in an earlier attempt. The repetition is harmless if both have one
 * idempotency key, or if the receiver did not repeat all of its own writes.
 */
function compare({ plan, warnings }: Batch, tree: Tree, earlier: Draft | undefined, later: Draft): void {
  const { event, messages } = later;
  if (earlier === undefined || event.write !== undefined || messages.some(({ idempotent }) => idempotent)) return;
  const before = writesBelow(tree, earlier);
  // If the receiver's own writes are drawn, the checker compares those instead.
  if (before.some((one) => one.messages.length > 0)) return;
  const keys = new Set(before.map(operationKeyOf));
  const again = writesBelow(tree, later).filter((one) => keys.has(operationKeyOf(one)) && !one.event.write);
  const isTraced = event.span.receiver.aliases === undefined;
  const key = idempotencyKeyOf(event);
  const hasSameKey = key !== undefined && key === idempotencyKeyOf(earlier.event);
  if (hasSameKey || (isTraced && new Set(again.map(operationKeyOf)).size < keys.size)) event.write = 'repeatable';
  // Both attempts succeeded. The checker reports that as a violation, so no warning is needed here.
  else if (hasSucceeded(tree, earlier)) return;
  const name = messageText(plan.contract, messages[0]?.index);
  const fix = 'draw the write that must happen only once, or set `idempotent: true` for this arrow in the binding';
  if (again[0] !== undefined)
    warnings.add(
      { key: `${name} was retried, and ${event.to} repeated an undrawn write`, fix, isUnchecked: true },
      later,
    );
  else if (!isTraced && !hasSameKey && hasSucceeded(tree, later))
    warnings.add(
      { key: `${name} was retried after no response, so it may have taken effect twice`, isUnchecked: false },
      later,
    );
}
