/** Finds a database call in the bytes that its client writes, without knowing the protocol. */
import { firstText, isCache, type Attributes } from '../../../core/operations/index.ts';

const WORDS_MAX = 12;

/** The words that a span's call must have on the wire, in their order and in lowercase. The first is its verb. */
export function wordsOf(attributes: Attributes): readonly string[] {
  const statement = firstText(attributes, ['db.query.text']);
  const named = [firstText(attributes, ['db.operation.name']), firstText(attributes, ['db.collection.name'])];
  // MongoDB's statements are JSON, whose values are hidden.
  const text = statement === undefined || statement.startsWith('{') ? named.join(' ') : statement;
  const shown = isCache(attributes)
    ? text.replace(/\[.*/su, '').split(/\s+/u, 2).join(' ')
    : text.replace(/\/\*.*?\*\/|--.*?(?:\n|$)|[:$@]\w+/gsu, ' ');
  return (shown.toLowerCase().match(/\w+/gu) ?? []).slice(0, WORDS_MAX);
}

/** The range of `text`, which is in lowercase, from the first of the words to the last. */
export function findWords(text: string, words: readonly string[]): { start: number; end: number } | undefined {
  const positions: number[] = [];
  let end = 0;
  for (const word of words) {
    let at = text.indexOf(word, end);
    // Require a word boundary only at the end. The byte before a statement is often its length, which may look like a
    // letter.
    while (at >= 0 && /\w/u.test(text.charAt(at + word.length))) at = text.indexOf(word, at + 1);
    if (at < 0) return undefined;
    positions.push(at);
    end = at + word.length;
  }
  // The name of a prepared statement comes before its text, and may contain the verb too.
  const [verb = ''] = words;
  const [first = 0, second] = positions;
  return { start: second === undefined ? first : text.lastIndexOf(verb, second - verb.length), end };
}

/** Overwrites a statement's verb, so that the server rejects that one statement and the connection stays in step. */
export function spoilVerb(bytes: Buffer, start: number): void {
  for (let at = start; /[a-z]/iu.test(String.fromCharCode(bytes[at] ?? 0)); at++) bytes[at] = 'x'.charCodeAt(0);
}
