/** Runs command lines for the test matcher, which starts the CLI as a worker thread. */
import { workerData, type MessagePort } from 'node:worker_threads';
import type { ControlPlane } from './io.ts';
import { runProgram } from './program.ts';

/** A command line, with its standard input and environment. */
interface ThreadRequest {
  readonly args: readonly string[];
  readonly input: string;
  readonly env: NodeJS.ProcessEnv;
}

/** The exit code and output of a command line. */
interface ThreadResult {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Answers each request, and wakes the thread that waits for it. */
export function serveThread(version: string, controlPlane: ControlPlane): void {
  const { port, signal } = workerData as { readonly port: MessagePort; readonly signal: Int32Array };
  port.on('message', (request: ThreadRequest) => {
    void run(request, version, controlPlane).then((result) => {
      port.postMessage(result);
      Atomics.store(signal, 0, 1);
      Atomics.notify(signal, 0);
    });
  });
}

async function run(
  { args, input, env }: ThreadRequest,
  version: string,
  controlPlane: ControlPlane,
): Promise<ThreadResult> {
  process.env = env;
  const output = { stdout: '', stderr: '' };
  const io = {
    out: (text: string) => (output.stdout += text),
    err: (text: string) => (output.stderr += text),
    openStdin: () => [Buffer.from(input)],
    command: 'npx asdrawn',
    controlPlane,
    isColour: false,
  };
  const status = await runProgram(io, args, version);
  return { status, ...output };
}
