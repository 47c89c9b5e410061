/** Joins the lines of a log into records. It needs no diagram. */
import { LEVELS } from '../../../base/words/index.ts';
import { ByShape } from '../plans/by-shape.ts';
import { withoutShape, type ShapedLine } from './shaped-lines.ts';
import { hasStamp, stampOf, stampOfRecord } from './stamps.ts';
import { streamKeyOf, type Line } from './unwrap.ts';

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
  readonly first: ShapedLine;
  body: string;
  lastLine: number;
}

/** What a line says about its place in a record. */
interface Role {
  readonly isDropped: boolean;
  readonly mayRepeat: boolean;
  readonly mayBeMessage: boolean;
  readonly startsRecord: boolean;
}

/** Holds the latest record of each writer until its next one begins. */
export class RecordJoiner {
  readonly #take: (record: ShapedLine) => void;
  readonly #writers = new Map<string | undefined, Open>();
  readonly #roles = new ByShape(roleOf);
  #first: ShapedLine[] | undefined = [];
  #isTimed = false;

  constructor(take: (record: ShapedLine) => void) {
    this.#take = take;
  }

  add(line: ShapedLine): void {
    if (this.#first === undefined) this.#join(line);
    else if (this.#first.push(line) === FIRST_LINES) this.#begin(this.#first);
  }

  /** Passes on the records that are open. More lines may follow. */
  flush(): void {
    if (this.#first !== undefined) this.#begin(this.#first);
    for (const open of this.#writers.values()) this.#close(open);
    this.#writers.clear();
  }

  #begin(lines: readonly ShapedLine[]): void {
    this.#first = undefined;
    this.#isTimed = hasTimes(lines.map(({ line }) => line.body));
    for (const line of lines) this.#join(line);
  }

  #join(shaped: ShapedLine): void {
    const writer = streamKeyOf(shaped.line);
    const role = this.#roles.of(shaped.shape, shaped.line.body);
    if (role.isDropped) return;
    const above = this.#writers.get(writer);
    this.#writers.set(writer, above === undefined ? opened(shaped) : this.#behind(above, shaped, role));
  }

  /** The record that is open after this line. */
  #behind(above: Open, shaped: ShapedLine, role: Role): Open {
    const { line } = shaped;
    const repeats = role.mayRepeat ? REPEATS.exec(line.body) : null;
    if (repeats !== null) return this.#repeated(above, line, repeats);
    const header = role.mayBeMessage ? headerOf(above.body) : undefined;
    if (header !== undefined) return opened(withoutShape({ ...line, body: `${header} ${line.body.trimStart()}` }));
    if (!role.startsRecord && this.#mayContinue(above, line)) return appended(above, line);
    this.#close(above);
    return opened(shaped);
  }

  #mayContinue({ first, body }: Open, { stamp, body: added }: Line): boolean {
    const needsTime = this.#isTimed || (first.line.stamp !== undefined && stamp === undefined);
    return needsTime && body.length + added.length <= RECORD_CHARS_MAX;
  }

  /** The repeats have the place and the time of the line that counts them. */
  #repeated(above: Open, own: Line, { 1: count, 2: quoted, index }: RegExpExecArray): Open {
    const { body, line, stamp = stampOf(body) } = own;
    const repeat = opened(
      withoutShape(
        quoted === undefined
          ? { ...above.first.line, body: above.body, line, stamp }
          : { ...own, body: body.slice(0, index) + quoted },
      ),
    );
    this.#close(above);
    for (let left = Number(count) - 1; left > 0; left--) this.#close(repeat);
    return repeat;
  }

  #close({ first, body }: Open): void {
    this.#take(body.length === first.line.body.length ? first : withoutShape({ ...first.line, body }));
  }
}

const roleOf = (body: string): Role => ({
  isDropped: STACK_FRAME.test(body) || GIN_ROUTE.test(body),
  mayRepeat: body.includes(' repeated '),
  mayBeMessage: mayBeMessage(body),
  startsRecord: startsRecord(body),
});

const opened = (first: ShapedLine): Open => ({ first, body: first.line.body, lastLine: first.line.line });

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
