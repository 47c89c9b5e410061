/** A diagram names the arguments of a message, as in `Prepare(n)`, and a trace gives their values: `Prepare(5)`. */
import { CONSTANT, foldLabel, plainLabel } from '../../contract/index.ts';

const CALL = /^([^()]*[\p{L}\p{N}_])\((.*)\)$/u;
const NAMED = /^([\p{L}_][\p{L}\p{N}_.]*)\s*=\s*(.*)$/u;

/** `granted=true` has a name, and `true` has none. */
interface Argument {
  readonly name: string | undefined;
  readonly value: string;
}

interface Call {
  readonly name: string;
  readonly values: readonly Argument[];
}

/** A name without case and the gaps between its words: `Open Session` and `OPEN_SESSION` are `OpenSession`. `1_2` is not `12`. */
export const foldSpaces = (name: string): string =>
  foldLabel(name).replace(/(?<=\p{L})[ _](?=[\p{L}\p{N}])|(?<=\p{N})[ _](?=\p{L})|(?<=[\p{L}\p{N}])-(?=\p{L})/gu, '');

function readCall(label: string): Call | undefined {
  const [, name, list = ''] = CALL.exec(label) ?? [];
  return name === undefined ? undefined : { name: foldSpaces(name), values: list.split(',').map(readArgument) };
}

function readArgument(text: string): Argument {
  const [, name, value = text.trim()] = NAMED.exec(text.trim()) ?? [];
  return { name, value };
}

/** A label without its arguments, case and spaces: `ballot` for both `Ballot` and `Ballot(no)`. */
export const nameOfLabel = (label: string): string => readCall(label)?.name ?? foldSpaces(label);

/** Whether the text of an arrow requires a value, as `Ballot(yes)` does. */
export const hasDrawnConstant = (text: string): boolean =>
  readCall(plainLabel(text))?.values.some(({ value }) => CONSTANT.test(value)) === true;

/** Whether the text of an arrow ends in a list of arguments. */
export const hasDrawnArguments = (text = ''): boolean => readCall(plainLabel(text)) !== undefined;

const unquoted = (value: string): string => foldLabel(value.replace(/^(["'])(.*)\1$/u, '$2'));

/** Tests whether a label has the drawn name, and the drawn constants by name or place. Undefined without arguments. */
export function argumentsTest(text: string): ((label: string) => boolean) | undefined {
  const drawn = readCall(plainLabel(text));
  if (drawn === undefined) return undefined;
  return (label) => {
    const given = readCall(label);
    if (given?.name !== drawn.name) return false;
    return drawn.values.every(({ name, value }, at) => {
      const own = given.values.find((one) => name !== undefined && one.name === name) ?? given.values[at];
      return !CONSTANT.test(value) || unquoted(value) === unquoted(own?.value ?? '');
    });
  };
}
