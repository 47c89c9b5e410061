/** Writes the file of `--save-trace`. */
import { createInterface } from 'node:readline';
import { pipeline, Readable } from 'node:stream';
import { createGzip } from 'node:zlib';
import type { Problem } from '../../../../cli/files/files.ts';
import { placeholdersFor } from '../../../../cli/gate/saved-trace.ts';
import { writeOutput } from '../../../../cli/gate/write-output.ts';
import type { OpenContext } from '../../../../cli/trace-sources/types.ts';
import type { ByteInput } from '../../../../sources/files/index.ts';
import { withEditedTexts } from '../../../../sources/span-files/index.ts';

/** `input` has one OTLP document on each line. A secret may occur in a path before it does under its name, so it is read twice. */
export async function saveSpans(input: ByteInput, file: string, { io, options }: OpenContext): Promise<Problem | null> {
  const placeholders = placeholdersFor(options.readOptions?.contracts ?? []);
  for await (const line of linesOf(input)) withEditedTexts(JSON.parse(line), placeholders.inField);
  async function* replaced(): AsyncGenerator<string> {
    for await (const line of linesOf(input))
      yield `${JSON.stringify(withEditedTexts(JSON.parse(line), placeholders.everywhere))}\n`;
  }
  const plain = placeholders.isEmpty ? input.read() : replaced();
  // An error in the pipeline also fails the reader of its last stream.
  const content = file.endsWith('.gz') ? pipeline(plain, createGzip(), () => undefined) : plain;
  return writeOutput(io, file, { kind: 'trace', content });
}

const linesOf = (input: ByteInput): AsyncIterable<string> => createInterface({ input: Readable.from(input.read()) });
