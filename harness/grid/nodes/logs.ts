/** Reads the logs of nodes as they grow. */
import { FuzzError, type Diagnostic } from '../../core/base/diagnostics/index.ts';
import { ShownFields, showText } from '../../core/base/secrets/index.ts';
import { followUrl, type FetchTraceOptions } from '../../sources/endpoint/index.ts';
import { textOf } from '../../sources/files/index.ts';
import { bytesOf, sizeOf } from './log-bytes.ts';
import type { Started } from './commands.ts';

const MIB = 1024 * 1024;
/** The most that one node may log in one scenario. */
export const LOG_BYTES_MAX = 64 * MIB;
const TAIL_BYTES = MIB;
const SHOWN_LINES = 10;
const SHOWN_CHARS = 200;
const NEWLINE = 0x0a;
/** An empty line, or a frame inside Node.js. */
const NO_CLUE = /^\s*$|^\s+at (?:[^(]*\()?node:/;
/** Of several frames in a row, only the first is shown. */
const FRAME = /^\s+at \S/;
const ERROR = /(?:Error|Exception)\b|\b(?:error|ERROR|fatal|FATAL|panic)/;

/** The growing log of one node. */
export interface NodeLog {
  readonly name: string;
  /** The whole lines that no earlier call has returned. Throws `FuzzError` if they cannot be read. */
  readNew(): Promise<string>;
  /** Returns a function that skips all that has been logged by now, without reading it. */
  mark(): () => void;
}

/** The end of a file, in whole lines: a line that was cut may hold the rest of a secret. */
export function tailOf(file: string): string {
  const size = sizeOf(file);
  const bytes = bytesOf(file, Math.max(0, size - TAIL_BYTES), size);
  return textOf(size > TAIL_BYTES ? bytes.subarray(bytes.indexOf(NEWLINE) + 1) : bytes);
}

/** The end of a process's output and its last error, as further lines of a hint. */
export function lastOutput(name: string, file: string): string {
  const lines = tailOf(file)
    .split('\n')
    .filter((line) => !NO_CLUE.test(line))
    .filter((_, at, all) => !all.slice(Math.max(0, at - 1), at + 1).every((line) => FRAME.test(line)));
  const errors = lines.slice(0, -SHOWN_LINES).filter((line) => ERROR.test(line));
  const shown = [...errors.slice(-1), ...lines.slice(-SHOWN_LINES)].map(
    (line) => `\n  | ${showText(line, new ShownFields([])).slice(0, SHOWN_CHARS)}`,
  );
  return shown.length === 0 ? `\n${name} has printed nothing` : `\nthe last output of ${name}:${shown.join('')}`;
}

/** Returns a test of whether the file has the phrase by now, behind the offset `from`. Each test reads only what is new. */
export function phraseTest(file: string, phrase: string, from = 0): () => boolean {
  const overlap = Buffer.byteLength(phrase);
  let searched = from;
  return () => {
    for (const size = sizeOf(file); searched < size;) {
      const [start, end] = [Math.max(from, searched - overlap), Math.min(size, searched + TAIL_BYTES)];
      if (textOf(bytesOf(file, start, end)).includes(phrase)) return true;
      searched = end;
    }
    return false;
  };
}

export const tooLarge = (subject: string, bytesMax: number): FuzzError =>
  new FuzzError(
    `${subject} logged more than ${bytesMax / MIB} MiB`,
    'lower the log level, or write the drawn lines to a file of their own, and name that as "trace"',
  );

/** A line that is not finished yet is left for later. A file that was emptied meanwhile is new as a whole. */
export function fileLog(name: string, file: string): NodeLog {
  let offset = 0;
  return {
    name,
    readNew() {
      const size = sizeOf(file);
      if (size < offset) offset = 0;
      if (size - offset > LOG_BYTES_MAX) throw tooLarge(`${name} has`, LOG_BYTES_MAX);
      const bytes = bytesOf(file, offset, size);
      const length = bytes.lastIndexOf(NEWLINE) + 1;
      offset += length;
      return Promise.resolve(textOf(bytes.subarray(0, length)));
    },
    mark() {
      const size = sizeOf(file);
      return () => void (offset = size);
    },
  };
}

/** The node that serves an endpoint. */
interface Server {
  readonly name: string;
  readonly process?: Started;
  readonly isDown?: boolean;
}

/**
 * An endpoint is read only while its node is up, so none of its events are skipped. After a restart, it may begin anew, or
 * have its earlier events again.
 */
export function endpointLog(node: Server, url: string, options: FetchTraceOptions): NodeLog {
  const { name } = node;
  const followers = new Map<
    Started | undefined,
    { readLines: ReturnType<typeof followUrl>; known: ReadonlySet<string> }
  >();
  const seen: string[] = [];
  const errorOf = ({ message, hint }: Diagnostic): FuzzError =>
    new FuzzError(
      `the endpoint of ${name} cannot be read: ${message}`,
      `${hint}; write its whole URL, as in {url}/trace`,
    );
  return {
    name,
    async readNew() {
      if (node.isDown === true) return '';
      const { readLines, known } = followers.getOrInsertComputed(node.process, () => ({
        readLines: followUrl(url, options),
        known: new Set(seen),
      }));
      const { value, diagnostics } = await readLines();
      if (diagnostics[0] !== undefined) throw errorOf(diagnostics[0]);
      const lines = value.filter((line) => !known.has(line));
      for (const line of lines) seen.push(line);
      return lines.map((line) => `${line}\n`).join('');
    },
    mark: () => () => undefined,
  };
}
