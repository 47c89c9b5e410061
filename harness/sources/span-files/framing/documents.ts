import { isAscii, isUtf8 } from 'node:buffer';
import { MalformedSpans } from '../formats/fields.ts';
import { loadProtobuf } from '../formats/load-protobuf.ts';
import type { SharingParsers } from '../sharing/sharing-parsers.ts';
import { contentOf, headOf, type ByteInput } from '../../files/index.ts';
import { FrameTooLarge, type Frame, type Splitter } from './frames.ts';
import { HarSplitter, isHarHead } from './har-splitter.ts';
import { createLineSplitter, DocumentSplitter } from './json-splitters.ts';
import { createProtobufSplitter, isProtobuf } from './protobuf-splitter.ts';

/** One parsed document of a file, or the reason why it could not be parsed. Reading goes on after one that is `lost`. */
export type Document =
  | { readonly kind: 'parsed'; readonly value: unknown; readonly line: number }
  | { readonly kind: 'malformed'; readonly reason: string; readonly line: number; readonly hint?: string }
  | { readonly kind: 'lost'; readonly reason: string; readonly line: number; readonly hint: string }
  | { readonly kind: 'truncated' | 'too-large'; readonly line: number };

/** A file whose first line is longer than this is scanned for document boundaries, which is slower. */
const FIRST_LINE_BYTES_MAX = 16 * 1024 * 1024;
export const HEAD_BYTES = 64 * 1024;

interface Framing {
  readonly isBinary?: boolean | undefined;
  readonly splitter: Splitter;
  /** Returns undefined for a blank frame. */
  readonly parse: (bytes: Buffer) => unknown;
}

/** Yields the documents of a JSON or OTLP protobuf input, the latter as OTLP/JSON. Read errors are thrown. */
export function documentsOf(input: ByteInput, bytesMax: number, sharing?: SharingParsers): AsyncGenerator<Document> {
  return framedDocuments(input, () => framingOf(input, bytesMax, sharing));
}

/** Yields each line of a text as a document whose value is a string. */
export function linesOf(input: ByteInput, bytesMax: number): AsyncGenerator<Document> {
  return framedDocuments(input, () => ({ splitter: createLineSplitter(bytesMax), parse: String }));
}

async function* framedDocuments(
  input: ByteInput,
  chooseFraming: () => Framing | Promise<Framing>,
): AsyncGenerator<Document> {
  const { splitter, parse, isBinary } = await chooseFraming();
  let line = 0;
  try {
    for await (const frames of framesOf(input, splitter))
      for (const frame of frames) {
        line = frame.line;
        for (const document of documentsIn(frame, { parse, isBinary })) yield document;
      }
  } catch (error) {
    if (!(error instanceof MalformedSpans)) throw error;
    yield error instanceof FrameTooLarge
      ? { kind: 'too-large', line: line + 1 }
      : { kind: 'malformed', reason: error.message, line: line + 1 };
  }
}

async function* framesOf(input: ByteInput, splitter: Splitter): AsyncGenerator<Iterable<Frame>> {
  for await (const chunk of contentOf(input)) yield splitter.push(chunk);
  yield splitter.end();
}

async function framingOf(input: ByteInput, bytesMax: number, sharing?: SharingParsers): Promise<Framing> {
  const head = await headOf(contentOf(input), HEAD_BYTES);
  if (isProtobuf(head)) {
    const codec = await loadProtobuf();
    const parse = sharing?.protobufParser(codec) ?? codec.otlpJsonOfProtobuf;
    return { splitter: createProtobufSplitter(head, bytesMax), parse, isBinary: true };
  }
  if (isHarHead(head.toString('latin1', 0, 1024))) return { splitter: new HarSplitter(bytesMax), parse: parseJson };
  const start = head.includes(0x0a)
    ? head
    : await headOf(contentOf(input), FIRST_LINE_BYTES_MAX, (chunk) => chunk.includes(0x0a));
  const firstLine = start.subarray(0, start.indexOf(0x0a) + 1);
  const isJsonLines = parseFrame({ bytes: firstLine, line: 1 }, parseJson)?.kind === 'parsed';
  return {
    splitter: isJsonLines ? createLineSplitter(bytesMax) : new DocumentSplitter(bytesMax),
    parse: (bytes) => sharing?.parseJson(bytes) ?? parseJson(bytes),
  };
}

/** Invalid bytes are read as U+FFFD, so different IDs may become equal. */
function documentsIn(frame: Frame, { parse, isBinary = false }: Omit<Framing, 'splitter'>): readonly Document[] {
  const document = parseFrame(frame, parse);
  if (document === null) return [];
  if (isBinary || document.kind !== 'parsed' || isUtf8(frame.bytes)) return [document];
  return [document, { ...INVALID_TEXT, line: frame.line }];
}

const INVALID_TEXT = {
  kind: 'lost',
  reason: 'the recording has text that is not valid UTF-8',
  hint: 'the check cannot pass; export it as UTF-8, or convert it, as in iconv -f WINDOWS-1252 -t UTF-8',
} as const;

function parseFrame({ bytes, line, isOpenEnded, isElement }: Frame, parse: Framing['parse']): Document | null {
  try {
    const value = parse(bytes);
    if (value === undefined) return null;
    return { kind: 'parsed', value: isElement === true ? { log: { entries: [value] } } : value, line };
  } catch (error) {
    if (!(error instanceof MalformedSpans)) throw error;
    return isOpenEnded === true ? { kind: 'truncated', line } : { kind: 'malformed', reason: error.message, line };
  }
}

/** Parses JSON; blank text gives undefined. Throws `MalformedSpans`, without quoting the text, which may hold secrets. */
export function parseJson(bytes: Buffer): unknown {
  // Decoding as Latin-1 is a plain copy.
  const text = bytes.toString(isAscii(bytes) ? 'latin1' : 'utf8');
  if (!/\S/.test(text)) return undefined;
  try {
    return JSON.parse(text);
  } catch (error) {
    const position = / at position \d+/.exec(String(error))?.[0];
    throw new MalformedSpans(position === undefined ? 'invalid JSON' : `invalid JSON${position} of the document`);
  }
}
