import { InvalidArgumentError, type Option } from 'commander';

const COUNT_MAX = 2_147_483_647;

/** Collects the values of a repeatable option. */
export const append = (text: string, before: readonly string[] = []): readonly string[] => [...before, text];

/** Rejects a repeated option. Commander would silently keep only the last value. */
export function once(text: string, before: string | undefined): string {
  if (before !== undefined) throw new InvalidArgumentError('This option can be given only once.');
  return text;
}

/** Like `once`, for an option with a fixed set of choices. */
export function chosenOnce(option: Option): Option {
  const { parseArg } = option;
  return option.argParser((text: string, before: string | undefined) => {
    const chosen = once(text, before);
    return parseArg === undefined ? chosen : parseArg(chosen, before);
  });
}

/** Parses an integer from 0 to 100. */
export function percent(text: string, before: number | undefined): number {
  once(text, before === undefined ? undefined : String(before));
  return integerUpTo(100, text);
}

/** Parses a non-negative 32-bit integer. */
export const count = (text: string): number => integerUpTo(COUNT_MAX, text);

function integerUpTo(max: number, text: string): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value > max) throw new InvalidArgumentError(`Use an integer from 0 to ${max}.`);
  return value;
}
