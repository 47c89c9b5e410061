/** Joins the lines of a log into records. It needs no diagram. */
import { getOrCompute } from '../../../base/collections/index.ts';
import { LEVELS } from '../../../base/words/index.ts';
import { hasStamp, stampOf, stampOfRecord } from './stamps.ts';
import type { Line } from './unwrap.ts';

/** A logger without times still begins each record with its level. */
export const LEVEL_AT_START = new RegExp(String.raw`^\[?(?:${LEVELS})\b`);
const JSON_ENTRY = /"(?:msg|message|level|time|ts|timestamp)"\s*:.*\}$/;
/** The functions in a stack trace are no events. */
const STACK_FRAME =
  /^\s+(?:at [\w$.<>/ [\]`@+|,-]+(?:\(.*\)|:\d+:\d+)(?: ~?\[.*\]| in .*:line \d+)?|File ".*", line \d+.*)$/;

/** Gin lists its routes when it starts, in the form of requests. */
const GIN_ROUTE = /^\[GIN-debug\] [A-Z]+ +\/\S* +--> /;

/** The first lines of the loggers that write their message below it. The group is the part to keep. */
const HEADERS = [
  // .NET's console, and the scopes below that line.
  /^(.{0,40}?\b(?:trce|dbug|info|warn|fail|crit): [\w.+`<>]+\[-?\d+\](?: +=> .*)?)$/,
  // java.util.logging ends with the name of the method, which is not a part of the message.
  /^(\S{3,5} \d\d?, \d{4} \d\d?:\d\d:\d\d(?:\s[AP]M)? [\w.$]+)(?: [\w$<>]+)?$/,
];
const HEADER = new RegExp(HEADERS.map(({ source }) => source).join('|'));
const HEADER_CHARS_MAX = 500;
/** syslog's line for equal lines above it. rsyslog quotes the message again. */
const REPEATS = /(?:last )?message repeated ([1-9]\d{0,4}) times?(?:: \[ ?(.*)\]| ---)?$/;

/** Further lines of a record are records of their own. */
const RECORD_CHARS_MAX = 100_000;
/** So many lines show whether a log has times. */
const FIRST_LINES = 2000;

/** Whether enough lines have a time, so that a line without one continues a record. A stack trace may be long. */
export function hasTimes(lines: readonly string[]): boolean {
  const first = lines.slice(0, FIRST_LINES).filter((line) => /^\S/.test(line));
  const count = first.filter(hasStamp).length;
  return count > 1 && 20 * count > first.length;
}

/** Whether a logger wrote a text: half of its lines that are not indented have a time, or its first one does. */
export function isTimedText(text: string): boolean {
  const lines = text.split('\n', FIRST_LINES).filter((line) => /^\S/.test(line));
  const areTimed = lines.map((line) => stampOfRecord(line) !== undefined);
  return !text.includes('\0') && (areTimed[0] === true || 2 * areTimed.filter(Boolean).length > lines.length);
}

/** A record that may still get lines. Its body has a line feed for each line of the file, and `\r` within one. */
interface Open {
  readonly first: Line;
  body: string;
  lastLine: number;
}

/** Holds the latest record of each writer until its next one begins. */
export class RecordJoiner {
  readonly #take: (record: Line) => void;
  readonly #writers = new Map<string | undefined, { open: Open | undefined }>();
  #first: Line[] | undefined = [];
  #isTimed = false;

  constructor(take: (record: Line) => void) {
    this.#take = take;
  }

  add(line: Line): void {
    if (this.#first === undefined) this.#join(line);
    else if (this.#first.push(line) === FIRST_LINES) this.#begin(this.#first);
  }

  /** Passes on the records that are open. More lines may follow. */
  flush(): void {
    if (this.#first !== undefined) this.#begin(this.#first);
    for (const { open } of this.#writers.values()) this.#close(open);
    this.#writers.clear();
  }

  #begin(lines: readonly Line[]): void {
    this.#first = undefined;
    this.#isTimed = hasTimes(lines.map(({ body }) => body));
    for (const line of lines) this.#join(line);
  }

  #join(line: Line): void {
    if (STACK_FRAME.test(line.body) || GIN_ROUTE.test(line.body)) return;
    const writer = getOrCompute(this.#writers, line.writer, () => ({ open: undefined }));
    writer.open = writer.open === undefined ? opened(line) : this.#behind(writer.open, line);
  }

  /** The record that is open after this line. */
  #behind(above: Open, line: Line): Open {
    const { body } = line;
    const repeats = body.includes(' repeated ') ? REPEATS.exec(body) : null;
    if (repeats !== null) return this.#repeated(above, line, repeats);
    const header = mayBeMessage(body) ? headerOf(above.body) : undefined;
    if (header !== undefined) return opened({ ...line, body: `${header} ${body.trimStart()}` });
    if (this.#continues(above, line)) return appended(above, line);
    this.#close(above);
    return opened(line);
  }

  #continues(above: Open, { body, stamp }: Line): boolean {
    const needsTime = this.#isTimed || (above.first.stamp !== undefined && stamp === undefined);
    return needsTime && !startsRecord(body) && above.body.length <= RECORD_CHARS_MAX;
  }

  /** The repeats have the place and the time of the line that counts them. */
  #repeated(above: Open, own: Line, { 1: count, 2: quoted, index }: RegExpExecArray): Open {
    const { body, line, stamp = stampOf(body) } = own;
    const repeat = opened(
      quoted === undefined
        ? { ...above.first, body: above.body, line, stamp }
        : { ...own, body: body.slice(0, index) + quoted },
    );
    this.#close(above);
    for (let left = Number(count) - 1; left > 0; left--) this.#close(repeat);
    return repeat;
  }

  #close(open: Open | undefined): void {
    if (open !== undefined) this.#take(open.body === open.first.body ? open.first : { ...open.first, body: open.body });
  }
}

const opened = (first: Line): Open => ({ first, body: first.body, lastLine: first.line });

function appended(open: Open, { body, line }: Line): Open {
  open.body += ('\n'.repeat(line - open.lastLine) || '\r') + body;
  open.lastLine = line;
  return open;
}

/** Below such a first line, the message is indented, or begins with its level. */
const mayBeMessage = (body: string): boolean => /^(?:\s|[A-Z]+: )/.test(body);

function headerOf(body: string): string | undefined {
  return body.length > HEADER_CHARS_MAX ? undefined : HEADER.exec(body)?.slice(1).find(Boolean);
}

const startsRecord = (body: string): boolean =>
  hasStamp(body) || LEVEL_AT_START.test(body.trimStart()) || JSON_ENTRY.test(body.slice(-2000));
