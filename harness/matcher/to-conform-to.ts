import { spawnSync } from 'node:child_process';
import { traceText } from './trace-text.ts';

/** Options of `toConformTo`. All but `timeoutMs` are flags of `asdrawn check`. */
export interface ConformOptions {
  /** Check only the diagram with this heading or name. */
  readonly diagram?: string;
  /** The binding file. Default: the one next to the spec. */
  readonly binding?: string;
  readonly order?: 'lifeline' | 'causal' | 'strict';
  /** Fail if less than this percentage of the diagram was exercised. */
  readonly minCoverage?: number;
  /** Fail if anything was guessed or could not be checked. */
  readonly sure?: boolean;
  /** On failure, show every note and cause, and several examples in full. */
  readonly verbose?: boolean;
  /** Also write an HTML report to this file. */
  readonly html?: string;
  /** How long the check may take. Default: 60,000. */
  readonly timeoutMs?: number;
}

/** The assertion that `asdrawn/jest` and `asdrawn/vitest` add to `expect`. */
export interface ConformanceMatchers<Result = void> {
  /** Asserts that spans or events conform to the diagrams in a file. The path is relative to the working directory. */
  toConformTo(spec: string, options?: ConformOptions): Result;
}

type Matcher = (
  this: { readonly isNot?: boolean },
  received: unknown,
  spec: string,
  options?: ConformOptions,
) => { pass: boolean; message: () => string };

const FLAGS = new Map([
  ['diagram', '--diagram'],
  ['binding', '--binding'],
  ['order', '--order'],
  ['minCoverage', '--min-coverage'],
  ['sure', '--sure'],
  ['verbose', '--verbose'],
  ['html', '--html'],
]);

/**
 * Creates the matcher, given the Node arguments that start the CLI. Loading a spec is asynchronous, and an asynchronous
 * matcher passes silently when its `await` is forgotten. So the check runs in a child process, and the matcher waits for it.
 */
export function createMatcher(cli: readonly string[]): Matcher {
  return function toConformTo(received, spec, { timeoutMs = 60_000, ...options } = {}) {
    if (typeof spec !== 'string' || spec === '')
      throw new TypeError("toConformTo: pass the path of a diagram, such as 'docs/flow.md'.");
    const args = [
      ...cli,
      'check',
      spec.startsWith('-') ? `./${spec}` : spec,
      '--trace=-',
      '--config-participants-only',
      ...flagsOf(options),
    ];
    const input = traceText(received);
    const isNot = this.isNot === true;
    const { status, output } = input === '' ? { status: 4, output: NOTHING_RECEIVED } : run(args, input, timeoutMs);
    // `.not` needs a violation: an empty or inconclusive trace fails both ways.
    return {
      pass: isNot ? status !== 1 : status === 0,
      message: () => `Expected the trace to ${isNot ? 'violate' : 'conform to'} ${spec}\n\n${output}`,
    };
  };
}

const NOTHING_RECEIVED =
  'Received no spans or events. Start the SDK before the code under test, and await provider.forceFlush() before the assertion.';

function flagsOf(options: Omit<ConformOptions, 'timeoutMs'>): readonly string[] {
  return Object.entries<string | number | boolean | undefined>(options).flatMap(([name, value]) => {
    const flag = FLAGS.get(name);
    if (flag === undefined)
      throw new TypeError(`toConformTo: unknown option "${name}". Use ${[...FLAGS.keys()].join(', ')} or timeoutMs.`);
    if (value === undefined || value === false) return [];
    return value === true ? [flag] : [`${flag}=${value}`];
  });
}

function run(
  args: readonly string[],
  input: string,
  timeout: number,
): { readonly status: number; readonly output: string } {
  // The child must not load the tests' instrumentation, or annotate a CI job for a failure that a test expects.
  const env = { ...process.env, NODE_OPTIONS: '', GITHUB_ACTIONS: '', GITHUB_STEP_SUMMARY: '', NO_COLOR: '1' };
  const child = spawnSync(process.execPath, args, {
    input,
    env,
    timeout,
    encoding: 'utf8',
    maxBuffer: Infinity,
    killSignal: 'SIGKILL',
  });
  const { status, stdout, stderr, error, signal } = child;
  if (status === null) {
    const isTimeout = error?.message.includes('ETIMEDOUT') === true;
    throw new Error(
      `toConformTo: the check ${isTimeout ? `took more than ${timeout} ms. Raise timeoutMs.` : `did not finish: ${error?.message ?? String(signal)}`}`,
    );
  }
  // Node also exits with 1 if it cannot start the CLI, but then there is no report.
  if (![0, 1, 3, 4].includes(status) || stdout === '')
    throw new Error(`toConformTo could not check the trace\n\n${stderr}`);
  return { status, output: (stderr + stdout).replaceAll('(use --verbose)', '(use { verbose: true })') };
}
