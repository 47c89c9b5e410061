/** Turns the text of one file into records: it splits the lines, unwraps them, and joins those that belong together. */
import { createFindings, type Findings } from '../../findings.ts';
import { chooseByStart, type TextSink } from '../../plain/detect.ts';
import { objectOf } from '../../plain/event-signs.ts';
import { lossesIn, problemMarker, signsOfFullPage, signsOfMorePages } from '../../plain/more-pages.ts';
import { createPlainSplitter } from '../../plain/split.ts';
import type { Piece } from '../../records.ts';
import { RecordTaker } from '../../take-records.ts';
import type { TakerLimits } from '../../record-options.ts';
import { hasMarkerKind, isObject, type JsonObject } from '../../validate-record.ts';
import { ByShape } from '../plans/by-shape.ts';
import type { LineShapes } from '../plans/line-shapes.ts';
import { RecordJoiner } from './join.ts';
import { isLokiResponse, isLokiStream, LOKI_STREAM_CHARS_MAX, signsOfLokiLimit } from './loki-streams.ts';
import { lossIn } from './losses.ts';
import { withoutShape, type ShapedLine } from './shaped-lines.ts';
import { isBare, LineUnwrapper, type Line } from './unwrap.ts';

/** So much of a file shows whether it is a response of Loki. */
const HEAD_CHARS = 1000;
const CLOUDWATCH_ADVICE = '; aws logs get-log-events always sets it, so use filter-log-events';
const MARKER_START = /^\{\s*"kind"/;
const MESSAGE_FIELD = /^(?:@?(?:msg|message|event|log|line|text)|@mt?|resourceLogs)$/i;

/** Whether an item of a list was written by a logger. */
export const isLogEntry = (value: unknown): boolean =>
  isObject(value) && (isLokiStream(value) || Object.keys(value).some((name) => MESSAGE_FIELD.test(name)));

const isMarker = (text: string): boolean => MARKER_START.test(text) && hasMarkerKind(objectOf(text));

/** Gets the text in chunks. */
export class LogFile implements TextSink {
  readonly findings: Findings;
  /** Follows the markers and the limits. */
  readonly taker: RecordTaker;
  /** The last line has no line break, and is no whole JSON object. */
  isCut = false;
  readonly #limits: TakerLimits;
  readonly #splitter: TextSink;
  readonly #unwrapper: LineUnwrapper;
  readonly #joiner: RecordJoiner;
  readonly #shapes: LineShapes;
  readonly #losses = new ByShape((body) => ({ loss: lossIn(body) }));
  readonly #bareness = new ByShape((body) => ({ isBare: isBare(body) }));
  #wasWrapped = false;
  #fullPage: readonly string[] = [];

  constructor(source: string, limits: TakerLimits, shapes: LineShapes, take: (record: ShapedLine) => void) {
    this.findings = createFindings(source);
    this.taker = new RecordTaker(this.findings, limits, { take: () => undefined });
    this.#limits = limits;
    this.#shapes = shapes;
    this.#joiner = new RecordJoiner(take);
    this.#unwrapper = new LineUnwrapper(this.#takeUnwrapped.bind(this), limits.lineCharsMax);
    this.#splitter = chooseByStart((head) => head.length >= HEAD_CHARS, this.#splitterFor.bind(this));
  }

  push(chunk: string): void {
    this.#splitter.push(chunk);
  }

  end(): void {
    this.#splitter.end();
    this.#unwrapper.end();
    this.#joiner.flush();
    for (const title of this.taker.isEnded ? [] : this.#fullPage) this.taker.takePiece(problemMarker(title));
  }

  /** Counts a record that some diagram needs. False, with an error, if it is past a limit. */
  admits({ body, line }: Line): boolean {
    if (body.length < this.#limits.lineCharsMax) return this.taker.count(line);
    this.taker.takePiece({ kind: 'too-long', line });
    return false;
  }

  #splitterFor(head: string): TextSink {
    const sink = {
      findings: this.findings,
      isEventLike: isLogEntry,
      takeEnvelope: this.#takeEnvelope.bind(this),
      forLines: () => this.#takeLine.bind(this),
      take: this.#takeItem.bind(this),
    };
    if (!isLokiResponse(head)) return createPlainSplitter(this.#limits.lineCharsMax, sink);
    const takeEnvelope = (): void => void (this.#fullPage = signsOfLokiLimit(this.#unwrapper.contentCount));
    return createPlainSplitter(LOKI_STREAM_CHARS_MAX, { ...sink, takeEnvelope });
  }

  /** Each item of a list is a record. */
  #takeItem(piece: Piece): void {
    this.#takeLine(piece);
    this.#joiner.flush();
  }

  #takeLine(piece: Piece): void {
    if (piece.kind === 'too-long' && piece.start !== undefined) {
      this.#unwrapper.add({ body: piece.start, line: piece.line }, 0);
    } else if (piece.kind !== 'record' || isMarker(piece.record.text)) {
      this.#joiner.flush();
      this.taker.takePiece(piece);
    } else this.#takeText(piece);
  }

  #takeText({ record: { text, line, column }, isLast }: Extract<Piece, { kind: 'record' }>): void {
    this.isCut = isLast === true && Object.keys(objectOf(text)).length === 0;
    // The last line of a log that is still being written may end inside a value.
    if (this.isCut && this.#limits.partial === true) return;
    const body = text.endsWith('\r') ? text.slice(0, -1) : text;
    this.#takeWhole({ body: column > 1 && !body.startsWith('{') ? ` ${body}` : body, line });
  }

  /** In a log with envelopes, only their contents get a shape. */
  #takeWhole(line: Line): void {
    const shaped = this.#wasWrapped ? undefined : this.#withShape(line);
    if (shaped !== undefined && this.#bareness.of(shaped.shape, line.body).isBare) this.#takeShaped(shaped);
    else this.#unwrapper.add(line);
  }

  #takeUnwrapped(line: Line): void {
    this.#wasWrapped = line.prefix !== undefined;
    this.#takeShaped(this.#withShape(line));
  }

  #withShape(line: Line): ShapedLine {
    const shaped = withoutShape(line);
    shaped.shape = this.#shapes.numberOf(shaped);
    return shaped;
  }

  #takeShaped(shaped: ShapedLine): void {
    const { line } = shaped;
    const { loss } = this.#losses.of(shaped.shape, line.body);
    if (loss !== undefined) this.taker.takePiece(problemMarker(loss, line.line));
    this.#joiner.add(shaped);
  }

  #takeEnvelope(envelope: JsonObject, count: number): void {
    this.#fullPage = signsOfFullPage(envelope, count);
    const advice = 'nextForwardToken' in envelope ? CLOUDWATCH_ADVICE : '';
    for (const title of [...lossesIn(envelope), ...signsOfMorePages(envelope, count).map((sign) => sign + advice)])
      this.taker.takePiece(problemMarker(title));
  }
}
