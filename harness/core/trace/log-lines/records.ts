/** Joins the lines of a log into records. */
import type { TraceRecord } from '../records.ts';
import { stampOf } from './stamps.ts';
import type { LogRecord } from './types.ts';

const COLORS = /\u001b\[[\d;]*[A-Za-z]/g;
const ESCAPE = /\\(?:u[\da-fA-F]{4}|["\\/nrt])/g;
/** A logger without times still begins each record with its level. */
export const LEVEL_AT_START = /^\[?(?:TRACE|DEBUG|INFO|NOTICE|WARN(?:ING)?|ERROR|FATAL|CRITICAL)\b/;
const JSON_ENTRY = /"(?:msg|message|level|time|ts|timestamp)"\s*:.*\}$/;
/** A header of a message that is dumped, or the last line of a Python traceback. */
const HEADER = /^[\w.-]+: /;
/** The functions in a stack trace are no events. */
const STACK_FRAME = /^(?:at [\w$.<>/ [\]-]+(?:\(.*\)|:\d+:\d+)|File ".*", line \d+.*)$/;
/** Further lines of a record are records of their own. */
const RECORD_CHARS_MAX = 100_000;

/** The text that a person sees. */
export function visibleText(raw: string): string {
  return raw.includes('\\') ? raw.replace(ESCAPE, (escape) => String(JSON.parse(`"${escape}"`))).trimEnd() : raw;
}

/** Whether enough lines have a time, so that a line without one continues a record. A stack trace may be long. */
export function hasTimes(head: string): boolean {
  const lines = head.split('\n', 2000).filter((line) => /^\S/.test(line));
  const count = lines.filter((line) => stampOf(line) !== undefined).length;
  return count > 1 && 20 * count > lines.length;
}

/** The rules of one file. */
export interface JoinOptions {
  readonly source: string;
  readonly isTimed: boolean;
  readonly namesArrow: (text: string) => boolean;
  readonly take: (record: LogRecord) => void;
}

/** Holds a record until the next one begins. */
export class RecordJoiner {
  readonly #options: JoinOptions;
  #raw: string | undefined;
  #line = 0;

  constructor(options: JoinOptions) {
    this.#options = options;
  }

  add({ text, line, column }: TraceRecord): void {
    const raw = (text.includes('\u001b') ? text.replace(COLORS, '') : text).trimEnd();
    if (column > 1 && STACK_FRAME.test(raw)) return;
    if (this.#raw !== undefined && this.#continues(this.#raw, raw, column > 1)) {
      this.#raw += `\n${raw}`;
      return;
    }
    this.end();
    this.#raw = raw;
    this.#line = line;
  }

  end(): void {
    const { source, take } = this.#options;
    if (this.#raw !== undefined) take({ text: visibleText(this.#raw), raw: this.#raw, source, line: this.#line });
    this.#raw = undefined;
  }

  /** A record is one arrow. So a `print` of another arrow below it must not become a part of it. */
  #continues(above: string, raw: string, isIndented: boolean): boolean {
    const { isTimed, namesArrow } = this.#options;
    if (!isTimed || startsRecord(raw) || above.length > RECORD_CHARS_MAX) return false;
    return isIndented || HEADER.test(raw) || !namesArrow(raw) || !namesArrow(above);
  }
}

const startsRecord = (raw: string): boolean =>
  stampOf(raw) !== undefined || LEVEL_AT_START.test(raw) || JSON_ENTRY.test(raw.slice(-2000));
