import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { readLines } from '../../large-traces/indexing/index.ts';
import type { EventSource } from '../../core/trace/index.ts';

/** The text that code frames need from a streamed trace: the lines around its diagnostics, with all others left empty. */
export async function frameSources(
  source: EventSource,
  diagnostics: readonly Diagnostic[],
): Promise<[string, string][]> {
  const frames: [string, string][] = [];
  for (const file of source.files ?? [source]) frames.push(...(await framesOf(file, diagnostics)));
  return frames;
}

async function framesOf(
  { name, bytes }: Pick<EventSource, 'name' | 'bytes'>,
  diagnostics: readonly Diagnostic[],
): Promise<[string, string][]> {
  const lines = diagnostics.flatMap(({ file, line }) => (file === name ? [line - 2, line - 1, line, line + 1] : []));
  if (bytes === undefined || lines.length === 0) return [];
  let [text, reached] = ['', 1];
  await readLines({ name, bytes }, new Set(lines.filter((line) => line > 0)), (content, line) => {
    text += '\n'.repeat(line - reached) + content;
    reached = line;
  });
  return [[name, text]];
}
