/** Sets up one run of a command with faults. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isHttpTarget, preloadPath, startProxy, withPreload } from '../capture/index.ts';
import type { Span } from '../../../sources/span-files/index.ts';
import { Decider } from './decider.ts';
import { Ledger, LEDGER_VARIABLE, type Settings } from './ledger.ts';
import { handleRequest } from './proxy/http-faults.ts';
import { startTcpProxy } from './proxy/tcp-proxy.ts';
import { resultOf } from './result.ts';
import type { InjectionResult, RequestPlan } from './types.ts';

export interface InjectorOptions {
  /** Each plan goes to a different request. With none, the run only observes its calls. */
  readonly plans: readonly RequestPlan[];
  /** Names or addresses, besides loopback, whose calls may be faulted. */
  readonly hosts?: readonly string[] | undefined;
  readonly temporaryFolder?: string | undefined;
}

type Environment = Readonly<Record<string, string | undefined>>;

export interface Injector {
  /** Adds what the command needs to its whole environment. */
  readonly environment: (env: Environment) => Environment;
  /** Starts a proxy that injects faults, for HTTP or plain TCP. The caller closes it. */
  readonly startProxy: typeof startProxy;
  /** Call this after the command has ended, with the run's spans. */
  readonly result: (spans: readonly Span[]) => InjectionResult;
  /** Removes the temporary files. */
  readonly close: () => void;
}

/** Each run needs its own injector. */
export function startInjector({ plans, hosts = [], temporaryFolder = tmpdir() }: InjectorOptions): Injector {
  const preload = preloadPath('inject');
  const folder = mkdtempSync(join(temporaryFolder, 'asdrawn-faults-'));
  const file = join(folder, 'ledger.jsonl');
  writeFileSync(file, `${JSON.stringify({ type: 'settings', plans, hosts } satisfies Settings)}\n`);
  let decider: Decider | undefined;
  const close = (): void => {
    decider?.close();
    decider = undefined;
    process.off('exit', close);
    rmSync(folder, { recursive: true, force: true });
  };
  process.on('exit', close);
  return {
    environment: (env) => ({
      ...env,
      [LEDGER_VARIABLE]: file,
      NODE_OPTIONS: withPreload(env['NODE_OPTIONS'], preload),
    }),
    startProxy(target, options) {
      const own = (decider ??= new Decider(file));
      if (!isHttpTarget(target)) return startTcpProxy(target, own);
      return startProxy(target, { ...options, onCall: (call) => handleRequest(call, own) });
    },
    result(spans) {
      const ledger = new Ledger(file);
      const records = ledger.read();
      ledger.close();
      return resultOf(plans, records, spans);
    },
    close,
  };
}
