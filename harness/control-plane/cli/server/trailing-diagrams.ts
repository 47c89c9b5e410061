/** Tells diagrams after `--` from a command. In `--target URL -- docs`, the `--` only ends the options. */
import { readFileSync, statSync } from 'node:fs';
import { fileTypeOf, readDocument } from '../../../notations/index.ts';
import type { ServerFlags } from './options.ts';

/** A larger file without the extension of a document is a compiled program. */
const DOCUMENT_BYTES_MAX = 1_000_000;

/** Moves the words after `--` to the paths, if each of them names diagrams. */
export function withTrailingDiagrams<Flags extends ServerFlags>(
  paths: readonly string[],
  flags: Flags,
): { readonly paths: readonly string[]; readonly flags: Flags | Omit<Flags, 'command'> } {
  const { command = [], ...others } = flags;
  return command.every(namesDiagrams) ? { paths: [...paths, ...command], flags: others } : { paths, flags };
}

/** Permissions say nothing: on some file systems, every file is executable, or none. */
function namesDiagrams(word: string): boolean {
  if (fileTypeOf(word) !== null) return true;
  try {
    const stats = statSync(word);
    return stats.isDirectory() || (stats.size <= DOCUMENT_BYTES_MAX && holdsDiagram(word));
  } catch {
    return false;
  }
}

function holdsDiagram(file: string): boolean {
  const text = readFileSync(file, 'utf8');
  return !text.startsWith('#!') && readDocument(text, file).value.length > 0;
}
