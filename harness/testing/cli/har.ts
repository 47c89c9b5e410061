/** Builds HAR files for tests, and runs the command line on them. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll } from '@jest/globals';
import { runProgram } from '../../cli/index.ts';
import { captureIo, verdictIo } from './capture-io.ts';

const EPOCH_MS = Date.UTC(2026, 0, 1);

/** Times are milliseconds from the start of the recording. A body that is not a string is sent as JSON. */
export interface EntryOptions {
  readonly ms?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly status?: number;
  readonly replyHeaders?: Readonly<Record<string, string>>;
  readonly reply?: unknown;
  readonly events?: readonly (readonly [ms: number, data: unknown, name?: string])[];
  readonly frames?: readonly (readonly [ms: number, type: 'send' | 'receive', data: unknown])[];
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
const listOf = (headers = {}): object[] => Object.entries(headers).map(([name, value]) => ({ name, value }));

/** One entry. `request` is a method and a path on `server.test`, or a method and a URL. */
export function entry(atMs: number, request: string, options: EntryOptions = {}): object {
  const { ms = 5, body, reply, events, frames, status = frames === undefined ? 200 : 101 } = options;
  const [method, target = ''] = request.split(' ');
  const mimeType = events === undefined ? (reply === undefined ? '' : 'application/json') : 'text/event-stream';
  return {
    startedDateTime: new Date(EPOCH_MS + atMs).toISOString(),
    time: ms,
    timings: { send: 0, wait: Math.min(ms, 5), receive: Math.max(0, ms - 5) },
    request: {
      method,
      url: target.startsWith('/') ? `http://server.test${target}` : target,
      headers: listOf(options.headers),
      postData: body === undefined ? undefined : { mimeType: 'application/json', text: textOf(body) },
    },
    response: {
      status,
      headers: listOf(options.replyHeaders),
      content: { size: 0, mimeType, text: reply === undefined ? undefined : textOf(reply) },
    },
    _eventSourceMessages: events?.map(([at, data, eventName]) => ({
      time: (EPOCH_MS + at) / 1000,
      eventName,
      data: textOf(data),
    })),
    _webSocketMessages: frames?.map(([at, type, data]) => ({
      time: (EPOCH_MS + at) / 1000,
      type,
      opcode: 1,
      data: textOf(data),
    })),
  };
}

/** The text of a HAR file with these entries. */
export const har = (entries: readonly unknown[], creator = 'test'): string =>
  JSON.stringify({ log: { version: '1.2', creator: { name: creator }, entries } }, null, 1);

/** Runs the command line in this process. */
export const run = (...args: string[]): ReturnType<typeof runWith> => runWith(captureIo(), args);

/** The same with `verdictIo`. */
export const runForVerdict: typeof run = (...args) => runWith(verdictIo(), args);

async function runWith(
  io: ReturnType<typeof captureIo>,
  args: readonly string[],
): Promise<{ code: number; output: string }> {
  const code = await runProgram(io, args, '0.0.0');
  return { code, output: io.printed() + io.complained() };
}

/** Returns a function that writes a file into a folder, which is removed after the tests. */
export function scratchFiles(): (name: string, content?: string | Buffer) => string {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-har-'));
  afterAll(() => {
    rmSync(folder, { recursive: true });
  });
  return (name, content) => {
    if (content !== undefined) writeFileSync(join(folder, name), content);
    return join(folder, name);
  };
}
