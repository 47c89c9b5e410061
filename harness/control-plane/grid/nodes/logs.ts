/** Collects the logs of nodes, one scenario at a time. */
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { text as textOfStream } from 'node:stream/consumers';
import { FuzzError, hasErrors } from '../../../core/base/diagnostics/index.ts';
import { maskText } from '../../../core/base/secrets/index.ts';
import { readTraceTexts, type Trace, type TraceReadOptions } from '../../../core/trace/index.ts';
import { sendRequest } from '../../../sources/endpoint/index.ts';
import { textOf } from '../../../sources/files/index.ts';
import type { LogText } from '../types.ts';

const SHOWN_LINES = 10;
const SHOWN_CHARS = 200;
const [ENDPOINT_MS, ENDPOINT_TRIES] = [10_000, 3];
const NO_EVENTS = 'TRC111';

/** Empty if the file does not exist yet. */
export const textOfFile = (file: string): string => (existsSync(file) ? textOf(readFileSync(file)) : '');

/** The end of a process's output, as further lines of a hint. */
export function lastOutput(name: string, file: string): string {
  const lines = textOfFile(file)
    .split('\n')
    .filter((line) => line.trim() !== '');
  const shown = lines.slice(-SHOWN_LINES).map((line) => `\n  | ${maskText(line).slice(0, SHOWN_CHARS)}`);
  return shown.length === 0 ? `\n${name} has printed nothing` : `\nthe last output of ${name}:${shown.join('')}`;
}

/** The growing log of one node. */
export class NodeLog {
  readonly #source: string;
  readonly #readAll: () => Promise<string>;
  /** The part that belongs to earlier scenarios, and the text at the last look. */
  #taken = '';
  #latest = '';

  private constructor(name: string, readAll: () => Promise<string>) {
    this.#source = `${name}.log`;
    this.#readAll = readAll;
  }

  /** A line that is not finished yet is left for later. */
  static ofFile(name: string, file: string, folder: string): NodeLog {
    return new NodeLog(name, () => {
      const text = textOfFile(resolve(folder, file));
      return Promise.resolve(text.slice(0, text.lastIndexOf('\n') + 1));
    });
  }

  static ofEndpoint(name: string, url: string): NodeLog {
    return new NodeLog(name, () => fetchLog(name, url));
  }

  /** All since the last `commit`. A log that was emptied meanwhile is new as a whole. */
  async read(): Promise<LogText> {
    this.#latest = await this.#readAll();
    return {
      source: this.#source,
      text: this.#latest.slice(this.#latest.startsWith(this.#taken) ? this.#taken.length : 0),
    };
  }

  /** The next scenario begins behind the last `read`. */
  commit(): void {
    this.#taken = this.#latest;
  }
}

/** A JSON list becomes one line for each event, so that it grows at its end. A busy node may miss a request. */
async function fetchLog(name: string, url: string, triesLeft = ENDPOINT_TRIES): Promise<string> {
  try {
    const { statusCode, body } = await sendRequest(new URL(url), { signal: AbortSignal.timeout(ENDPOINT_MS) });
    const text = await textOfStream(body);
    if (statusCode !== 200) throw new Error(`status ${statusCode}`);
    const events: unknown = /^\s*\[\s*[{\]]/.test(text) ? JSON.parse(text) : undefined;
    return Array.isArray(events) ? events.map((event) => `${JSON.stringify(event)}\n`).join('') : text;
  } catch (error) {
    if (triesLeft > 1) return fetchLog(name, url, triesLeft - 1);
    throw new FuzzError(
      `the endpoint of ${name} cannot be read: ${String(error)}`,
      'write its whole URL, as in {url}/trace',
    );
  }
}

/** The logs of a scenario have all of it. Throws `FuzzError` if they cannot be read. */
export function traceOf(logs: readonly LogText[], options: TraceReadOptions): Trace {
  const texts = logs.filter(({ text }) => text.trim() !== '');
  if (texts.length === 0) return { events: [], begun: true, ended: true };
  const { value, diagnostics } = readTraceTexts(texts, options);
  const [error] = diagnostics.filter((one) => hasErrors([one]) && one.code !== NO_EVENTS);
  if (error === undefined) return { ...value, begun: true, ended: true };
  throw new FuzzError(`${error.file}:${error.line} ${error.code} ${error.message}`, error.hint);
}
