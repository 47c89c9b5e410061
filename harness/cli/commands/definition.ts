import type { Command } from 'commander';
import type { Io } from '../io.ts';

/**
 * The implementation of a command. It gets the command's arguments, its options, and then standard output without secret
 * masking, for the user's own document, which must stay intact. It returns the exit code.
 */
type Implementation = (io: Io, ...rest: never[]) => Promise<number>;

/** Makes the action of a command. `load` imports the implementation, and is called only if the command runs. */
export type Run = (load: () => Promise<Implementation>) => (this: Command) => Promise<void>;

/** The "Examples" section of `--help`. Each line is what follows `asdrawn`. */
export const examples = (...lines: readonly string[]): string =>
  `\nExamples:\n${lines.map((line) => `  asdrawn ${line}`).join('\n')}`;
