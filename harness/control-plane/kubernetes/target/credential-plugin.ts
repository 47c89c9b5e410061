import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { isatty } from 'node:tty';
import { listAt, textAt, valueAt } from '../../../sources/kubernetes/audit/index.ts';
import { TargetError } from './target-error.ts';

/** Long enough to log in with a browser. */
const TIMEOUT_MS = 300_000;
const RENEW_EARLY_MS = 30_000;

/** What a plugin needs besides its `exec` entry. */
export interface PluginContext {
  /** The folder of the kubeconfig. */
  readonly dir: string;
  readonly cluster: object;
  /** Gets its standard error as it arrives, which has its prompts and errors. */
  readonly onMessage: (text: string) => void;
}

/**
 * Returns a function that gives the `status` printed by a kubeconfig's `exec` command, which is how managed clusters
 * issue tokens. The result is reused until it expires.
 */
export function credentialPlugin(exec: unknown, context: PluginContext): () => Promise<unknown> {
  let status: unknown;
  let running: Promise<unknown> | undefined;
  return async () => {
    const expiresAt = Date.parse(textAt(status, 'expirationTimestamp') ?? '');
    // Concurrent requests share one login.
    if (status === undefined || expiresAt - RENEW_EARLY_MS < Date.now())
      status = await (running ??= run(exec, context).finally(() => (running = undefined)));
    return status;
  };
}

async function run(exec: unknown, { dir, cluster, onMessage }: PluginContext): Promise<unknown> {
  const command = textAt(exec, 'command') ?? '';
  const interactive = isatty(0) && textAt(exec, 'interactiveMode') !== 'Never';
  const spec = { interactive, ...(valueAt(exec, 'provideClusterInfo') === true ? { cluster } : {}) };
  const env = {
    ...process.env,
    ...Object.fromEntries(listAt(exec, 'env').map((one) => [textAt(one, 'name') ?? '', textAt(one, 'value') ?? ''])),
    KUBERNETES_EXEC_INFO: JSON.stringify({ apiVersion: textAt(exec, 'apiVersion'), kind: 'ExecCredential', spec }),
  };
  try {
    const program = /[/\\]/.test(command) ? resolve(dir, command) : command;
    const child = spawn(program, listAt(exec, 'args').map(String), {
      env,
      signal: AbortSignal.timeout(TIMEOUT_MS),
      stdio: [interactive ? 'inherit' : 'ignore', 'pipe', 'pipe'],
    });
    child.stderr.setEncoding('utf8').on('data', onMessage);
    const [output] = await Promise.all([text(child.stdout), once(child, 'close')]);
    return valueAt(JSON.parse(child.exitCode === 0 ? output : ''), 'status');
  } catch (error) {
    throw failure(exec, command, error);
  }
}

/** The error's message is not passed on. It quotes the arguments or the output, either of which may be secret. */
const failure = (exec: unknown, command: string, error: unknown): TargetError =>
  textAt(error, 'code') === 'ENOENT'
    ? new TargetError(
        'KUB207',
        `the credential plugin "${command}" was not found`,
        textAt(exec, 'installHint')?.trim().replace(/\s+/g, ' ') ?? 'install it, or give its path in the kubeconfig',
      )
    : new TargetError(
        'KUB207',
        `the credential plugin "${command}" did not return credentials`,
        'see its messages above, or run kubectl with this kubeconfig once to log in',
      );
