/** Keeps the recorder in child processes and worker threads that would lose it. */
import childProcess from 'node:child_process';
import { delimiter, join } from 'node:path';
import threads from 'node:worker_threads';
import { withPreload } from '../../../../spans/capture/node-options.ts';
import { PLAN_VARIABLE } from '../../protocol.ts';
import { planPath } from './plan.ts';
import { testVariable } from './tests.ts';
import { wrap } from './wrap.ts';

type Environment = Record<string, string | undefined>;

/** Adds the recorder to children that are given their own environment, as in `fork(file, { env: { PORT } })`. */
export function followChildren(): void {
  // Every asynchronous way to start a process ends in this method.
  wrap(childProcess.ChildProcess.prototype, 'spawn', (spawn, self, args) => {
    const options = args[0] as { envPairs?: string[] };
    const env = Object.fromEntries(
      (options.envPairs ?? []).map((pair) => pair.split(/(?<=^[^=]+)=/, 2)),
    ) as Environment;
    options.envPairs = Object.entries(withRecorder(env)).map((entry) => entry.join('='));
    return spawn.apply(self, args);
  });
  for (const name of ['spawnSync', 'execSync', 'execFileSync'])
    wrap(childProcess, name, (spawn, self, args) =>
      withTestName(() => spawn.apply(self, args.map(withRecorderOption))),
    );
  const Worker = new Proxy(threads.Worker, {
    construct: (target, args, newTarget) =>
      withTestName(() => Reflect.construct(target, args.map(withRecorderOption), newTarget) as object),
  });
  Reflect.set(threads, 'Worker', Worker);
}

/** Keeps the recorder in a package script that replaces NODE_OPTIONS, through a stand-in for `node` on the PATH. */
export function followScripts({ env, platform }: NodeJS.Process): void {
  if (platform === 'win32' || env['PATH'] === undefined) return;
  env['ASDRAWN_CALLS_OPTION'] = withPreload(undefined, __filename);
  env['PATH'] = join(__dirname, 'calls-bin') + delimiter + env['PATH'];
}

/** Starts a child that may inherit this thread's environment. */
function withTestName<T>(start: () => T): T {
  const added = Object.entries(testVariable()).filter(([name]) => !(name in process.env));
  Object.assign(process.env, Object.fromEntries(added));
  try {
    return start();
  } finally {
    for (const [name] of added) Reflect.deleteProperty(process.env, name);
  }
}

function withRecorderOption(argument: unknown): unknown {
  if (typeof argument !== 'object' || argument === null || !('env' in argument)) return argument;
  const { env } = argument;
  return typeof env === 'object' && env !== null ? { ...argument, env: withRecorder(env as Environment) } : argument;
}

function withRecorder(env: Environment): Environment {
  return {
    [PLAN_VARIABLE]: planPath,
    ...env,
    ...testVariable(),
    NODE_OPTIONS: withPreload(env['NODE_OPTIONS'], __filename),
  };
}
