import { shellWord, shellCommand } from '../hints/shell-word.ts';
import type { TraceOptions } from './types.ts';
import { showCommand } from './shown-command.ts';

/** The arguments that record the same command again. */
export function commandArguments({
  command = [],
  commandFolder = '.',
  calls,
  capture,
  proxy = [],
}: TraceOptions): string {
  const proxies = proxy.flatMap(({ variable, url }) => ['--proxy', `${variable}=${url}`]);
  const recorders = [...(calls === true ? ['--calls'] : []), ...(capture === true ? ['--capture'] : [])];
  return argumentsIn(commandFolder, [...recorders, ...proxies, '--', ...showCommand(command)].map(shellWord).join(' '));
}

/** Changes such arguments so that their command runs in `folder`. A command after `--` runs in the current folder. */
export function argumentsIn(folder: string, text: string): string {
  const inFolder = (line: string): string =>
    shellCommand(`cd ${shellWord(folder)} && ${line}`)
      .map(shellWord)
      .join(' ');
  return folder === '.' ? text : text.replace(/(?<=(?:^| )-- ).*/su, inFolder);
}
