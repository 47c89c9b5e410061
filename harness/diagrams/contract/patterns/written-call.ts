/** Reads calls as source code has them, such as `bus.call('Orders:place', order)`. */

/** One call. Only the arguments that can identify it are kept. */
export interface WrittenCall {
  readonly text: string;
  /** The function, and the name before it. */
  readonly name: string;
  readonly qualifier: string | undefined;
  /** The quoted arguments, and the last name of each of the others. */
  readonly strings: readonly string[];
  readonly identifiers: readonly string[];
}

const STRING = String.raw`'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"`;
const PATH = String.raw`(?:([\p{L}\p{N}_$#-]+)(?:\.|::))*#?([\p{L}_$][\p{L}\p{N}_$]*)`;
const CALL = new RegExp(String.raw`${PATH}\(((?:${STRING}|[^()'"]|\([^()'"]*\))*)\)[\s,;]*`, 'guy');
const NAME = new RegExp(`^${PATH}$`, 'u');
const STRINGS = new RegExp(STRING, 'gu');

/** The calls that a text consists of, as `heat() unlock()` does of two. Empty for any other text. */
export function readWrittenCalls(text: string): WrittenCall[] {
  const found = [...text.matchAll(CALL)];
  if (found.reduce((length, [whole]) => length + whole.length, 0) !== text.length) return [];
  return found.map(([whole, qualifier, name = '', list = '']) => ({
    text: whole.replace(/[\s,;]+$/u, ''),
    name,
    qualifier,
    strings: stringsIn(list),
    identifiers: list.replace(STRINGS, '').match(/[\p{L}_$][\p{L}\p{N}_$]*(?=\s*(?:,|$))/gu) ?? [],
  }));
}

/** A function's name, with or without its arguments. */
export const readFunction = (text: string): WrittenCall | undefined =>
  readWrittenCalls(NAME.test(text) ? `${text}()` : text)[0];

/** The quoted strings of a text. Those that the recorder masked say nothing, and are left out. */
export const stringsIn = (text: string): string[] =>
  (text.match(STRINGS) ?? []).map((quoted) => quoted.slice(1, -1)).filter((one) => !one.includes('•••'));
