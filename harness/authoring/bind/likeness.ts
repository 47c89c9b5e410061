import type { Contract, ContractMessage, UrlTemplate } from '../../diagrams/contract/index.ts';
import type { EventClass } from './event-classes.ts';
import { likenessOfWords, wordsOf } from './words.ts';

/** A request inside a label is compared as a request, not as words. */
const REQUEST_IN_TEXT = /\b[A-Z]{3,7}\s+\/\S*/gu;

export const drawnWords = (contract: Contract, message: ContractMessage): readonly string[] =>
  wordsOf((contract.drawn[message.drawn]?.text ?? '').replace(REQUEST_IN_TEXT, ' '));

/** The similarity, from 0 to 1, of a message's label and an event class, ignoring participants. */
export function likenessOfContent(
  contract: Contract,
  message: ContractMessage,
  one: EventClass,
  weightOf?: (word: string) => number,
): number {
  const words = likenessOfWords(drawnWords(contract, message), one.words, weightOf);
  const { template } = message.match;
  if (template === undefined) return words;
  const request = likenessOfRequest(template, one);
  // A drawn path is the best evidence. But if the path is wrong, the label's other words may still be right.
  return Math.max(request, 0.5 * request + 0.5 * words);
}

/**
 * The similarity of a template and an event class, by method and aligned segments. A placeholder matches any variable.
 */
export function likenessOfRequest(template: UrlTemplate, { method, pieces }: EventClass): number {
  if (method === null) return 0;
  const aligned = alignedSegments(template, pieces);
  const common = aligned.reduce((sum, { worth }) => sum + worth, 0);
  const path = common / Math.max(1, template.segments.length, pieces.length);
  return 0.35 * (template.method === method ? 1 : 0) + 0.65 * path;
}

export interface Aligned {
  /** `drawn` indexes the segments of the URL template, and `traced` those of the recorded path. */
  readonly drawn: number;
  readonly traced: number;
  readonly worth: number;
}

const SEGMENTS_MAX = 60;

/** The best alignment of drawn and traced segments, by dynamic programming. */
export function alignedSegments({ segments }: UrlTemplate, pieces: EventClass['pieces']): readonly Aligned[] {
  const [rows, columns] = [Math.min(segments.length, SEGMENTS_MAX), Math.min(pieces.length, SEGMENTS_MAX)];
  const worth = (row: number, column: number): number => {
    const [drawn, traced] = [segments[row], pieces[column]];
    if (drawn === undefined || traced === undefined) return 0;
    if (drawn.kind === 'text' && traced.kind === 'text') return drawn.text === traced.text ? 1 : 0;
    if (drawn.kind !== 'text' && traced.kind === 'varies') return 1;
    // Partial credit: drawn text may be an example of a variable, and a placeholder may be constant in one trace.
    return drawn.kind === 'text' ? 0.6 : 0.4;
  };
  const best: number[][] = Array.from({ length: rows + 1 }, () => Array.from({ length: columns + 1 }, () => 0));
  const at = (row: number, column: number): number => best[row]?.[column] ?? 0;
  for (let row = rows - 1; row >= 0; row -= 1)
    for (let column = columns - 1; column >= 0; column -= 1) {
      const line = best[row];
      if (line !== undefined)
        line[column] = Math.max(at(row + 1, column), at(row, column + 1), worth(row, column) + at(row + 1, column + 1));
    }
  const aligned: Aligned[] = [];
  for (let [row, column] = [0, 0]; row < rows && column < columns;) {
    const own = worth(row, column);
    if (own > 0 && at(row, column) === own + at(row + 1, column + 1)) {
      aligned.push({ drawn: row, traced: column, worth: own });
      row += 1;
      column += 1;
    } else if (at(row, column) === at(row + 1, column)) row += 1;
    else column += 1;
  }
  return aligned;
}
