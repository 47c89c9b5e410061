/** One JSON text of a trace and where it starts. `column` is 1-based, in UTF-16 code units. */
export interface TraceRecord {
  readonly text: string;
  readonly line: number;
  readonly column: number;
}

export type Piece =
  /** `isLast`: the input ended before the record's terminator, so it may be truncated. */
  | { readonly kind: 'record'; readonly record: TraceRecord; readonly isLast?: boolean }
  /** `start`: of a line, as much as the limit allows. */
  | { readonly kind: 'too-long'; readonly line: number; readonly start?: string }
  | { readonly kind: 'stray'; readonly line: number; readonly column: number; readonly text: string }
  | { readonly kind: 'unclosed'; readonly line: number };

export interface RecordSplitter {
  readonly push: (chunk: string) => void;
  /** Ends the input and emits any pending record. Returns the number of the line after the last one. */
  readonly end: () => number;
}

/**
 * Splits a trace into records as its text arrives: one per line (NDJSON), pretty-printed objects, or the elements of
 * one JSON array. The first non-blank character decides the format. At most one record, of at most `charsMax`
 * characters, is buffered.
 */
export function createRecordSplitter(
  charsMax: number,
  emit: (piece: Piece) => void,
  firstLine: number,
): RecordSplitter {
  let splitter: RecordSplitter | null = null;
  let line = firstLine;
  return {
    push(chunk) {
      if (splitter !== null) {
        splitter.push(chunk);
        return;
      }
      const first = chunk.search(/[^\s\u001e]/);
      if (first < 0) {
        line += newlinesIn(chunk);
        return;
      }
      splitter =
        chunk[first] === '['
          ? createArraySplitter(charsMax, emit, { line, column: 0 })
          : createLineSplitter(charsMax, emit, line);
      splitter.push(chunk);
    },
    end: () => splitter?.end() ?? line + 1,
  };
}

/** Splits lines, whatever the first one begins with. */
export function createLineSplitter(charsMax: number, emit: (piece: Piece) => void, firstLine: number): RecordSplitter {
  let line = firstLine;
  let pending = '';
  let skipping = false;
  const joiner = new LineJoiner(charsMax, emit);

  const take = (part: string): void => {
    if (skipping) return;
    if (pending.length + part.length <= charsMax) {
      pending += part;
      return;
    }
    skipping = true;
    emit({ kind: 'too-long', line, start: `${(pending + part).slice(0, charsMax)}…` });
    pending = '';
  };
  const finishLine = (isLast = false): void => {
    joiner.addLine(pending, line, isLast);
    pending = '';
    skipping = false;
  };
  return {
    push(chunk) {
      let from = 0;
      for (let newline = chunk.indexOf('\n'); newline >= 0; newline = chunk.indexOf('\n', from)) {
        take(chunk.slice(from, newline));
        finishLine();
        line++;
        from = newline + 1;
      }
      take(chunk.slice(from));
    },
    end() {
      finishLine(true);
      return line + 1;
    },
  };
}

/** Whether a line starts a JSON object that continues on the next line. */
export const opensMultilineRecord = (text: string): boolean =>
  !text.endsWith('}') &&
  /^[\s\u001e]*\{/.test(text) &&
  /[{[,:]/.test(text.trimEnd().slice(-1)) &&
  scanBraces(text, 0).depth > 0;

/** Follows the braces of one line, outside strings. `end` is the offset at which the depth returns to 0, or the line's length. */
function scanBraces(text: string, depthBefore: number): { readonly depth: number; readonly end: number } {
  let depth = depthBefore;
  let inString = false;
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === QUOTE) inString = !inString;
    else if (inString) index += code === BACKSLASH ? 1 : 0;
    else if (code === OPEN_BRACE) depth++;
    else if (code === CLOSE_BRACE && --depth === 0) return { depth, end: index + 1 };
  }
  return { depth, end: text.length };
}

/** An object whose closing brace has not been read. `text` is null once it exceeds the length limit. */
interface OpenRecord {
  text: string | null;
  depth: number;
  readonly line: number;
  readonly column: number;
}

/** Emits each line as a record, except that the lines of a pretty-printed object are joined. */
class LineJoiner {
  #open: OpenRecord | null = null;
  readonly #charsMax: number;
  readonly #emit: (piece: Piece) => void;

  constructor(charsMax: number, emit: (piece: Piece) => void) {
    this.#charsMax = charsMax;
    this.#emit = emit;
  }

  addLine(text: string, line: number, isLast: boolean): void {
    // A brace at the margin starts a new record, so that one truncated line does not swallow the rest of the file.
    const startsRecord = text.charCodeAt(0) === OPEN_BRACE;
    if (startsRecord) this.#close(false);
    const isPlain = this.#open === null && text.charCodeAt(0) > SPACE && text.charCodeAt(0) < OPEN_BRACE;
    if (isPlain || (startsRecord && text.charCodeAt(text.length - 1) === CLOSE_BRACE))
      this.#emit({ kind: 'record', record: { text, line, column: 1 }, isLast });
    else this.#addOtherLine(text, line, isLast);
  }

  #addOtherLine(text: string, line: number, isLast: boolean): void {
    const offset = this.#open === null ? 0 : this.#continue(this.#open, text);
    // RFC 7464 (JSON text sequences) writes a record separator before each record.
    const blanks = text.slice(offset).search(offset === 0 ? /[^\s\u001e]/ : /[^\s,]/);
    if (blanks >= 0) {
      const record = { text: text.slice(offset + blanks), line, column: offset + blanks + 1 };
      if (opensMultilineRecord(record.text)) this.#open = { ...record, depth: scanBraces(record.text, 0).depth };
      else this.#emit({ kind: 'record', record, isLast });
    }
    if (isLast) this.#close(true);
  }

  /** Returns how many characters of the line belong to the open record. */
  #continue(open: OpenRecord, text: string): number {
    const { depth, end } = scanBraces(text, open.depth);
    open.depth = depth;
    open.text =
      open.text === null || open.text.length + end >= this.#charsMax ? null : `${open.text}\n${text.slice(0, end)}`;
    if (depth === 0) this.#close(false);
    return end;
  }

  #close(isLast: boolean): void {
    if (this.#open === null) return;
    const { text, line, column } = this.#open;
    this.#open = null;
    this.#emit(text === null ? { kind: 'too-long', line } : { kind: 'record', record: { text, line, column }, isLast });
  }
}

