/** Finds the lines of a log's sample by their words. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Line, LogProposal } from '../../bind/index.ts';
import type { LoggedLine } from '../types.ts';
import { loggedLine } from './model.ts';

/** Up to so many matches are all listed. */
const LINES_MAX = 30;
const KINDS_MAX = 1_000;

/**
 * The lines that have every word, in their text or as their `file:line`. If there are many, it is the first of each kind.
 * `testCount` is the number of matches of that kind.
 */
export function searchLines(proposal: LogProposal, text: string): readonly LoggedLine[] {
  const { lines, statements } = proposal.study;
  const words = text.toLowerCase().split(/\s+/u).filter(Boolean);
  const found = lines.filter((line) => words.every((word) => has(line, word)));
  return groupsOf(found, (line) => statements.of([line])[0])
    .slice(0, KINDS_MAX)
    .flatMap((alike) =>
      alike.slice(0, found.length > LINES_MAX ? 1 : undefined).map((line) => ({ line, testCount: alike.length })),
    )
    .sort((one, other) => one.line.index - other.line.index)
    .map(({ line, testCount }) => ({ ...loggedLine(line, proposal), testCount }));
}

const has = ({ record: { text, source, line } }: Line, word: string): boolean =>
  text.toLowerCase().includes(word) ||
  [`/${source}:${line}`, `/${line}`].some((place) => place.toLowerCase().replaceAll('\\', '/').endsWith(`/${word}`));
