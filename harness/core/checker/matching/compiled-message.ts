/** The tests of one contract message that need only the event itself. */
import { callsOfReply, type ContractMessage, type Matcher } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { contentOf, messageContentOf } from './content.ts';
import { replyTextOf } from './reply-texts.ts';
import { compileSelector, testOf, type CompiledSelector } from './selectors.ts';
import { LEADING_STATUS, namesStatusCode, readStatus } from './status.ts';
import { requiresOnlyStatus, isOtherStatus, type ReplyInterpretation } from './statusless-replies.ts';
import { NO_VALUES, type Values } from './value-sets.ts';

export interface CompiledVia {
  readonly relays: readonly (readonly CompiledSelector[])[];
  readonly link: string;
  readonly isOptional?: true;
}

export interface CompiledMessage {
  readonly message: ContractMessage;
  readonly via: CompiledVia | null;
  /** Tests an event's content. Returns the captured parameters, or null. */
  readonly content: (event: TraceEvent) => Values | null;
  /** The test for a reply that is drawn as a solid arrow. */
  readonly replyContent: (event: TraceEvent) => Values | null;
  /** The test for a non-reply event that is drawn as a reply arrow. */
  readonly messageContent: (event: TraceEvent) => Values | null;
}

/** Whether a reply is being matched against a solid arrow. */
export const isAsReply = ({ match }: ContractMessage, { kind }: TraceEvent): boolean =>
  kind === 'reply' && match.orReply !== undefined;

/** Whether a non-reply event is being matched against a reply arrow. */
export const isAsMessage = ({ kind, match }: ContractMessage, event: TraceEvent): boolean =>
  kind === 'reply' && event.kind !== 'reply' && match.orMessage !== undefined;

/** A lost event matches only an arrow that may be lost. */
export const isReceivedAsDrawn = ({ receipt }: ContractMessage, { kind }: TraceEvent): boolean =>
  kind !== 'lost' || receipt !== undefined;

/** The calls that a reply must belong to in order to match this message. Null allows any call. */
export function callsRepliedTo(message: ContractMessage, event: TraceEvent): readonly number[] | null {
  if (isAsReply(message, event)) return message.match.orReply?.calls ?? null;
  if (isAsMessage(message, event)) return null;
  return message.kind === 'reply' && message.replyOf !== undefined ? callsOfReply(message) : null;
}

/**
 * Why a reply without a status matches this message: by its label, or only because it has no status to contradict the
 * arrow (see `ReplyInterpretation.sign`).
 */
export function evidenceOf(compiled: CompiledMessage, event: TraceEvent): ReplyInterpretation['sign'] {
  if (event.kind !== 'reply' || readStatus(event) !== undefined) return null;
  if (hasText(compiled, event)) return 'text';
  const { message } = compiled;
  return requiresOnlyStatus(message) && isOtherStatus(event.label, message) ? 'silence' : null;
}

/** Whether a reply's label is the text of the dashed arrow. */
export function hasText({ message, content, messageContent }: CompiledMessage, event: TraceEvent): boolean {
  if (message.kind === 'reply') return messageContent(event) !== null;
  const { label, words } = message.match;
  return !isAsReply(message, event) && (label ?? words) !== undefined && content(event) !== null;
}

export function compileMessage(message: ContractMessage): CompiledMessage {
  const { match } = message;
  return {
    message,
    via:
      match.via === undefined
        ? null
        : { ...match.via, relays: match.via.relays.map((relay) => relay.map(compileSelector)) },
    content: capturingContentOf(match),
    replyContent: replyContentOf(match),
    messageContent: messageContentOf(match),
  };
}

/** A reply arrow takes any text, but a reply with the drawn words gives values to their placeholders. */
export function capturingContentOf(match: Matcher): CompiledMessage['content'] {
  const content = contentOf(match);
  if (match.replyWords === undefined) return content;
  const byWords = replyTextOf(match);
  return (event) => (event.span === undefined ? byWords(event) : null) ?? content(event);
}

/** A reply matches by its label, with or without a leading status, or by a status code in the arrow's text. */
function replyContentOf(match: Matcher): CompiledMessage['replyContent'] {
  const byLabel = contentOf(match);
  const { orReply } = match;
  if (orReply?.calls == null) return byLabel;
  const test = testOf(match.when);
  return (event) => {
    const captures = byLabel(event) ?? byLabel({ ...event, label: event.label.replace(LEADING_STATUS, '') });
    if (captures !== null) return captures;
    const isNamed = namesStatusCode(orReply.status, event) && (test === null || test(event));
    return isNamed ? NO_VALUES : null;
  };
}

/** A message that must be lost matches only an event without a receipt. */
export function receiptFits({ receipt }: ContractMessage, { kind, point }: TraceEvent): boolean {
  return receipt !== 'never' || kind === 'lost' || point === 'send';
}
