/**
 * Runs the CLI on a worker thread, and blocks until it answers. Loading a spec is asynchronous, and an asynchronous
 * matcher passes silently when its `await` is forgotten. The thread stays, so only the first assertion loads the CLI.
 */
import { pathToFileURL } from 'node:url';
import { MessageChannel, receiveMessageOnPort, Worker, type MessagePort } from 'node:worker_threads';

/** The answer of `cli/serve-thread.ts`. */
interface ThreadResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
  /** Becomes 1 when the thread has answered or ended. */
  readonly signal: Int32Array;
}

/** A blocked thread gets no events, so the worker itself must report that it failed. */
const BOOTSTRAP = `
  const { cli, port, signal } = require('node:worker_threads').workerData;
  process.on('exit', () => { Atomics.store(signal, 0, 1); Atomics.notify(signal, 0); });
  import(cli).catch((error) => { port.postMessage({ status: 70, stdout: '', stderr: String(error) }); process.exit(); });
`;
const EXIT_INTERNAL_ERROR = 70;

/** Runs one command line of the CLI in the file `cli`. Throws if it takes too long. */
export function runOnThread(
  cli: string,
  request: { readonly args: readonly string[]; readonly input: string },
  timeoutMs: number,
): ThreadResult {
  // Jest loads this module again for each test file, but shares Node's classes. So one process keeps one thread.
  const key = Symbol.for(`asdrawn:${cli}`);
  const thread = (Reflect.get(Worker, key) as Thread | undefined) ?? startThread(cli);
  Reflect.set(Worker, key, thread);
  thread.port.postMessage({ ...request, env: environment() });
  const isLate = Atomics.wait(thread.signal, 0, 0, timeoutMs) === 'timed-out';
  Atomics.store(thread.signal, 0, 0);
  const answer = receiveMessageOnPort(thread.port)?.message as ThreadResult | undefined;
  const result = answer ?? { status: EXIT_INTERNAL_ERROR, stdout: '', stderr: 'The check ended without a verdict.' };
  if (isLate || result.status === EXIT_INTERNAL_ERROR) {
    Reflect.deleteProperty(Worker, key);
    void thread.worker.terminate();
  }
  if (isLate) throw new Error(`toConformTo: the check took more than ${timeoutMs} ms. Raise timeoutMs.`);
  return result;
}

/** The check must not load the tests' instrumentation, or annotate a CI job for a failure that a test expects. */
const environment = (): NodeJS.ProcessEnv => ({
  ...process.env,
  NODE_OPTIONS: '',
  GITHUB_ACTIONS: '',
  GITHUB_STEP_SUMMARY: '',
});

function startThread(cli: string): Thread {
  const { port1, port2 } = new MessageChannel();
  const signal = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const worker = new Worker(BOOTSTRAP, {
    eval: true,
    execArgv: [],
    env: environment(),
    workerData: { cli: pathToFileURL(cli).href, port: port2, signal },
    transferList: [port2],
  });
  // The assertion has already reported such an error.
  worker.on('error', () => undefined).unref();
  return { worker, port: port1, signal };
}
