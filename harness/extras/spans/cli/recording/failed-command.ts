/** Explains a failed command. If its calls were recorded, a second run shows whether the recording is to blame. */
import { open } from 'node:fs/promises';
import { devNull } from 'node:os';
import { runCommand, type CommandOptions } from './run-command.ts';

/** A sentence on how the command ended, and what to do about it. */
export interface CommandFailure {
  readonly message: string;
  readonly hint: string;
}

/** Runs the command again with `options.env`, which loads no recorder. The output of that run is discarded. */
export async function compareWithoutRecording(
  command: readonly string[],
  failure: string,
  options: Pick<CommandOptions, 'env' | 'folder' | 'interruption' | 'timeoutMs' | 'err'>,
): Promise<CommandFailure> {
  const unknown = { message: failure, hint: "see the command's output; it is not known whether it fails unrecorded" };
  options.err(`${failure}; running it again without recording, to see whether it fails alone\n`);
  const sink = await open(devNull, 'w');
  const alone = await runCommand(command, {
    ...options,
    output: sink.fd,
    stopsSurvivors: true,
    afterExit: () => Promise.resolve(),
  }).finally(() => sink.close());
  if ('problem' in alone) return unknown;
  if (alone.failure === null)
    return {
      message: `${failure} while its calls were recorded, but it passes without recording`,
      hint: 'unless a test is flaky or has a tight time limit, this is a bug in asdrawn: please report it with the output above, and deselect the affected tests until it is fixed',
    };
  const how = alone.failure === failure ? 'it also fails without recording' : `without recording, ${alone.failure}`;
  return {
    message: `${failure}; ${how}`,
    hint: "see the command's output; no diagram passes until the failing tests are fixed or deselected",
  };
}
