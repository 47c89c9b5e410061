/**
 * Recognizes an arrow's line by an example of it. A fault must strike within a millisecond, so there is no time to read the
 * line as the checker does.
 */

/** An example of the line, and the other lines of its run. */
export interface LineExample {
  readonly line: string;
  readonly others: readonly string[];
  /** The arrow's label and phrases. Those of their words that the example has are required. */
  readonly wording: string;
}

/** The words of a line, apart from those with a digit, such as IDs and times. */
export const shapeOf = (line: string): readonly string[] =>
  (line.toLowerCase().match(/[\p{L}\p{N}_-]+/gu) ?? []).filter((word) => !/\d/.test(word));

/** From 0 to 1: the share of words that both have. */
function likenessOf(one: ReadonlySet<string>, other: ReadonlySet<string>): number {
  const all = new Set([...one, ...other]).size;
  return all === 0 ? 1 : (one.size + other.size - all) / all;
}

const LIKENESS_MIN = 0.5;

/** A line is the arrow's if no other line of the example's run is more like it. */
export function lineTest({ line, others, wording }: LineExample): (line: string) => boolean {
  const example = new Set(shapeOf(line));
  const rivals = others.map((other) => new Set(shapeOf(other)));
  const required = shapeOf(wording).filter((word) => example.has(word));
  return (text) => {
    const words = new Set(shapeOf(text));
    const likeness = likenessOf(words, example);
    const hasWording = required.every((word) => words.has(word));
    return hasWording && likeness >= LIKENESS_MIN && rivals.every((rival) => likenessOf(words, rival) <= likeness);
  };
}
