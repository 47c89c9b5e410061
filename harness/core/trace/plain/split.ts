/** Finds the records of a plain trace as its text arrives, also inside an object such as `{"events": […]}`. */
import type { Findings } from '../findings.ts';
import { splitFinding, syntaxFinding } from '../record-findings.ts';
import { createArraySplitter, type ArraySplitter, type Piece } from '../records.ts';
import { hasMarkerKind, type JsonObject } from '../validate-record.ts';
import { chooseByStart, ENVELOPE_LEVELS_MAX, hasEnvelope, type TextSink } from './detect.ts';
import { eventTest, objectOf } from './event-signs.ts';
import type { FieldMap } from './field-keys.ts';
import { adviceFor } from './guess-fields.ts';
import { createLogSplitter, type PieceSink } from './log-lines.ts';
import { noList, twoLists } from './messages.ts';

/** Receives the parts of a plain trace. */
export interface PlainSink extends PieceSink {
  readonly fields?: FieldMap | undefined;
  /** Tells the list of events from other lists. Default: its items have two of a sender, a receiver and a text. */
  readonly isEventLike?: (value: unknown) => boolean;
  /** Gets the object around the list, without the list's `count` items. */
  readonly takeEnvelope: (envelope: JsonObject, count: number) => void;
  readonly findings: Findings;
}

/** A list that is being read. */
interface List {
  readonly path: readonly string[];
  readonly splitter: ArraySplitter;
  /** Its first items, until one of them shows that it is a list of events. */
  readonly held: Piece[];
  isOfEvents: boolean;
}

