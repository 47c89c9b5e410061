/** Describes what the verdict of a prepared trace depends on besides its shape. */
import type { Contract } from '../../../../core/contract/index.ts';
import type { Draft } from '../../adaptation/index.ts';
import { blockingCalls, isSentBeforeReceipt } from '../../../../core/checker/review/unawaited.ts';
import { placeholderValues, withUncompared } from '../../../../core/checker/matching/placeholder-values.ts';
import { numberIn } from './trace-shapes.ts';

/**
 * A key that is equal for traces of one shape that get the same verdict. `scoped` and `ordered` are the same events,
 * before and after they were put into their final order.
 */
export function variantKeyOf(contract: Contract, scoped: readonly Draft[], ordered: readonly Draft[]): string {
  const firstSeq = ordered[0]?.event.seq ?? 0;
  const numbers = [ordered.length];
  for (const { event } of scoped)
    numbers.push(event.seq - firstSeq, event.receivedSeq === undefined ? -1 : event.receivedSeq - firstSeq);
  if (ordered[0]?.event.domain !== undefined) describeClocks(scoped, numbers);
  if ((contract.placeholders ?? contract.uncompared) !== undefined)
    describeValues(withUncompared(contract), scoped, numbers);
  if (blockingCalls(contract).size > 0) describeOpenCalls(contract, scoped, numbers);
  return numbers.join();
}

/**
 * Appends which ends share a clock. This can differ from the shape, because `withClockDomains` gives the processes of
 * one host one clock.
 */
function describeClocks(drafts: readonly Draft[], numbers: number[]): void {
  const known: string[] = [];
  numbers.push(-1);
  for (const { event } of drafts)
    numbers.push(numberIn(known, event.span.sender.clock), numberIn(known, event.span.receiver.clock));
}

/**
 * Appends which placeholder values are equal. The shape does not show that: values are normalized first, so two
 * different words may be one value.
 */
function describeValues(contract: Contract, drafts: readonly Draft[], numbers: number[]): void {
  const known: string[] = [];
  for (const { event, messages } of drafts)
    for (const { index } of messages)
      for (const { placeholder, forms } of placeholderValues(contract, index, event)) {
        numbers.push(-2 - placeholder);
        for (const form of forms) numbers.push(numberIn(known, form));
      }
}

/**
 * Appends the timestamp comparisons that `findUnawaited` makes, since the order of the events does not determine them.
 */
function describeOpenCalls(contract: Contract, drafts: readonly Draft[], numbers: number[]): void {
  const blocking = blockingCalls(contract);
  for (const { event: result, cause: call } of drafts) {
    if (result.kind !== 'reply' || call?.messages.some(({ index }) => blocking.has(index)) !== true) continue;
    for (const { event } of drafts)
      if (
        event.kind === 'reply' &&
        event.seq > call.event.seq &&
        event.span.sender.clock === result.span.receiver.clock
      )
        numbers.push(Number(isSentBeforeReceipt(event, result)));
  }
}
