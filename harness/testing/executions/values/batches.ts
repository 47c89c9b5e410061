/** The hub numbers the entries of all requests, and sends the waiting ones together at the next tick. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Message } from './model.ts';

const TICK = 25;
/** The nth receiver answers after n times this delay. */
export const ANSWER_DELAY = 4;

/** An entry that waits for its batch. */
export interface Queued {
  /** The hub's message to itself, which gets the index. */
  readonly message: Message;
  readonly receivers: readonly string[];
  readonly isCumulative: boolean;
  readonly isLeftOut: boolean;
}

/** When the batch with this entry is sent. */
export const tickAfter = ({ sent }: Message): number => Math.ceil((sent + 3) / TICK) * TICK;

/** Writes its index into each entry, and returns the batches and their answers. */
export function sendBatches(queue: readonly Queued[]): Message[] {
  const sorted = queue.toSorted((one, other) => one.message.sent - other.message.sent);
  for (const [at, { message }] of sorted.entries()) message.fields['index'] = at + 1;
  const included = sorted.filter(({ isLeftOut }) => !isLeftOut);
  return groupsOf(included, ({ message }) => tickAfter(message)).flatMap(messagesOf);
}

function messagesOf(batch: readonly [Queued, ...Queued[]]): Message[] {
  const [{ message, receivers, isCumulative }] = batch;
  const { text } = message;
  const tick = tickAfter(message);
  const entries = batch.map((one) => one.message.fields['index']);
  const fields = isCumulative ? { upTo: entries.at(-1) } : { kept: entries };
  return receivers.flatMap((peer, at) => {
    const answered = tick + ANSWER_DELAY * (at + 1);
    return [
      { from: 'Hub', to: peer, text: `${text}Batch`, fields: { entries }, sent: tick + at / 100, received: tick + 1 },
      { from: peer, to: 'Hub', text: `${text}Reply`, fields, sent: answered, received: answered + 1 },
    ];
  });
}
