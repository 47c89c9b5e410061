/** Gives a line the texts that rules read, and the number of its shape. */
import { NO_SHAPE } from '../plans/by-shape.ts';
import type { LogRecord } from '../types.ts';
import type { Line } from './unwrap.ts';

/** Outside quotes, a backslash is itself, as in `C:\new`. The last string of a line may be cut off. */
const QUOTED = /"[^"\\]*(?:\\.[^"\\]*)*"?/g;
const ESCAPE = /\\(?:u[\da-fA-F]{4}|["\\/nrt])/g;

/** A line, or several that are one record. Those have no shape. */
export interface ShapedLine extends Pick<LogRecord, 'text' | 'raw' | 'around'> {
  readonly line: Line;
  shape: number;
}

/** The text that a person sees. */
export function visibleText(raw: string): string {
  return raw.includes('\\') ? raw.replace(QUOTED, unescaped).trimEnd() : raw;
}

const unescaped = (quoted: string): string => quoted.replace(ESCAPE, (escape) => String(JSON.parse(`"${escape}"`)));

/** The line with its texts. */
export function withoutShape(line: Line): ShapedLine {
  const raw = (line.prefix ?? '') + line.body;
  const around = line.around === undefined ? '' : JSON.stringify(line.around);
  return { line, raw, text: visibleText(raw), around, shape: NO_SHAPE };
}
