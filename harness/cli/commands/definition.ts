export type { Run } from '../io.ts';

/** The "Examples" section of `--help`. Each line is what follows `asdrawn`. */
export const examples = (...lines: readonly string[]): string =>
  `\nExamples:\n${lines.map((line) => `  asdrawn ${line}`).join('\n')}`;
