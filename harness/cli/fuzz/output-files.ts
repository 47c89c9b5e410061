import { FuzzError, printableJson } from '../../core/base/diagnostics/index.ts';
import { withJsonFields } from '../../core/verdict/index.ts';
import type { Problem } from '../files/files.ts';
import { writeOutput, type Output } from '../gate/write-output.ts';
import type { Io } from '../io.ts';

/** Indented JSON with a final newline. */
export const formatJson = (value: unknown): string => `${printableJson(value, withJsonFields)}\n`;

/** Writes a file. Throws `FuzzError`. */
export async function writeOrThrow(io: Io, file: string, output: Output): Promise<void> {
  const failed = await writeOutput(io, file, output);
  if (failed !== null) throw toFuzzError(failed);
}

/** Turns a diagnostic about a file or a target into the error that ends the command. */
export const toFuzzError = ({ problem: { file, code, message, hint } }: Problem): FuzzError =>
  new FuzzError(`${file}: ${code} ${message}`, hint);
