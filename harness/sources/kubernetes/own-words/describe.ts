/** Says how a trace was translated, and which of its messages were not understood. */
import { counted, someAndMore } from '../../../core/base/text/index.ts';
import { foldName } from '../../../core/contract/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { isUnderstood } from './events.ts';
import { KINDS, type Message } from './message.ts';
import { translationOf } from './translate.ts';

const LISTED_MAX = 6;
const TEXT_CHARS_MAX = 60;
const NOUNS = { deployment: 'Deployment', replicaset: 'ReplicaSet', pod: 'pod' };

/** The lines to print for a trace as it was recorded. Empty if it needs no translation. */
export function describeTranslation(trace: Trace): readonly string[] {
  const messages = translationOf(trace)?.messages;
  if (messages === undefined) return [];
  const reading = [
    `read with the Kubernetes vocabulary: ${counted(messages.length, 'event')} about ${objectsIn(messages)}`,
    someAndMore(renamings(messages), LISTED_MAX),
    'replies, causes and owners that are not recorded were inferred from the names',
  ].filter((part) => part !== '');
  const unread = [...Map.groupBy(messages.filter(isUnread), describeMessage)].map(
    ([text, { length }]) => `${length} × ${text}`,
  );
  if (unread.length === 0) return [reading.join('; ')];
  return [reading.join('; '), `not understood, so they match no arrow: ${someAndMore(unread, LISTED_MAX)}`];
}

/** Whether the vocabulary has no reading for a message. */
export const isUnread = (message: Message): boolean =>
  !isUnderstood(message) &&
  message.isReply !== true &&
  (message.cause ?? message).isOutside !== true &&
  !['load', 'list'].includes(String(message.action));

/** A message in its own words. */
export const describeMessage = ({ sourced: { event }, texts: [text = ''] }: Message): string =>
  `${event.from} → ${event.to} ${JSON.stringify(text.slice(0, TEXT_CHARS_MAX))}`;

function objectsIn(messages: readonly Message[]): string {
  return KINDS.flatMap((kind) => {
    const { size } = new Set(messages.flatMap(({ names }) => names[kind] ?? []));
    return size === 0 ? [] : counted(size, NOUNS[kind]);
  }).join(', ');
}

function renamings(messages: readonly Message[]): string[] {
  const names = new Map(messages.map(({ sourced, from }) => [sourced.event.from, from.name]));
  return [...names]
    .filter(([own, usual]) => foldName(own) !== foldName(usual))
    .map(([own, usual]) => `${own} is ${usual}`);
}
