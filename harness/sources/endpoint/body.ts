/** Reads the body of a response. The tests of the file reader decide its format, and the content type does not. */
import { maskText } from '../../core/base/secrets/index.ts';
import type { Finding } from '../../core/trace/findings.ts';
import { START_BYTES, startsWithEvent } from '../event-files/index.ts';
import { type ByteInput, contentOf, headOf, textsOf } from '../files/index.ts';
import { holdsSpans } from '../span-files/index.ts';
import { notATrace, tooBig } from './failures.ts';
import type { PollTraceOptions, Target } from './types.ts';

/** The most that is held in memory. Only events in JSON are streamed. */
export const BYTES_MAX = 256 * 1024 * 1024;

/** A line such as `[main] starting` does not begin an array. */
const JSON_START = /^[\s\u001e]*(?:\{|\[\s*(?:[[\]{]|$))/;
const MARKUP_START = /^\s*<(?:[!?]|html|head|body|title|meta|script|div|h1)/i;
/** Go writes an empty list as `null`. */
const EMPTY = /^\s*(?:null\s*)?$/;

/** Events in JSON, any other text, or spans. */
export type Format = 'json' | 'text' | 'spans';

/** A body in another format than `json`, without compression and byte order mark. */
export interface Document {
  readonly format: Exclude<Format, 'json'>;
  readonly content: Buffer;
}

/** Receives text in chunks. Returning false stops the download. */
export type PageSink = (text: string) => Promise<boolean>;

/** Where a body comes from, and where its events in JSON go. */
export interface BodyReading {
  readonly target: Target;
  readonly options: PollTraceOptions;
  readonly sink: PageSink;
  /** The format of the earlier pages, if they had events. A page of a log may lack the banner that decided it. */
  readonly format?: Format | undefined;
}

interface Body {
  readonly failure: Finding | null;
  readonly document?: Document;
}

/** A stream or a decompression that fails is thrown. */
export async function readBody(chunks: AsyncIterable<Buffer>, reading: BodyReading): Promise<Body> {
  const rest = chunks[Symbol.asyncIterator]();
  const head: Buffer[] = [];
  let isJson: boolean | undefined;
  while (isJson === undefined) {
    const next = await rest.next();
    if (next.done === true) break;
    head.push(next.value);
    isJson = await startsAsJsonEvents(Buffer.concat(head), reading);
  }
  const all = joined(head, { [Symbol.asyncIterator]: () => rest });
  return isJson === true ? { failure: await stream(all, reading) } : readWhole(all, reading);
}

async function* joined(head: readonly Buffer[], rest: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  yield* head;
  yield* rest;
}

/** Undefined if that takes more of the body. */
async function startsAsJsonEvents(head: Buffer, reading: BodyReading): Promise<boolean | undefined> {
  const start = head.toString('latin1', 0, START_BYTES);
  if (!JSON_START.test(start)) return false;
  if (reading.format !== undefined) return reading.format === 'json';
  if (startsWithEvent(start)) return true;
  return head.length < START_BYTES ? undefined : (await formatOf(head, reading)) === 'json';
}

async function formatOf(content: Buffer, { target, options }: BodyReading): Promise<Format> {
  const start = content.toString('latin1', 0, START_BYTES);
  if (!startsWithEvent(start) && (await holdsSpans(inputOf(target.source, content), options))) return 'spans';
  return JSON_START.test(start) ? 'json' : 'text';
}

/** The bytes as the file reader takes them. */
export const inputOf = (name: string, content: Buffer): ByteInput => ({ name, read: () => [content] });

async function stream(
  chunks: AsyncIterable<Buffer> | Iterable<Buffer>,
  { options, sink }: BodyReading,
): Promise<Finding | null> {
  const { bytesMax = BYTES_MAX } = options;
  let bytes = 0;
  async function* counted(): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      bytes += chunk.byteLength;
      if (bytes > bytesMax) return;
      yield chunk;
    }
  }
  for await (const text of textsOf(counted())) if (bytes <= bytesMax && !(await sink(text))) return null;
  return bytes > bytesMax ? tooBig(bytesMax) : null;
}

async function readWhole(chunks: AsyncIterable<Buffer>, reading: BodyReading): Promise<Body> {
  const { target, options } = reading;
  const bytesMax = Math.min(options.bytesMax ?? BYTES_MAX, BYTES_MAX);
  const received = await headOf(chunks, bytesMax + 1);
  if (received.length > bytesMax) return { failure: tooBig(bytesMax) };
  const content = await headOf(contentOf(inputOf(target.source, received)), bytesMax + 1);
  if (content.length > bytesMax) return { failure: tooBig(bytesMax) };
  const start = content.toString('utf8', 0, START_BYTES);
  if (content.length < START_BYTES && EMPTY.test(start)) return { failure: null };
  if (MARKUP_START.test(start)) return { failure: webPage(target, start) };
  const format = reading.format ?? (await formatOf(content, reading));
  if (format !== 'json') return { failure: null, document: { format, content } };
  return { failure: await stream([content], reading) };
}

/** Many servers answer an unknown path with a page and status 200. */
function webPage(target: Target, start: string): Finding {
  const [line = ''] = withoutCredentials(start, target).trim().split('\n', 1);
  return notATrace(
    target.source,
    `a web page, which is not a trace: it begins with ${JSON.stringify(line.slice(0, 40))}`,
  );
}

/** Masks the headers of a request, which a server may echo. */
export function withoutCredentials(text: string, { headers }: Target): string {
  const secrets = Object.values(headers).map((value) => value.replace(/^\w+ /, ''));
  return maskText(text, secrets);
}
