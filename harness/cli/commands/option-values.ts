import { InvalidArgumentError, type Option } from 'commander';

const COUNT_MAX = 2_147_483_647;
export const UNIT_MS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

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

/** Makes a parser for an integer in a range. */
export const integerBetween =
  (min: number, max: number) =>
  (text: string): number => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new InvalidArgumentError(`Use an integer from ${min} to ${max}.`);
  };

export const count = integerBetween(0, COUNT_MAX);
export const positiveCount = integerBetween(1, COUNT_MAX);

/** Parses an integer from 0 to 100. */
export const percent = (text: string, before: number | undefined): number =>
  integerBetween(0, 100)(once(text, before?.toString()));

/** Parses a duration into milliseconds. */
export function duration(text: string): number {
  const [, amount, unit = ''] = /^(\d{1,9}(?:\.\d+)?)(ms|s|m|h)$/.exec(text) ?? [];
  const ms = text === '0' ? 0 : Number(amount) * (UNIT_MS[unit] ?? NaN);
  if (Number.isNaN(ms)) throw new InvalidArgumentError('Use a number with a unit, such as 500ms, 10s or 2m.');
  return ms;
}
