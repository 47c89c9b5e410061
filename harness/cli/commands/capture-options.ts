import { InvalidArgumentError, type Command } from 'commander';
import { parseProxyTarget, type ProxyTarget } from '../../extras/spans/capture/index.ts';
import { positiveCount } from './option-values.ts';

/** Adds the options that record the HTTP exchanges of `-- COMMAND`. */
export function addCaptureOptions(command: Command): Command {
  return command
    .option('--capture', "record the HTTP requests of the command's Node.js processes")
    .option(
      '--proxy <variable=url>',
      'record requests to this URL through a proxy, whose address is in this variable; repeatable',
      addTarget,
    )
    .option('--max-capture-mb <n>', 'most memory for recorded requests, in MiB (default: 512)', positiveCount);
}

function addTarget(text: string, before: readonly ProxyTarget[] = []): readonly ProxyTarget[] {
  const target = parseProxyTarget(text);
  if (target === undefined) throw new InvalidArgumentError('Use VARIABLE=URL, such as API_URL=http://localhost:8080.');
  if (before.some(({ variable }) => variable === target.variable))
    throw new InvalidArgumentError(`${target.variable} can be given only once.`);
  return [...before, target];
}
