/** Prints a line now and then during long work. It uses a thread, because a check can block the main one for minutes. */
import type { Worker } from 'node:worker_threads';

/** Each wait is as long as all the earlier ones, up to the maximum. */
const WAITS = { firstMs: 20_000, maxMs: 120_000 };
/** A thread costs a fifth of a small check. */
const START_AFTER_MS = 1000;
/** These search even in a small trace, so they may block before a timer could start the thread. */
const SEARCHING_COMMANDS = ['init', 'record', 'bind', 'review', 'update'];
/** These report their own progress. */
const REPORTING_COMMANDS = ['fuzz', 'listen'];
const REPORTING_FLAGS = ['--page', '--grid'];

// A worker's process.stderr goes through the main thread, so the worker writes to the file descriptor.
const THREAD = `
const { parentPort, workerData: { firstMs, maxMs } } = process.getBuiltinModule('node:worker_threads');
let activity = '';
parentPort.on('message', (text) => (activity = text));
function wait(ms, totalMs) {
  setTimeout(() => {
    const line = ['still running after ' + Math.round(process.uptime()) + ' s', activity].filter(Boolean).join(': ');
    process.getBuiltinModule('node:fs').write(2, line + '\\n', () => {});
    wait(Math.min(totalMs + ms, maxMs), totalMs + ms);
  }, ms);
}
wait(firstMs, 0);`;

/** Starts the heartbeat for a command line, if it needs one. Returns the function that sets the text of the next lines. */
export function startHeartbeat(args: readonly string[], waits = WAITS): ((activity: string) => void) | undefined {
  const [command = ''] = args;
  if (REPORTING_COMMANDS.includes(command) || args.some((arg) => REPORTING_FLAGS.includes(arg))) return undefined;
  let thread: Worker | undefined;
  let latest = '';
  const send = (): void => {
    thread ??= startThread(waits);
    thread.postMessage(latest);
  };
  if (SEARCHING_COMMANDS.includes(command)) send();
  setTimeout(send, START_AFTER_MS).unref();
  return (activity) => {
    latest = activity;
    if (thread !== undefined || performance.now() > START_AFTER_MS) send();
  };
}

function startThread(waits: typeof WAITS): Worker {
  const threads = process.getBuiltinModule('node:worker_threads');
  // The empty settings keep the preloads of this process out of the thread.
  const thread = new threads.Worker(THREAD, { eval: true, workerData: waits, execArgv: [], env: {} });
  // The work does not depend on its progress lines.
  thread.on('error', () => undefined).unref();
  return thread;
}
