/** Reads the text of a call, such as `bus.call('Rooms:assign', guest)`. It imports nothing, since the rewriter uses it. */

/** A string literal in such a text, with the keyword before it. */
export const LITERAL = /(?:(\w+)=)?'((?:[^'\\]|\\.)*)'/gsu;

/** The words of a string that may name something. A sentence has none. */
export const wordsOfLiteral = (text: string): string[] =>
  /\s/u.test(text) ? [] : (text.match(/[\p{L}\p{N}_$]+/gu) ?? []);

/** The names by which a diagram may mean a call: that of its callee, and the words of its literals. */
export function namesIn(written: string | undefined): string[] {
  if (written === undefined) return [];
  const callee = written.slice(0, written.indexOf('(')).split('.').slice(-1);
  return [...callee, ...[...written.matchAll(LITERAL)].flatMap(([, , text = '']) => wordsOfLiteral(text))];
}