/** How many items are kept before the first event of a list. Further ones are other log entries too. */
const HELD_MAX = 100;
/** A character of JSON's structure, the end of a line, or a run of other characters. */
const TOKEN = /["\\{}[\n]|[^"\\{}[\n]+/y;

/** Splits JSON lines, an array, or an object that holds the array. */
export const createPlainSplitter = (charsMax: number, sink: PlainSink): TextSink =>
  chooseByStart(
    (head) => head.length > charsMax,
    (head) =>
      !isOneMappedRecord(head, sink) && hasEnvelope(head.slice(0, 2 * charsMax), charsMax, eventTestOf(sink))
        ? new EnvelopeSplitter(charsMax, sink)
        : createLogSplitter(head, charsMax, sink),
  );

/** A wrong `--field` gets its own error, which an object without events would not. */
const isOneMappedRecord = (head: string, { fields = {} }: PlainSink): boolean =>
  'sender' in fields && !/\[|"events"/.test(head);

const eventTestOf = ({ isEventLike, fields = {} }: PlainSink): ((value: unknown) => boolean) =>
  isEventLike ?? eventTest(fields);

/** Passes on the items of the list of events, and keeps the rest of the object. */
class EnvelopeSplitter implements TextSink {
  readonly #charsMax: number;
  readonly #sink: PlainSink;
  readonly #isEventLike: (value: unknown) => boolean;
  /** The text so far, without the items of its lists. Null once it is too long. */
  #text: string | null = '';
  #place = { line: 1, column: 0 };
  /** For each open object, its latest string. Before a list, that is the list's name. */
  readonly #path: string[] = [];
  #string: string | undefined;
  #isEscaped = false;
  #list: List | undefined;
  #eventsPath: readonly string[] | undefined;
  #count = 0;
  /** The first items of the lists that have no events. */
  readonly #others: Piece[] = [];

  constructor(charsMax: number, sink: PlainSink) {
    this.#charsMax = charsMax;
    this.#sink = sink;
    this.#isEventLike = eventTestOf(sink);
  }

  push(chunk: string): void {
    for (let at = 0; at < chunk.length && this.#text !== null;)
      at = this.#list === undefined ? this.#readToken(chunk, at) : this.#readList(this.#list, chunk, at);
  }

  end(): void {
    const text = this.#text;
    if (text === null) return;
    if (this.#list !== undefined) {
      this.#list.isOfEvents = true;
      this.#list.splitter.end();
      return;
    }
    const envelope = this.#parse(text);
    if (this.#eventsPath === undefined) this.#reportOthers();
    // Of the other lists, only one of links can say that there are more pages.
    this.#sink.takeEnvelope({ ...envelope, '': this.#others.map(itemOf).filter((item) => 'rel' in item) }, this.#count);
  }

  #parse(text: string): JsonObject {
    try {
      return JSON.parse(text) as JsonObject;
    } catch (error) {
      const finding = syntaxFinding({ text, line: 1, column: 1 }, error);
      // The text lacks the lines of its lists, so a place after the first of them is unknown.
      const isPlaced = (finding.line ?? 1) <= text.slice(0, text.indexOf('[')).split('\n').length - 1;
      this.#sink.findings.add(isPlaced ? finding : { ...finding, line: this.#place.line, column: 1 });
      return {};
    }
  }

  #reportOthers(): void {
    const unread = this.#others.find(({ kind }) => kind !== 'record');
    const names = this.#others.map((piece) => Object.keys(itemOf(piece))).find(({ length }) => length > 0);
    if (unread !== undefined) this.#sink.take(unread);
    else if (names !== undefined)
      this.#sink.findings.add(noList(names, adviceFor(this.#others.map(itemOf), this.#sink.fields ?? {})));
  }

  /** Returns the offset at which to go on. */
  #readToken(chunk: string, at: number): number {
    TOKEN.lastIndex = at;
    const token = TOKEN.exec(chunk)?.[0] ?? '';
    if (token === '[' && this.#string === undefined) {
      this.#list = this.#openList();
      this.#keep('[');
      return at;
    }
    if (this.#string === undefined) this.#readStructure(token);
    else this.#readInString(token);
    const { line, column } = this.#place;
    this.#place = token === '\n' ? { line: line + 1, column: 0 } : { line, column: column + token.length };
    this.#keep(token);
    return at + token.length;
  }

  #readStructure(token: string): void {
    if (token === '"') this.#string = '';
    else if (token === '{') this.#path.push('');
    else if (token === '}') this.#path.pop();
  }

  #readInString(token: string): void {
    const isClosed = token === '"' && !this.#isEscaped;
    if (isClosed) this.#path.splice(-1, 1, this.#string ?? '');
    this.#string = isClosed ? undefined : `${this.#string}${token}`;
    this.#isEscaped = token === '\\' && !this.#isEscaped;
  }

  #keep(text: string): void {
    this.#text = `${this.#text}${text}`;
    if (this.#text.length <= this.#charsMax) return;
    this.#text = null;
    this.#sink.findings.add(splitFinding({ kind: 'too-long', line: this.#place.line }, this.#charsMax));
  }

  #openList(): List {
    const take = (piece: Piece): void => {
      this.#takeItem(list, piece);
    };
    const splitter = createArraySplitter(this.#charsMax, take, this.#place);
    const list: List = { path: this.#path.slice(0, ENVELOPE_LEVELS_MAX + 1), splitter, held: [], isOfEvents: false };
    return list;
  }

  #readList({ splitter, held }: List, chunk: string, at: number): number {
    const length = splitter.pushToClose(chunk.slice(at));
    if (length < 0) return chunk.length;
    this.#place = splitter.place();
    this.#list = undefined;
    // A list without events may be a cursor, so it keeps a sign that it had items.
    this.#keep(held.length > 0 ? 'true]' : ']');
    if (this.#others.length < HELD_MAX) this.#others.push(...held);
    return at + length;
  }

  #takeItem(list: List, piece: Piece): void {
    if (list.isOfEvents) {
      this.#count++;
      this.#sink.take(piece);
      return;
    }
    if (list.held.length < HELD_MAX) list.held.push(piece);
    else list.held.splice(-1, 1, piece);
    const mayHoldEvents = list.path.length <= ENVELOPE_LEVELS_MAX && !list.path.includes('attributes');
    const item = itemOf(piece);
    if (mayHoldEvents && (this.#isEventLike(item) || hasMarkerKind(item))) this.#beginEvents(list);
  }

  #beginEvents(list: List): void {
    if (this.#eventsPath !== undefined)
      this.#sink.findings.add(twoLists(this.#eventsPath.join('.'), list.path.join('.')));
    this.#eventsPath ??= list.path;
    list.isOfEvents = true;
    for (const piece of list.held.splice(0)) this.#takeItem(list, piece);
  }
}

const itemOf = (piece: Piece): JsonObject => (piece.kind === 'record' ? objectOf(piece.record.text) : {});