/** The line of the character that was read last, and its column. */
export interface Place {
  readonly line: number;
  readonly column: number;
}

/** Also splits an array that is part of a longer text. */
export interface ArraySplitter extends RecordSplitter {
  /** Like `push`, but stops after the array. Returns the offset after it, or -1 if the array goes on. */
  readonly pushToClose: (chunk: string) => number;
  readonly place: () => Place;
}

/** The usual element: an object on one line, without nesting and escapes. */
const FLAT_OBJECT = /\{[^"{}[\]\n]*(?:"[^"\\\n]*"[^"{}[\]\n]*){0,200}\}/y;

const PLAIN_CHARS = /[^"\\\n]+/y;

/**
 * Splits a JSON array into its elements by counting brackets outside strings. Validating an element is left to the JSON
 * parser.
 */
export function createArraySplitter(charsMax: number, emit: (piece: Piece) => void, before: Place): ArraySplitter {
  let { line, column } = before;
  let state: 'before' | 'between' | 'element' | 'after' = 'before';
  let depth = 0;
  let inString = false;
  let escaped = false;
  let strayTold = false;
  let start = { line, column };
  /** The part of the current element from earlier chunks; null once it is too long. */
  let pending: string | null = '';
  /** Where the element continues in the current chunk. */
  let from = 0;

  const append = (part: string): void => {
    if (pending === null) return;
    pending += part;
    if (pending.length <= charsMax) return;
    pending = null;
    emit({ kind: 'too-long', line: start.line });
  };
  const finishElement = (rest: string, isLast = false): void => {
    append(rest);
    if (pending !== null)
      emit({ kind: 'record', record: { text: pending, line: start.line, column: start.column }, isLast });
    pending = '';
  };
  /** Returns the offset of the last character that was read. */
  const readInString = (code: number, chunk: string, index: number): number => {
    if (escaped) escaped = false;
    else if (code === BACKSLASH) escaped = true;
    else if (code === QUOTE) inString = false;
    else return skip(PLAIN_CHARS, chunk, index);
    return index;
  };
  const readInElement = (code: number, chunk: string, index: number): void => {
    if (depth === 0 && (code === COMMA || code === CLOSE_BRACKET)) {
      finishElement(chunk.slice(from, index));
      state = code === COMMA ? 'between' : 'after';
    } else if (code === QUOTE) inString = true;
    else if (code === OPEN_BRACE || code === OPEN_BRACKET) depth++;
    // An extra closing bracket must not make the depth negative, which would hide the end of the array.
    else if (code === CLOSE_BRACE || code === CLOSE_BRACKET) depth = Math.max(0, depth - 1);
  };
  const readOutside = (code: number, chunk: string, index: number): void => {
    if (isBlank(code)) return;
    if (state === 'before' && code === OPEN_BRACKET) state = 'between';
    else if (state === 'between' && code === CLOSE_BRACKET) state = 'after';
    else if (state === 'between' && code !== COMMA) {
      state = 'element';
      start = { line, column };
      from = index;
      readInElement(code, chunk, index);
    } else if (state !== 'between' && !strayTold) {
      strayTold = true;
      emit({ kind: 'stray', line, column, text: chunk.charAt(index) });
    }
  };
  /** Skips what a pattern without line feeds matches here. Returns the offset of the last character that was read. */
  const skip = (pattern: RegExp, chunk: string, index: number): number => {
    pattern.lastIndex = index;
    if (!pattern.test(chunk)) return index;
    column += pattern.lastIndex - 1 - index;
    return pattern.lastIndex - 1;
  };
  const skipFlatObject = (chunk: string, index: number): number => {
    const last = skip(FLAT_OBJECT, chunk, index);
    if (last > index) depth = 0;
    return last;
  };
  const read = (chunk: string, stop?: typeof state): number => {
    from = 0;
    for (let index = 0; index < chunk.length; index++) {
      const code = chunk.charCodeAt(index);
      column++;
      if (inString) index = readInString(code, chunk, index);
      else if (state === 'element') readInElement(code, chunk, index);
      else {
        readOutside(code, chunk, index);
        if (depth === 1) index = skipFlatObject(chunk, index);
      }
      if (code === NEWLINE) {
        line++;
        column = 0;
      }
      if (state === stop) return index + 1;
    }
    if (state === 'element') append(chunk.slice(from));
    return -1;
  };
  return {
    push: (chunk) => void read(chunk),
    pushToClose: (chunk) => read(chunk, 'after'),
    place: () => ({ line, column }),
    end() {
      if (state === 'element') finishElement('', true);
      if (state !== 'after') emit({ kind: 'unclosed', line });
      return line + 1;
    },
  };
}

const SPACE = 0x20;
const [NEWLINE, QUOTE, COMMA, OPEN_BRACKET, BACKSLASH, CLOSE_BRACKET, OPEN_BRACE, CLOSE_BRACE] = [
  0x0a, 0x22, 0x2c, 0x5b, 0x5c, 0x5d, 0x7b, 0x7d,
];

const isBlank = (code: number): boolean => code <= 0x20;

/** The number of line feeds in a text. */
export function newlinesIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
