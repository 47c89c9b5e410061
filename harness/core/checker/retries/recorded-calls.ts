/** The calls of a recording as a tree, each with its reply and its transaction. */
import type { ContractMessage } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { isUnsuccessful, outcomeOf } from '../matching/outcome.ts';

/** What a fault injector saw of a call. */
interface Observation {
  readonly idempotencyKey?: string | undefined;
}

/** A call or a one-way message. */
export interface RecordedCall<Observed = Observation> {
  readonly event: TraceEvent;
  /** The call or message that its sender was handling. */
  readonly parent: RecordedCall<Observed> | undefined;
  /** The parent's children, including this call. Without a parent: its sender's other such calls in the trace or flow. */
  siblings: readonly RecordedCall<Observed>[];
  readonly children: RecordedCall<Observed>[];
  /** Shared by the siblings with one receiver, from a `BEGIN` or the last transaction's end to a `COMMIT` or `ROLLBACK`. */
  readonly transaction: { readonly hasBegin: boolean; end?: RecordedCall<Observed> };
  /** The messages that it matches. Empty if it is not drawn. */
  messages: readonly ContractMessage[];
  reply?: TraceEvent;
  /** The messages that its reply matches, with its status. */
  replyMessages: readonly ContractMessage[];
  /** A later call took this write back, or repeating it is harmless. See `markUndone`. */
  write?: 'undone' | 'repeatable';
  observed?: Observed;
  /** The injected fault that the caller saw. */
  fault?: 'delay' | 'refuse' | 'unavailable' | 'lose-reply';
}

export class RecordedCalls<Observed = Observation> {
  /** In trace order. */
  readonly calls: RecordedCall<Observed>[] = [];
  readonly #byId = new Map<string | undefined, RecordedCall<Observed>>();

  constructor(events: readonly Pick<RecordedCall, 'event' | 'messages'>[]) {
    const roots = new Map<string, RecordedCall<Observed>[]>();
    /** By the ID of a self-message: the call around it. */
    const enclosing = new Map<string | undefined, RecordedCall<Observed> | undefined>();
    for (const { event, messages } of events) {
      const cause = this.#byId.get(event.replyTo ?? event.parent);
      const parent = cause ?? enclosing.get(event.parent);
      if (event.kind === 'reply') Object.assign(cause ?? {}, { reply: event, replyMessages: messages });
      else if (event.kind === 'self') enclosing.set(event.id ?? '', parent);
      else {
        const siblings =
          parent?.children ?? roots.getOrInsertComputed(`${event.traceId ?? ''} ${event.from}`, () => []);
        const [last, hasBegin] = [siblings.findLast((one) => one.event.to === event.to), event.label === 'BEGIN'];
        const transaction = last && !last.transaction.end && !hasBegin ? last.transaction : { hasBegin };
        const call: RecordedCall<Observed> = {
          event,
          parent,
          siblings,
          children: [],
          transaction,
          messages,
          replyMessages: [],
        };
        if (endsTransaction(event)) call.transaction.end = call;
        siblings.push(call);
        this.calls.push(call);
        if (event.id !== undefined) this.#byId.set(event.id, call);
      }
    }
  }

  /** The call that an event starts or answers. */
  find({ id, replyTo }: { readonly id?: string; readonly replyTo?: string }): RecordedCall<Observed> | undefined {
    return this.#byId.get(replyTo ?? id);
  }
}

/** `ROLLBACK TO` a savepoint does not end a transaction. */
const endsTransaction = ({ label, attributes }: TraceEvent): boolean =>
  label === 'COMMIT' || (label === 'ROLLBACK' && !/\bTO\b/iu.test(String(attributes?.['db.query.text'])));

/** The call and everything nested in it, each call before its children. */
export function subtreeOf<Observed>(call: RecordedCall<Observed>): RecordedCall<Observed>[] {
  const [found, pending] = [new Array<RecordedCall<Observed>>(), [call]];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    found.push(next);
    for (const child of next.children.toReversed()) pending.push(child);
  }
  return found;
}

/** Whether the caller saw anything but a success. */
export const isUnsuccessfulCall = ({ fault = 'delay', event, reply = event }: RecordedCall): boolean =>
  fault !== 'delay' || isUnsuccessful(reply);

/** Whether the call failed, as opposed to being declined with a 4xx. A timeout may be reported as 408. */
export const isFailedCall = ({ fault = 'delay', event, reply = event }: RecordedCall): boolean =>
  fault !== 'delay' || (isUnsuccessful(reply) && (outcomeOf(reply) !== 'refusal' || reply.status === 408));
