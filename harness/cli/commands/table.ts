/** The table of commands. The main job reaches the commands of `harness/authoring/` and `harness/extras/` through it. */
import type { Command } from 'commander';
import type { ControlPlane, Run } from '../io.ts';

/** A command, and its heading in `--help`. */
export interface CommandRow {
  readonly name: string;
  readonly heading: string;
  /** Imports the function that declares the command's flags. Its implementation is imported only when it runs. */
  readonly load: () => Promise<(program: Command, run: Run, controlPlane: ControlPlane) => void>;
}

const CHECK = 'Check a trace, or set up a gate on your tests:';
const WRITE = 'Write diagrams and bindings from a trace:';
const INSPECT = 'Inspect diagrams:';
const MORE = 'Check more runs:';

/** In the order of `--help`. The commands of the control plane come before them, from `io.controlPlane`. */
export const COMMANDS: readonly CommandRow[] = [
  { name: 'check', heading: CHECK, load: async () => (await import('./check.ts')).addCheckCommand },
  {
    name: 'init',
    heading: CHECK,
    load: async () => (await import('../../authoring/cli/commands/init.ts')).addInitCommand,
  },
  {
    name: 'review',
    heading: CHECK,
    load: async () => (await import('../../authoring/cli/commands/review.ts')).addReviewCommand,
  },
  {
    name: 'update',
    heading: WRITE,
    load: async () => (await import('../../authoring/cli/commands/update.ts')).addUpdateCommand,
  },
  {
    name: 'record',
    heading: WRITE,
    load: async () => (await import('../../authoring/cli/commands/record.ts')).addRecordCommand,
  },
  {
    name: 'bind',
    heading: WRITE,
    load: async () => (await import('../../authoring/cli/commands/bind.ts')).addBindCommand,
  },
  { name: 'explain', heading: INSPECT, load: async () => (await import('./explain.ts')).addExplainCommand },
  { name: 'parse', heading: INSPECT, load: async () => (await import('./parse.ts')).addParseCommand },
  { name: 'convert', heading: INSPECT, load: async () => (await import('./convert.ts')).addConvertCommand },
  { name: 'diff', heading: INSPECT, load: async () => (await import('./diff.ts')).addDiffCommand },
  { name: 'fuzz', heading: MORE, load: async () => (await import('./fuzz.ts')).addFuzzCommand },
  {
    name: 'listen',
    heading: MORE,
    load: async () => (await import('../../extras/spans/cli/listen/definition.ts')).addListenCommand,
  },
  { name: 'merge', heading: MORE, load: async () => (await import('./merge.ts')).addMergeCommand },
];
