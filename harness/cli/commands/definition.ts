import type { Io } from '../io.ts';

/** What a command's action needs from the program. */
export interface CommandContext {
  readonly io: Io;
  /** Standard output without secret masking, for converting the user's own document, which must stay intact. */
  readonly unmaskedOut: Io['out'];
  /** Waits for the command and makes its result the exit code. */
  readonly exitWith: (run: Promise<number>) => Promise<void>;
}

/** The "Examples" section of `--help`. Each line is what follows `asdrawn`. */
export const examples = (...lines: readonly string[]): string =>
  `\nExamples:\n${lines.map((line) => `  asdrawn ${line}`).join('\n')}`;
