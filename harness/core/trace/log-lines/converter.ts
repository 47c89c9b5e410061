/** Turns each record of one writer into the events that it is. */
import { callsOfReply, drawnValuesOf, sharedTextOf, withoutRemark } from '../../contract/index.ts';
import type { End } from '../plain/fields.ts';
import type { TextValues } from '../plain/text-values/text-values.ts';
import {
  allowsStatus,
  eventOf,
  missingValueIn,
  statusOf,
  undrawnErrorOf,
  type Entry,
  type LineEvent,
} from './events.ts';
import { fieldNamed, fieldsIn } from './fields.ts';
import { statusIn } from './labels.ts';
import { bestOf, type Hit, type LineMatcher } from './matcher.ts';
import { endOf, isNamed, loggedEndOf, namedEndsIn } from './members.ts';
import { mayBeWrittenOnReceipt } from './receipts.ts';
import type { Tally } from './tally.ts';
import type { Target } from './targets.ts';
import type { LogRecord } from './types.ts';
import type { ValuePatterns } from './worded-values.ts';

/** What the files of a log share. */
export interface Shared {
  readonly matcher: LineMatcher;
  readonly tally: Tally;
  /** The ends that have logged each message so far. */
  readonly ends: Map<Target, Set<End>>;
  /** The messages that both ends log. */
  readonly paired: ReadonlySet<Target>;
  readonly worded: ValuePatterns;
}

/** The name of a field that may name the writer. */
export const WRITER_FIELD = /^(?:service(?:[._]?name)?|app|component|container(?:_name)?)$/i;

/** Reads the records of one writer, from the oldest. */
export class LineConverter {
  readonly #shared: Shared;
  readonly #values: TextValues;
  readonly #fileWriter: string | undefined;
  #hasBegun = false;

  /** `fileWriter` is the name of the file, if the log has several. */
  constructor(shared: Shared, values: TextValues, fileWriter: string | undefined) {
    this.#shared = shared;
    this.#values = values;
    this.#fileWriter = fileWriter;
  }

