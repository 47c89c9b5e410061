/** Turns bytes into text, for every input. It is UTF-8, unless a byte order mark says UTF-16. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** The text of a log or a trace, without its byte order mark. An invalid byte becomes U+FFFD. */
export const textOf = (bytes: Uint8Array): string => legacyHookDecode(bytes, 'utf-8');

/** Like `textOf`, for a stream. A part may end in the middle of a line. `contentOf` has converted UTF-16. */
export async function* textsOf(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  for await (const chunk of chunks) yield decoder.decode(chunk, { stream: true });
  yield decoder.decode();
}

/** Bytes that are not valid in the encoding of their file. */
export class InvalidText extends Error {
  readonly encoding: string;
  /** The result of `textOf`. */
  readonly lossyText: string;
  /** The place of its first U+FFFD. */
  readonly line: number;
  readonly column: number;

  constructor(encoding: string, lossyText: string) {
    const lines = lossyText.slice(0, lossyText.indexOf('\ufffd')).split(/\r\n?|\n/);
    super(`line ${lines.length} is not valid ${encoding}; save the file as UTF-8`);
    this.encoding = encoding;
    this.lossyText = lossyText;
    this.line = lines.length;
    this.column = String(lines.at(-1)).length + 1;
  }
}

/** The text of a file that people write, such as a diagram, without its byte order mark. Throws `InvalidText`. */
export function validTextOf(bytes: Uint8Array): string {
  const encoding = getBOMEncoding(bytes) ?? 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new InvalidText(encoding.toUpperCase(), textOf(bytes));
  }
}
