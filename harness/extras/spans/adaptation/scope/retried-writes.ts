/** Reads from spans whether the writes of a retried call lasted, and whether repeating them is harmless. */
import { effectOf, isConditionalWrite } from '../../../../core/operations/index.ts';
import { outcomeOf } from '../../../../core/checker/matching/outcome.ts';
import { compareWrites, isIdempotent, markUndone, writesBelow } from '../../../../core/checker/retries/effects.ts';
import {
  isUnsuccessfulCall,
  RecordedCalls,
  subtreeOf,
  type RecordedCall,
} from '../../../../core/checker/retries/recorded-calls.ts';
import { callKeyOf } from '../../../../core/checker/retries/same-call.ts';
import { messageText, messageSubjects } from '../../../../core/checker/summary/arrow-names.ts';
import { attemptsOf, nextAttempts } from '../time/attempts.ts';
import type { Batch, Draft } from '../batch.ts';

/** Sets `write` on the events of one trace, and warns about a retry that may have taken effect twice. */
export function markRetriedWrites(batch: Batch, drafts: readonly Draft[]): void {
  const next = nextAttempts(batch.plan.contract, drafts);
  if (next.size === 0) return;
  const tree = new RecordedCalls(drafts);
  const draftOf = new Map<RecordedCall['event'], Draft>(drafts.map((draft) => [draft.event, draft]));
  markUndone(tree.calls);
  for (const call of tree.calls) if (isConditionalWrite(call.event)) call.write ??= 'repeatable';
  for (const attempts of attemptsOf(next)) {
    const known = new Map<string, RecordedCall>();
    for (const attempt of attempts.flatMap(({ event }) => tree.find(event) ?? [])) {
      const writes = subtreeOf(attempt).filter((one) => one.messages.length > 0 && effectOf(one.event) === 'write');
      for (const write of writes) compare(batch, known.get(callKeyOf(write.event)), write, draftOf.get(write.event));
      for (const write of writes) if (mayHaveTakenEffect(write)) known.set(callKeyOf(write.event), write);
    }
  }
  for (const { event, write } of tree.calls) if (write !== undefined) Object.assign(event, { write });
}

const mayHaveTakenEffect = (call: RecordedCall): boolean =>
  !isUnsuccessfulCall(call) || outcomeOf(call.reply ?? call.event) === 'no-response' || writesBelow(call).length > 0;

/** Compares a drawn write with the same write in an earlier attempt. `draft` is the later write's. */
function compare(
  { plan, warnings }: Batch,
  earlier: RecordedCall | undefined,
  later: RecordedCall,
  draft: Draft | undefined,
): void {
  const { event, messages } = later;
  if (!earlier || !draft || later.write !== undefined || messages.some(({ idempotent }) => idempotent)) return;
  // If the receiver's own writes are drawn, the checker compares those instead.
  if (writesBelow(earlier).some((one) => one.messages.length > 0)) return;
  const { isRecognized, again } = compareWrites(earlier, later);
  const isTraced = event.span?.receiver.aliases === undefined;
  const hasSameKey = isIdempotent(earlier, later, { allowsRepeatedPut: false });
  if (hasSameKey || (isTraced && isRecognized)) later.write = 'repeatable';
  // Both attempts succeeded. The checker reports that as a violation, so no warning is needed here.
  else if (!isUnsuccessfulCall(earlier)) return;
  const name = messageText(plan.contract, messages[0]?.index);
  const fix = 'if it must happen only once, draw it';
  if (again[0] !== undefined)
    warnings.add(
      {
        key: `${name} was retried, and ${event.to} repeated an undrawn write`,
        fix,
        kind: 'repeated-write',
        subjects: messageSubjects(plan.contract, messages[0]?.index),
      },
      draft,
    );
  else if (!isTraced && !hasSameKey && !isUnsuccessfulCall(later))
    warnings.add(
      { key: `${name} was retried after no response, so it may have taken effect twice`, kind: 'advice' },
      draft,
    );
}