  /** Empty for a record that is no arrow. */
  convert(record: LogRecord): readonly LineEvent[] {
    const { matcher, tally } = this.#shared;
    const hits = matcher.hitsIn(record.text);
    this.#hasBegun ||= hits.length > 0;
    if (hits.length > 0) return this.#convertHits(hits, this.#entryOf(record));
    for (const { target } of bestOf(matcher.mentionsIn(record.text))) tally.addMention(target, record, this.#hasBegun);
    return [];
  }

  #entryOf(record: LogRecord): Entry {
    const fields = fieldsIn(record, this.#values, this.#shared.worded);
    const names = [fieldNamed(fields, WRITER_FIELD), record.writer?.split('/').at(-1), this.#fileWriter];
    return { record, fields, writer: this.#shared.matcher.writerAmong(names) };
  }

  #convertHits(all: readonly Hit[], entry: Entry): readonly LineEvent[] {
    const { tally } = this.#shared;
    const { record, writer } = entry;
    const best = withNamedEnds(bestOf(all), record.text);
    const [first, ...tied] = preferLiteral(writer === undefined ? best : hitsOfWriter(best, writer), record);
    if (first === undefined) {
      for (const { target } of best) tally.addDoubt('other-writer', target, String(writer), record);
      return [];
    }
    // A phrase that a call shares with its reply says that one line is both.
    const isReply = (hit: Hit): boolean => hit.phrase !== undefined && answers(hit.target, first.target);
    const [calls, replies] = [[first, ...tied.filter((hit) => !isReply(hit))], tied.filter(isReply)];
    const messages = [replies.length > 0 ? calls.map(withoutStatus) : calls, replies, this.#repliesIn(first, record)];
    this.#noteAnswered(first.target, record);
    return messages.flatMap((hits) => this.#take(hits, entry));
  }

  /** The line of an access log is a request and its reply. */
  #repliesIn({ target: call, found, phrase }: Hit, { text }: LogRecord): readonly Hit[] {
    const status = call.template === undefined || phrase !== undefined ? undefined : statusIn(text);
    if (status === undefined) return [];
    const values = new Map([...found.values, ['status', status], ['text', status]]);
    const replies = this.#shared.matcher.targets.filter((one) => one.phrases.length === 0 && answers(one, call));
    return replies.map((target) => ({ target, found: { ...found, values }, phrase }));
  }

  #noteAnswered(target: Target, record: LogRecord): void {
    if (target.template !== undefined && statusIn(record.text) !== undefined)
      this.#shared.tally.addDoubt('answered', target, target.to.name, record);
  }

  /** Hits that give one event agree, and the checker chooses among their arrows. */
  #take(hits: readonly Hit[], entry: Entry): readonly LineEvent[] {
    const { tally } = this.#shared;
    const fitting = hits.filter((hit) => allowsStatus(hit.target, statusOf(hit, entry.record)));
    const [first, ...others] = withSharedText(
      (fitting.length > 0 ? fitting : hits).map((hit) => ({ ...hit, event: eventOf(hit, entry, this.#values) })),
    );
    if (first === undefined) return [];
    const { target, event } = first;
    if (fitting.length === 0) tally.addDoubt('other-status', target, event.text, entry.record);
    const rival = others.find((other) => messageOf(other.event) !== messageOf(event));
    if (rival !== undefined) tally.addDoubt('ambiguous', target, describe(rival.target), entry.record);
    this.#noteGaps(target, event, entry.record);
    const kind = this.#kindOf(first, entry);
    if (kind === undefined && mayBeWrittenOnReceipt(first, entry))
      tally.addDoubt('handled', target, target.to.name, entry.record);
    for (const hit of hits) tally.addHit(hit, entry.record, kind ?? '');
    return [{ ...(kind && { kind }), ...event }, undrawnErrorOf(first, event, entry.record) ?? []].flat();
  }

  #noteGaps(target: Target, event: LineEvent, record: LogRecord): void {
    const { tally } = this.#shared;
    const placeholder = missingValueIn(event, target);
    if (placeholder !== undefined) tally.addDoubt('no-value', target, placeholder, record);
    const { from, to } = target;
    if (from.isGroup && event.sender === from.name) tally.addDoubt('no-sender', target, from.name, record);
    else if (to.isGroup && event.receiver === to.name) tally.addDoubt('no-receiver', target, to.name, record);
  }

  /** Undefined unless both ends log this message. */
  #kindOf({ target, event }: ReadHit, { writer }: Entry): End | undefined {
    const { ends, paired } = this.#shared;
    const end = loggedEndOf(target, event, writer);
    if (end === undefined || paired.has(target)) return end;
    ends.getOrInsertComputed(target, () => new Set()).add(end);
    return undefined;
  }
}

/** Of arrows with one label, `sending prepare to Orders` is the one whose ends it names. */
function withNamedEnds(hits: readonly Hit[], text: string): readonly Hit[] {
  if (hits.length < 2 || hits.some(({ phrase }) => phrase !== undefined)) return hits;
  const counts = hits.map(({ target }) => namedEndsIn(text, target));
  return hits.filter((_, at) => counts[at] === Math.max(...counts));
}

/**
 * A line belongs to an arrow of its writer. A proxy is at two arrows with one phrase, and if the backend logs the one
 * between them, the proxy's line is the other.
 */
function hitsOfWriter(hits: readonly Hit[], writer: string): readonly Hit[] {
  const own = hits.filter(({ target }) => endOf(target, writer) !== undefined);
  const left = own.filter(({ target: { loggedBy } }) => loggedBy === undefined || isNamed(loggedBy, writer));
  return left.length > 0 ? left : own;
}

/** An arrow with fields is matched by its type, so `stop xxx (jobId)` does not compete for the line of `stop all (jobId)`. */
function preferLiteral(hits: readonly Hit[], { text }: LogRecord): readonly Hit[] {
  const isAsDrawn = ({ found, target }: Hit): boolean =>
    found.values.size === 0 || withoutRemark(target.text) === text.slice(found.start, found.end);
  const isTyped = ({ target: { contract, messages, template }, phrase }: Hit): boolean =>
    (phrase ?? template) === undefined && messages.every(({ index }) => drawnValuesOf(contract).calls.has(index));
  const literal = hits.filter((hit) => isAsDrawn(hit) || !isTyped(hit));
  return literal.length > 0 ? literal : hits;
}

/** The status in a line that is both a call and its reply is the reply's. */
function withoutStatus(hit: Hit): Hit {
  const values = new Map([...hit.found.values].filter(([name]) => name !== 'status'));
  return { ...hit, found: { ...hit.found, values } };
}

const answers = (reply: Target, call: Target): boolean =>
  reply.contract === call.contract &&
  reply.messages.flatMap(callsOfReply).some((index) => call.messages.some((one) => one.index === index));

type ReadHit = Hit & { readonly event: LineEvent };

/** One phrase for different labels gives an event that each of those arrows matches. */
function withSharedText(hits: readonly ReadHit[]): readonly ReadHit[] {
  const [first, ...others] = hits;
  const phrase = first?.phrase;
  const hasRival = others.some(({ event }) => event.text !== first?.event.text);
  if (phrase === undefined || !hasRival || others.some((one) => one.phrase !== phrase)) return hits;
  return hits.map((hit) => ({ ...hit, event: { ...hit.event, text: sharedTextOf(phrase), isOneWay: false } }));
}

const messageOf = ({ sender, receiver, text }: LineEvent): string => [sender, receiver, text].join('\n');

const describe = ({ from, to, text }: Target): string => `${from.name} -> ${to.name}: ${text}`;
