import type { Finding, Findings } from '../../core/trace/findings.ts';
import { type Marker, parseRecord } from '../../core/trace/parse-record.ts';
import { isLogEntry } from '../../core/trace/log-lines/index.ts';
import {
  chooseByStart,
  createPlainSplitter,
  HEAD_CHARS,
  namesEventFields,
  isLastPage,
  lossesIn,
  problemMarker,
  signsOfFullPage,
  signsOfMorePages,
  splitByFormat,
  totalsIn,
  type Total,
  type TextSink,
} from '../../core/trace/plain/index.ts';
import { LINE_CHARS_MAX } from '../../core/trace/read-trace.ts';
import { createRecordSplitter, type Piece, type TraceRecord } from '../../core/trace/records.ts';
import { splitFinding } from '../../core/trace/record-findings.ts';
import type { TraceEvent } from '../../core/trace/types.ts';
import type { JsonObject } from '../../core/trace/validate-record.ts';
import type { Document, Format } from './body.ts';
import { lostEvents } from './failures.ts';
import { hashOf, PlainPages } from './plain-pages.ts';
import { RepeatedEvents } from './repeated-events.ts';
import { lineOfSpan, SpanPages } from './span-pages.ts';
import { type Line, TextPages } from './text-pages.ts';
import type { PollTraceOptions } from './types.ts';

/** What a page says about the rest of the trace. */
export interface PageEnd {
  /** Its sign that there are events beyond those read so far. */
  readonly signOfMore: string | undefined;
  readonly isLast: boolean;
}

/** An object such as `{"logs": [{"level": …}]}` has a logger's entries in place of events. */
const listsLogEntries = (head: string): boolean =>
  /"(?:level|severity)"\s*:/.test(head) && !namesEventFields(head.slice(0, HEAD_CHARS));

/** Merges possibly overlapping pages into one trace, one record per line. Native events are identified by domain and `seq`. */
export class PageMerger {
  /** Number of distinct events so far. */
  events = 0;
  /** Number of events on the current page, including those seen before. */
  eventsOnPage = 0;
  /** Held back, because a later request may still find events that the cursor skipped. */
  endMarker: string | null = null;
  readonly spans: SpanPages;
  readonly #text: TextPages;
  #format: Format = 'json';
  #isAscending = true;
  #lines: string[] = [];
  #cursor: number | null = null;
  #hasConflict = false;
  readonly #plain = new PlainPages((line) => this.#text.jsonOf(line));
  readonly #repeated = new RepeatedEvents();
  /** While a shortened page is read: the texts of its events, and how many are left out after the first. */
  #shortened: { readonly events: string[]; readonly skipped: number } | undefined;
  /** For each new plain event of the current page: whether it is one of our polls. Only the first few are kept. */
  #added: boolean[] = [];
  /** What the latest page said besides its events, and how many it had. */
  #envelope = { fields: {}, count: 0 };
  /** The largest number of events that a page has announced. A later page need not repeat it. */
  #total: Total | undefined;
  #ownEvents = 0;
  /** The number of spans, or of lines of a text, apart from those about our own polls. */
  #documentActivity = 0;
  #lineCount = 0;
  #page = { number: 0, isReread: false };
  readonly #domains = new Map<string, SeenEvents>();
  readonly #markers = new Set<Marker['kind']>();
  readonly #findings: Findings;
  /** The path of the endpoint. */
  readonly #path: string;
  readonly #fields: PollTraceOptions['fields'];

  constructor(findings: Findings, options: PollTraceOptions) {
    this.#fields = options.fields;
    this.#path = new URL(findings.source).pathname;
    this.#findings = findings;
    this.#text = new TextPages(findings.source, options);
    this.spans = new SpanPages(findings.source, options);
  }

  /** The format of the pages so far. Until one has an event, the next may have another. */
  get format(): Format | undefined {
    return this.events > 0 ? this.#format : undefined;
  }

