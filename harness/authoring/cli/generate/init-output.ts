/** Keeps the output of `init` short, although it may run the tests twice. */
import { CLEAR_LINE, type Io } from '../../../cli/io.ts';
import type { SampleOptions } from '../../../cli/steps/sample.ts';

/** The flags of `init`. */
export interface InitOptions extends SampleOptions {
  readonly verbose?: boolean;
}

/** Prints each warning once. */
export function withoutRepeats(io: Io): Io {
  const printed = new Set<string>();
  return {
    ...io,
    err: (text) => {
      if (!printed.has(text)) io.err(text);
      if (!text.startsWith(CLEAR_LINE)) printed.add(text);
    },
  };
}

/** Without `--verbose`, hides the tests' output, except for the end of the first run that fails. */
export function withQuietTests(io: Io, options: InitOptions): InitOptions {
  let isShown = false;
  const onFailedOutput = (lines: readonly string[]): void => {
    if (isShown || lines.length === 0) return;
    isShown = true;
    io.err(
      `The command failed. Its output ends (--verbose shows all):\n${lines.map((line) => `  | ${line}\n`).join('')}`,
    );
  };
  return options.verbose === true ? options : { ...options, onFailedOutput };
}
