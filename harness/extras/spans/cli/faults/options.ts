/** The options of `fuzz -- COMMAND`. */
import type { Replay } from '../../faults/index.ts';
import { judgementFlags } from '../../../../cli/hints/judgement-flags.ts';
import type { TraceOptions } from '../../../../cli/trace-sources/trace-input.ts';
import type { SearchOptions } from '../../../../cli/fuzz/options.ts';
import { commandLineOf } from './secret-words.ts';

export interface FaultOptions extends Omit<TraceOptions, 'trace'>, SearchOptions {
  readonly command: readonly string[];
  /** Hosts besides loopback whose calls may be faulted. */
  readonly faultHost?: readonly string[];
  readonly config?: string | false;
  /** A fault that was not tried makes the result inconclusive. */
  readonly sure?: boolean;
}

/** The command line that injects the faults of a saved file again. */
export function replayOf(program: string, paths: readonly string[], options: FaultOptions, file: string): Replay {
  const { command, out, config, faultHost = [], listen = [], timeout, quietPeriod, maxWait } = options;
  const inMs = (flag: string, ms: number | undefined): string[] => (ms === undefined ? [] : [flag, `${ms}ms`]);
  const given = (flag: string, value: string | undefined): string[] => (value === undefined ? [] : [flag, value]);
  const words = [
    ...paths,
    ...(config === false ? ['--no-config'] : given('--config', config)),
    ...(options.calls === undefined ? [] : [options.calls ? '--calls' : '--no-calls']),
    ...(options.capture === true ? ['--capture'] : []),
    ...(options.proxy ?? []).flatMap(({ variable, url }) => ['--proxy', `${variable}=${url}`]),
    ...faultHost.flatMap((host) => ['--fault-host', host]),
    ...listen.flatMap(({ host, port }) => ['--listen', `${host.includes(':') ? `[${host}]` : host}:${port}`]),
    ...given('--token-file', options.tokenFile),
    ...given('--tls-cert', options.tlsCert),
    ...given('--tls-key', options.tlsKey),
    ...(options.corsOrigin ?? []).flatMap((origin) => ['--cors-origin', origin]),
    ...(options.insecure === true ? ['--insecure'] : []),
    ...inMs('--timeout', timeout),
    ...inMs('--quiet-period', quietPeriod),
    ...inMs('--max-wait', maxWait),
    ...given('--max-capture-mb', options.maxCaptureMb?.toString()),
    ...given('--max-batch-mb', options.maxBatchMb?.toString()),
    ...given('--max-nested-calls', options.maxNestedCalls?.toString()),
    ...given('--out', out === 'reports/fuzz' ? undefined : out),
    ...['--replay', file],
  ];
  const { text, unset } = commandLineOf([...words, '--', ...command], process.env);
  return { file, replay: `${program} fuzz${judgementFlags(options)} ${text}`, ...(unset.length > 0 && { unset }) };
}
