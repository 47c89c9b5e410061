/** Turns the lines of a file into those that the program wrote: without envelopes and colors, and whole. */
import { withoutColors } from '../../plain/lines/colors.ts';
import { contentsOf, mayHaveEnvelope, type Content } from './envelopes.ts';

/** A line as the program wrote it. `line` is its number in the file. */
export interface Line extends Omit<Content, 'part'> {
  readonly line: number;
}

/** Equal for the lines of one file that are in the order in which they were written. */
export const streamKeyOf = ({ writer, channel }: Pick<Line, 'writer' | 'channel'>): string | undefined =>
  channel === undefined ? writer : `${writer}\n${channel.name}`;

/** Compose's prefix, Docker's time and a template are three. */
const LAYERS_MAX = 4;

/** Whether a line is passed on as it is. */
export const isBare = (body: string): boolean =>
  withoutColors(body) === body && !mayHaveEnvelope(body) && body.trimEnd() === body && !/[\r\n]|^$/.test(body);

/** Follows one file. */
export class LineUnwrapper {
  /** The number of entries in the outermost envelopes so far. */
  contentCount = 0;
  readonly #take: (line: Line) => void;
  readonly #charsMax: number;
  /** By writer and channel: the start of a line that was split. */
  readonly #parts = new Map<string | undefined, Line>();

  constructor(take: (line: Line) => void, charsMax: number) {
    this.#take = take;
    this.#charsMax = charsMax;
  }

  add(line: Line, layers = LAYERS_MAX): void {
    const body = withoutColors(line.body);
    const contents = layers > 0 ? contentsOf(body) : undefined;
    if (layers === LAYERS_MAX) this.contentCount += contents?.length ?? 0;
    if (contents === undefined) this.#split(line, body);
    else for (const content of contents) this.#addContent(line, content, layers - 1);
  }

  /** Passes on the lines whose last part is missing. */
  end(): void {
    for (const line of this.#parts.values()) this.add(line, LAYERS_MAX - 1);
  }

  /** The outermost envelope that has a time or a writer gives it. */
  #addContent(outer: Line, { part, ...inner }: Content, layers: number): void {
    const line = {
      body: inner.body,
      line: outer.line,
      prefix: (outer.prefix ?? '') + (inner.prefix ?? ''),
      writer: outer.writer ?? inner.writer,
      host: outer.host ?? inner.host,
      channel: outer.channel ?? inner.channel,
      stamp: outer.stamp ?? inner.stamp,
      around: outer.around ?? inner.around,
    };
    if (part === undefined) this.add(line, layers);
    else this.#addPart(line, part, layers);
  }

  #addPart(line: Line, { isLast }: NonNullable<Content['part']>, layers: number): void {
    const key = streamKeyOf(line);
    const start = this.#parts.get(key);
    const whole =
      start === undefined ? line : { ...start, body: (start.body + line.body).slice(0, this.#charsMax + 1) };
    this.#parts.delete(key);
    if (isLast) this.add(whole, layers);
    else this.#parts.set(key, whole);
  }

  /** A carriage return lets a terminal overwrite a line, which was written all the same. */
  #split(line: Line, body: string): void {
    const text = body.trimEnd();
    // The line breaks of pretty-printed JSON are white space.
    const hasBreaks = (text.includes('\r') || text.includes('\n')) && !text.startsWith('{');
    if (hasBreaks) for (const one of text.split(/[\r\n]+/)) this.#pass(line, one.trimEnd());
    else this.#pass(line, text);
  }

  #pass(line: Line, body: string): void {
    if (body !== '') this.#take(body === line.body ? line : { ...line, body });
  }
}
