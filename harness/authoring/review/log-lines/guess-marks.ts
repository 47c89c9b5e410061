/** The comment behind an entry that `--answer all` has accepted. It stays until a person answers for that arrow. */
import { parseDocument } from 'yaml';

const MARK = ' # a guess';
const MARKED_ENTRY = /^ +[^#\s].*: \{ line: .* \}(?= # a guess\b)/gm;

/** The rest of an entry's line, with or without the mark. Undefined leaves it as it is. */
export function withGuessMark(rest: string, isGuess: boolean | undefined): string {
  if (isGuess === undefined) return rest;
  return (isGuess ? MARK : '') + rest.replace(MARK, '');
}

/** The marked entries of one document of a binding, as they would stand under `messages`. */
export function guessesIn(document: string): object {
  const entries: unknown = parseDocument((document.match(MARKED_ENTRY) ?? []).join('\n'), {
    logLevel: 'silent',
  }).toJS();
  return typeof entries === 'object' ? { ...entries } : {};
}
