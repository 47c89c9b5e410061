import { InvalidArgumentError, Option } from 'commander';
import { parseProxyTarget, type ProxyTarget } from '../../capture/index.ts';

/** The repeatable `--proxy` option, whose value is a list of `ProxyTarget`. */
export const proxyOption = (description: string): Option =>
  new Option('--proxy <variable=url>', description).argParser(addTarget);

function addTarget(text: string, before: readonly ProxyTarget[] = []): readonly ProxyTarget[] {
  const target = parseProxyTarget(text);
  if (target === undefined) throw new InvalidArgumentError('Use VARIABLE=URL, such as API_URL=http://localhost:8080.');
  if (before.some(({ variable }) => variable === target.variable))
    throw new InvalidArgumentError(`${target.variable} can be given only once.`);
  return [...before, target];
}
