import type { Trace } from '../../trace/index.ts';
import type { ArrowIndex } from './arrow-index.ts';

/** Why a message cannot be observed. */
export interface Unobservable {
  readonly reason: string;
  /** The lifeline of a service that should have recorded the message, but sent no spans. */
  readonly silent?: number;
  /** Advice on how to get that service's messages checked, if it is something other than exporting its spans. */
  readonly fix?: string;
  /** Nothing says that the recording would miss it, so a bug that drops it would look the same. */
  readonly mayBeLost?: boolean;
  /** The message is a poll, whose reply arrow is the delivery and stays observable. */
  readonly keepsReply?: boolean;
}

/** The messages of participants that the source declares unobservable, by message index. */
export function declaredUnobservable(
  index: ArrowIndex,
  declared: Trace['unobservable'] = [],
): Map<number, Unobservable> {
  const found = new Map<number, Unobservable>();
  for (const { participant, reason } of declared)
    for (const lifeline of index.lifelinesNamed(participant))
      for (const message of index.messages)
        if (message.from === lifeline || message.to === lifeline) found.set(message.index, { reason });
  return found;
}
