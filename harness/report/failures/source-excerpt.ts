import { ellipsized } from '../../core/base/text/index.ts';
import type { SourceExcerpt } from '../types.ts';

const LINE_LENGTH_MAX = 300;

/** The marked lines of a file and `context` lines around them, without the indentation that they share. */
export function excerptOf(
  file: string,
  lines: readonly string[],
  marked: readonly number[],
  context: number,
): SourceExcerpt {
  const first = Math.max(1, Math.min(...marked) - context);
  const shown = lines.slice(first - 1, Math.max(...marked) + context);
  const indentation = Math.min(...shown.map((line) => line.search(/\S/u)).filter((column) => column >= 0));
  return { file, first, marked, lines: shown.map((line) => ellipsized(line.slice(indentation), LINE_LENGTH_MAX)) };
}
