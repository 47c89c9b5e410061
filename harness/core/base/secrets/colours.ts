/** A logger may colour a name and its value differently, which puts a code between them. */

export type Range = readonly [start: number, end: number];

/** A terminal's code for a colour, as it is or as JSON, Go or a shell escapes it. */
const COLOUR = /(?:\u001b|\\{1,7}(?:u001[bB]|x1[bB]|033))\[[\d;:]{0,40}m/g;

/** Finds ranges in a text as if it had no colour codes. The ranges refer to the text with them. */
export function ignoringColours(text: string, find: (plain: string) => Range[]): Range[] {
  const plain = text.replace(COLOUR, '');
  if (plain.length === text.length) return find(text);
  const offsets = new Uint32Array(plain.length);
  let [kept, next] = [0, 0];
  for (const { 0: code, index } of [...text.matchAll(COLOUR), { 0: '', index: text.length }]) {
    while (next < index) offsets[kept++] = next++;
    next += code.length;
  }
  return find(plain).map(([start, end]) => [Number(offsets[start]), Number(offsets[end - 1]) + 1]);
}
