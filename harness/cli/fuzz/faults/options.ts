/** The options of `fuzz -- COMMAND`. */
import { judgementFlags } from '../../conformance-command.ts';
import { shellWord } from '../../shell-word.ts';
import type { TraceOptions } from '../../trace-input.ts';
import type { FuzzCommandOptions } from '../setup.ts';

export interface FaultOptions extends Omit<TraceOptions, 'trace'>, FuzzCommandOptions {
  readonly command: readonly string[];
  /** Hosts besides loopback whose calls may be faulted. */
  readonly faultHost?: readonly string[];
  readonly config?: string | false;
}

/** The command line that injects the faults of a saved file again. */
export function replayCommand(program: string, paths: readonly string[], options: FaultOptions, file: string): string {
  const { command, out, config, faultHost = [], listen = [], timeout, quietPeriod, maxWait } = options;
  const inMs = (flag: string, ms: number | undefined): string[] => (ms === undefined ? [] : [flag, `${ms}ms`]);
  const given = (flag: string, value: string | undefined): string[] => (value === undefined ? [] : [flag, value]);
  const words = [
    ...paths,
    ...(config === false ? ['--no-config'] : given('--config', config)),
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
    ...given('--out', out === 'reports/fuzz' ? undefined : out),
    ...['--replay', file],
  ];
  return `${program} fuzz ${words.map(shellWord).join(' ')}${judgementFlags(options)} -- ${command.map(shellWord).join(' ')}`;
}