  /** The number of records in the current response. In a log without senders and receivers, each line is one. */
  get recordsOnPage(): number {
    return this.events > 0 ? this.eventsOnPage : this.#text.othersOnPage;
  }

  /** The number of events apart from our own polls and their replies. A system that records those is never quiet. */
  get activity(): number {
    return this.#format === 'json' ? this.events - this.#ownEvents : this.#documentActivity;
  }

  /** The highest `seq` so far, or null if events have none. */
  get cursor(): number | null {
    return this.#cursor ?? this.#plain.cursor;
  }

  /** Some event repeated the identity of an earlier one, with other participants or another label, or a line has gone. */
  get hasConflict(): boolean {
    const { others, othersOnPage } = this.#text;
    const lacksLines = this.events === 0 && othersOnPage > 0 && othersOnPage < others;
    return this.#hasConflict || this.#plain.hasConflict || lacksLines;
  }

  /** Whether the cursor is that of plain events, whose server need not know `after`. */
  get hasPlainCursor(): boolean {
    return this.#plain.cursor !== null;
  }

  /** Whether domains may count independently, so that one cursor cannot cover them all. */
  get hasSeveralCounters(): boolean {
    return (this.#domains.size > 1 && !this.#isAscending) || !this.#plain.isAscending;
  }

  /** Whether any event names a clock domain. */
  get hasNamedDomain(): boolean {
    return this.#domains.size > (this.#domains.has('') ? 1 : 0);
  }

  /** Starts the response to a request for the events after this `seq`, or for all. It may consist of linked pages. */
  startResponse(after: number | null): void {
    this.eventsOnPage = 0;
    this.#page = { number: this.#page.number + 1, isReread: after === null && this.cursor !== null };
    this.#plain.start(after);
    this.#text.start();
    this.spans.start();
  }

  /** Goes back to where the response had this many events, because a page broke off and is requested again. */
  rewind(eventsOnPage: number): void {
    if (eventsOnPage === this.eventsOnPage) return;
    this.#plain.skip(eventsOnPage - this.eventsOnPage);
    this.eventsOnPage = eventsOnPage;
    this.#page.number++;
  }

  /** Returns the sink for the text of the response's next page. */
  startPage(): TextSink {
    this.#added = [];
    this.#envelope = { fields: {}, count: 0 };
    const takeEnvelope = (fields: JsonObject, count: number): void => {
      this.#envelope = { fields, count };
    };
    const sink = { take: this.#addPlainPiece.bind(this), takeEnvelope, findings: this.#findings, fields: this.#fields };
    return splitByFormat(
      createRecordSplitter(LINE_CHARS_MAX, this.#addPiece.bind(this), this.#lineCount + 1),
      chooseByStart(
        (head) => head.length >= HEAD_CHARS,
        (head) =>
          createPlainSplitter(LINE_CHARS_MAX, { ...sink, ...(listsLogEntries(head) && { isEventLike: isLogEntry }) }),
      ),
      this.#fields,
    );
  }

  /** Like `startPage`, but reads the page only at its end, and skips what the previous response had too. */
  startBufferedPage(): TextSink {
    const splitter = this.startPage();
    // A linked page continues the response, so its events are new whatever their text.
    if (this.eventsOnPage > 0) return splitter;
    const chunks: string[] = [];
    const end = (): void => {
      const page = this.#repeated.shorten(chunks.join(''));
      const events: string[] = [];
      this.#shortened = { events, skipped: page.skipped };
      splitter.push(page.text);
      splitter.end();
      this.#shortened = undefined;
      this.#repeated.remember(page, events);
    };
    return { push: (chunk) => void chunks.push(chunk), end };
  }

  /** Adds the response's next page, which is not events in JSON. Returns why it cannot be read. */
  async addDocument({ format, content }: Document): Promise<Finding | null> {
    this.#format = format;
    if (format === 'spans') return this.#addSpans(content);
    const lines = await this.#text.read(content);
    if ('code' in lines) return lines;
    for (const line of lines) this.#addTextLine(line);
    return null;
  }

  async #addSpans(content: Buffer): Promise<Finding | null> {
    const { added, count, envelope, errors } = await this.spans.read(content);
    this.#envelope = { fields: envelope, count };
    this.eventsOnPage += count;
    this.events = Math.max(this.events, this.eventsOnPage);
    for (const span of added) this.#addDocumentLine(lineOfSpan(span));
    return errors[0] ?? null;
  }

  #addTextLine({ kind, text }: Line): void {
    if (kind === 'marker') this.#addPiece({ kind: 'record', record: { text, line: this.#lineCount + 1, column: 1 } });
    else if (kind !== 'event' || this.#addTextEvent(text)) this.#addDocumentLine(text);
  }

  /** Returns whether the event is new. */
  #addTextEvent(text: string): boolean {
    const isNew = this.#plain.add(text);
    this.eventsOnPage++;
    this.events += Number(isNew);
    return isNew;
  }

  #addDocumentLine(text: string): void {
    const isOwnPoll = ['"', '?', ' '].some((end) => `${text} `.includes(this.#path + end));
    this.#documentActivity += Number(!isOwnPoll || this.#path === '/');
    this.#addLine(`${text}\n`);
  }

  /** Ends a page. `query` is that of its URL, which may have its limit. */
  endPage(headers: JsonObject, query: JsonObject): PageEnd {
    const { fields, count } = this.#envelope;
    if (this.#added.length <= 2 && this.#added.filter(Boolean).length === 1) this.#ownEvents += this.#added.length;
    for (const title of lossesIn(fields)) this.addLoss(title);
    const records = this.events || this.#text.othersOnPage;
    const known = records + this.#markers.size + Number(this.endMarker !== null);
    const totals = [this.#total ?? [], totalsIn(fields), totalsIn(headers)].flat();
    [this.#total] = totals.filter((total) => total.count > known).sort((a, b) => b.count - a.count);
    const [signOfMore = this.#total?.sign] = [
      ...signsOfMorePages(fields, known, count),
      ...signsOfMorePages(headers, known, this.recordsOnPage),
      ...(this.endMarker === null ? this.#signsOfFullPage(headers, query) : []),
    ];
    return { signOfMore, isLast: this.endMarker !== null || isLastPage({ fields, headers }, this.events) };
  }

  /** The limit of a text may count its events, or any of its other lines too. */
  #signsOfFullPage(headers: JsonObject, query: JsonObject): readonly string[] {
    const { fields, count } = this.#envelope;
    const least = Math.max(count, this.eventsOnPage);
    const numbers = [headers, query].flatMap((values) => Object.values(values).map(Number));
    const lengths = numbers.filter((length) => length > least && length <= least + this.#text.othersOnPage);
    return [least, ...lengths].flatMap((length) => signsOfFullPage({ fields, headers, query }, length));
  }

  /** Says that events are missing. Only JSON gets a marker, since any line may mean something in a log. */
  addLoss(title: string): void {
    if (this.#markers.has('problem')) return;
    this.#markers.add('problem');
    if (this.#format === 'json') this.#addLine(lineOf(problemMarker(title).record));
    else this.#findings.add(lostEvents(title));
  }

  /** Removes and returns the lines that are new since the last call. */
  drain(): string {
    const text = this.#lines.join('');
    this.#lines = [];
    return text;
  }

  #addPlainPiece(piece: Piece): void {
    if (piece.kind !== 'record' || isMarker(piece.record)) {
      this.#addPiece(piece);
      return;
    }
    const line = lineOf(piece.record);
    this.#format = 'json';
    this.eventsOnPage++;
    const isNew = this.#plain.add(line);
    this.#noteEvent(piece.record);
    if (!isNew) return;
    if (this.#added.length <= 2) this.#added.push(line.includes(`${this.#path}"`));
    this.events++;
    this.#addLine(line);
  }

  #noteEvent({ text }: TraceRecord): void {
    if (this.#shortened?.events.push(text) !== 1) return;
    this.eventsOnPage += this.#shortened.skipped;
    this.#plain.skip(this.#shortened.skipped);
  }

  #addLine(line: string): void {
    this.#lines.push(line);
    this.#lineCount++;
  }

  #addPiece(piece: Piece): void {
    if (piece.kind !== 'record') {
      this.#findings.add(splitFinding(piece, LINE_CHARS_MAX));
      return;
    }
    const parsed = parseRecord(piece.record, this.eventsOnPage + 1);
    const line = lineOf(piece.record);
    if (parsed.kind === 'bad') parsed.findings.forEach(this.#findings.add);
    else if (
      parsed.kind === 'event' ? this.#addEvent(parsed.event, parsed.hasSeq) : this.#addMarker(parsed.marker, line)
    )
      this.#addLine(line);
    if (parsed.kind === 'event') this.#noteEvent(piece.record);
  }

  /** Returns whether the marker belongs in the output now. */
  #addMarker({ kind }: Marker, line: string): boolean {
    if (kind === 'end') this.endMarker = line;
    // On a reread, ignore a problem marker at the start. It says that the oldest events were dropped, and an earlier
    // page has already delivered those.
    const isStale = this.#page.isReread && this.eventsOnPage === 0 && !this.hasNamedDomain;
    if (kind === 'end' || isStale || this.#markers.has(kind)) return false;
    this.#markers.add(kind);
    return true;
  }

  /** Returns whether the event is new. */
  #addEvent(event: TraceEvent, hasSeq: boolean): boolean {
    const { seq, domain = '' } = event;
    this.#format = 'json';
    this.eventsOnPage++;
    const seen = this.#domains.get(domain) ?? new SeenEvents();
    this.#domains.set(domain, seen);
    const fingerprint = fingerprintOf(event);
    const known = seen.find(seq);
    // A seq used twice on the first page cannot be an overlap. It is kept, and the trace reader reports it.
    if (known !== undefined && this.#page.number > 1) {
      this.#hasConflict ||= known !== fingerprint;
      return false;
    }
    seen.add(seq, fingerprint);
    this.events++;
    if (seq <= (this.#cursor ?? -1)) this.#isAscending = false;
    else if (hasSeq) this.#cursor = seq;
    return true;
  }
}

const lineOf = ({ text }: TraceRecord): string => `${text.trim().replace(/[\r\n]+/gu, ' ')}\n`;

const isMarker = (record: TraceRecord): boolean =>
  /"(?:begin|end|problem)"/.test(record.text) && parseRecord(record).kind === 'marker';

/** A hash of the fields that are fixed when a message is sent. A source may add the receipt later. */
const fingerprintOf = ({ from, to, label, id = '' }: TraceEvent): number => hashOf(`${from}\n${to}\n${label}\n${id}`);

/** Fingerprints by `seq`. Ascending values, the usual case, go into sorted arrays, which are much smaller than a Map. */
class SeenEvents {
  readonly #seqs: number[] = [];
  readonly #fingerprints: number[] = [];
  readonly #late = new Map<number, number>();

  add(seq: number, fingerprint: number): void {
    if (seq <= (this.#seqs.at(-1) ?? -1)) this.#late.set(seq, fingerprint);
    else {
      this.#seqs.push(seq);
      this.#fingerprints.push(fingerprint);
    }
  }

  find(seq: number): number | undefined {
    let low = 0;
    let high = this.#seqs.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#seqs[middle] ?? Infinity) < seq) low = middle + 1;
      else high = middle;
    }
    return this.#seqs[low] === seq ? this.#fingerprints[low] : this.#late.get(seq);
  }
}
