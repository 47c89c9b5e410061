/** The tests of one contract message that need only the event itself. */
import type { ContractMessage, Matcher } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { contentOf } from './content.ts';
import { compileSelector, testOf, type CompiledSelector } from './selectors.ts';
import { LEADING_STATUS, namesStatusCode, readStatus, asksStatusAlone, isOtherStatus, type Reading } from './status.ts';
import type { Values } from './value-sets.ts';

export interface CompiledVia {
  readonly relays: readonly (readonly CompiledSelector[])[];
  readonly link: string;
}

export interface CompiledMessage {
  readonly message: ContractMessage;
  readonly via: CompiledVia | null;
  /** What the event must say, apart from its ends: the captured parameters, or null. */
  readonly content: (event: TraceEvent) => Values | null;
  /** The same of a reply that a solid arrow is drawn for. */
  readonly replyContent: (event: TraceEvent) => Values | null;
  /** The same of a message by itself that a dashed arrow is drawn for. */
  readonly messageContent: (event: TraceEvent) => Values | null;
}

/** Is the event a reply, and the message a solid arrow that may be drawn for one? */
export const isAsReply = ({ match }: ContractMessage, { kind }: TraceEvent): boolean =>
  kind === 'reply' && match.orReply !== undefined;

/** Is the event no reply, and the message a dashed arrow that may be drawn for such a one? */
export const isAsMessage = ({ kind, match }: ContractMessage, event: TraceEvent): boolean =>
  kind === 'reply' && event.kind !== 'reply' && match.orMessage !== undefined;

/** What is lost is only what is drawn so. */
export const isReceivedAsDrawn = ({ receipt }: ContractMessage, { kind }: TraceEvent): boolean =>
  kind !== 'lost' || receipt !== undefined;

/** The messages of which a reply must answer one, to be this message; null: any. */
export function callsAnswered(message: ContractMessage, event: TraceEvent): readonly number[] | null {
  if (isAsReply(message, event)) return message.match.orReply?.calls ?? null;
  if (isAsMessage(message, event)) return null;
  return message.kind === 'reply' && message.replyOf !== undefined ? [message.replyOf] : null;
}

/** What tells that an event is this message, which it can be, if it is a reply without a status. */
export function signOf(compiled: CompiledMessage, event: TraceEvent): Reading['sign'] {
  if (event.kind !== 'reply' || readStatus(event) !== undefined) return null;
  if (hasText(compiled, event)) return 'text';
  const { message } = compiled;
  return asksStatusAlone(message) && isOtherStatus(event.label, message) ? 'silence' : null;
}

/** Is the label of a reply what is drawn at a dashed arrow? */
export function hasText({ message, content, messageContent }: CompiledMessage, event: TraceEvent): boolean {
  if (message.kind === 'reply') return messageContent(event) !== null;
  const { label, words } = message.match;
  return !isAsReply(message, event) && (label ?? words) !== undefined && content(event) !== null;
}

const FREE: Matcher['inside'] = { kind: 'free' };
const NOTHING_CAPTURED: Values = new Map();

export function compileMessage(message: ContractMessage): CompiledMessage {
  const { match } = message;
  return {
    message,
    via:
      match.via === undefined
        ? null
        : { relays: match.via.relays.map((relay) => relay.map(compileSelector)), link: match.via.link },
    content: contentOf(match),
    replyContent: replyContentOf(match),
    messageContent: match.orMessage === undefined ? () => null : contentOf({ label: match.orMessage, inside: FREE }),
  };
}

/** A reply fits by its label, with or without the status that begins it, or by a number that the drawn text names. */
function replyContentOf(match: Matcher): CompiledMessage['replyContent'] {
  const byLabel = contentOf(match);
  const { orReply } = match;
  if (orReply?.calls == null) return byLabel;
  const test = testOf(match.when);
  return (event) => {
    const captures = byLabel(event) ?? byLabel({ ...event, label: event.label.replace(LEADING_STATUS, '') });
    if (captures !== null) return captures;
    const isNamed = namesStatusCode(orReply.status, event) && (test === null || test(event));
    return isNamed ? NOTHING_CAPTURED : null;
  };
}

/** A message that must not be received fits only an event that shows no receipt. */
export function receiptFits({ receipt }: ContractMessage, { kind, point }: TraceEvent): boolean {
  return receipt !== 'never' || kind === 'lost' || point === 'send';
}
