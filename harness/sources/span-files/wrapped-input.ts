/** Opens a file in which a log service has wrapped the documents of a format. */
import { contentOf, headOf, type ByteInput } from '../files/index.ts';
import type { SpanFormat } from './formats/table.ts';
import { documentsOf, HEAD_BYTES, linesOf, type Document } from './framing/documents.ts';

/** So much of a file is searched if it may start with other records. */
const LONG_HEAD_BYTES = 16 * 1024 * 1024;

/** A prefix such as `[pod/api/api]` does not begin a list. */
const JSON_START = /^\s*(?:\{|\[\s*[[\]{"])/;

/** The documents inside an export, which are read on demand. Undefined if no format recognizes the input as one. */
export async function unwrappedDocumentsOf(
  input: ByteInput,
  formats: readonly SpanFormat[],
  bytesMax: number,
): Promise<AsyncIterable<Document> | undefined> {
  for (const wrapping of formats.flatMap((format) => format.wrapping ?? [])) {
    const start = await textAtStart(input, HEAD_BYTES);
    const head = wrapping.mayStartLate(start) ? await textAtStart(input, LONG_HEAD_BYTES) : start;
    const recordsOf = JSON_START.test(start) ? documentsOf : linesOf;
    if (wrapping.detect(head)) return wrapping.unwrap(recordsOf(input, bytesMax), head);
  }
  return undefined;
}

const textAtStart = async (input: ByteInput, bytes: number): Promise<string> =>
  (await headOf(contentOf(input), bytes)).toString('latin1', 0, bytes);
