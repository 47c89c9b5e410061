import { shellWord } from '../shell-word.ts';
import type { TraceOptions } from './types.ts';

/** The arguments that record the same command again. */
export function commandArguments({ command = [], calls, capture, proxy = [] }: TraceOptions): string {
  const proxies = proxy.flatMap(({ variable, url }) => ['--proxy', `${variable}=${url}`]);
  const recorders = [...(calls === true ? ['--calls'] : []), ...(capture === true ? ['--capture'] : [])];
  return [...recorders, ...proxies, '--', ...command].map(shellWord).join(' ');
}
