import { shellWord } from '../../processes/shell.ts';

export { shellCommand, shellWord } from '../../processes/shell.ts';

/** The flags that have a value or are true, each after a space. */
export const flagsText = (flags: Readonly<Record<string, string | number | boolean | undefined>>): string =>
  Object.entries(flags)
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name, value]) => (value === true ? ` --${name}` : ` --${name} ${shellWord(String(value))}`))
    .join('');
