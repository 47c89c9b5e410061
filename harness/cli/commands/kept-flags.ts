/** Remembers flags of `check` as they were typed, so that a printed remedy runs as the check did. */
import type { Command } from 'commander';
import { flagsText } from '../hints/shell-word.ts';

/** The options that `keepFlags` adds. Each flag follows a space. */
export interface KeptFlags {
  /** The limits and demands of the check. */
  readonly gateFlags?: string;
  /** What the command line adds to the source in the config. */
  readonly sourceFlags?: string;
  readonly receiverFlags?: string;
}

/** A remedy names its own diagrams, settings and source. It writes no report, and a `--header` may be a secret. */
const KEPT: Readonly<Record<keyof KeptFlags, RegExp>> = {
  gateFlags: /^(?:max-.*|sure|min-coverage|timeout|quiet-period)$/u,
  sourceFlags: /^(?:calls|capture|proxy|partial|field|time-unit)$/u,
  receiverFlags: /^(?:listen|token-file|tls-.*|cors-origin|insecure)$/u,
};

/** Call it after the command has all its options. */
export function keepFlags(command: Command): void {
  for (const [key, pattern] of Object.entries(KEPT)) keep(command, key, pattern);
}

function keep(command: Command, key: string, pattern: RegExp): void {
  let text = '';
  for (const name of command.options.map((option) => option.name()).filter((one) => pattern.test(one)))
    command.on(`option:${name}`, (value?: string) => {
      text += flagsText({ [name]: value ?? true });
      command.setOptionValue(key, text);
    });
}
