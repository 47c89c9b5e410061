import { FuzzError, printableJson } from '../../core/base/diagnostics/index.ts';
import { withJsonFields } from '../../core/verdict/index.ts';
import { writeText, type Problem } from '../files.ts';

/** Indented JSON with a final newline. */
export const formatJson = (value: unknown): string => `${printableJson(value, withJsonFields)}\n`;

/** Writes a file. Throws `FuzzError`. */
export async function writeOrThrow(file: string, text: string): Promise<void> {
  const failed = await writeText(file, text);
  if (failed !== null) throw toFuzzError(failed);
}

/** Turns a diagnostic about a file or a target into the error that ends the command. */
export const toFuzzError = ({ problem: { file, code, message, hint } }: Problem): FuzzError =>
  new FuzzError(`${file}: ${code} ${message}`, hint);
