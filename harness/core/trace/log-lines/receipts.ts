/** The sender of a one-way message does not wait. So a line that its receiver writes may come after any later step. */
import { RECEIVING_WORDS, SENDING_WORDS } from '../../base/words/index.ts';
import type { Entry } from './events.ts';
import type { Hit } from './matcher.ts';
import { endOf, isNamed } from './members.ts';

const HANDLING = new RegExp(String.raw`\b(?:${RECEIVING_WORDS})\b(?!=)`, 'i');
const SENDING = new RegExp(String.raw`(?<![a-z])(?:${SENDING_WORDS})(?![a-z=])|->`, 'i');
/** The last word of a logger or a tag, as in `shop.mailer:`, `[Mailer]` and `Mailer -`. `to mailer:` is none. */
const LOGGER = /(?<!\bto |> ?|[\p{L}\p{N}_-])[\p{L}\p{N}_-]+(?=:|\]| - )/giu;
/** A logger stands near the start of its line. */
const PREFIX_CHARS = 200;

/** Whether the receiver of a one-way message may have written its line. A guess must show that it is the send. */
export function mayBeWrittenOnReceipt({ target, found, phrase }: Hit, { record: { text }, writer }: Entry): boolean {
  if (!target.messages.every(({ oneWay, from, to }) => oneWay === true && from !== to)) return false;
  if (writer !== undefined) return endOf(target, writer) === 'receive';
  if (phrase === undefined && !SENDING.test(text)) return true;
  const loggers = text.slice(0, Math.min(found.start, PREFIX_CHARS)).match(LOGGER) ?? [];
  return HANDLING.test(text) || loggers.some((name) => isNamed(target.to, name));
}
