import { runOnThread } from './cli-thread.ts';
import { traceText } from './trace-text.ts';

/** Options of `toConformTo`. All but `timeoutMs` are flags of `asdrawn check`. */
export interface ConformOptions {
  /** Check only the diagram with this heading or name. */
  readonly diagram?: string;
  /** The binding file. Default: the one next to the spec. */
  readonly binding?: string;
  readonly order?: 'lifeline' | 'causal' | 'strict';
  /** Says which field of the events is which, like `--field`: `{ text: 'body.type' }`. */
  readonly fields?: Readonly<Record<string, string>>;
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
  ['fields', '--field'],
  ['minCoverage', '--min-coverage'],
  ['sure', '--sure'],
  ['verbose', '--verbose'],
  ['html', '--html'],
]);

/** Creates the matcher, given the file of the CLI. */
export function createMatcher(cli: string): Matcher {
  return function toConformTo(received, spec, { timeoutMs = 60_000, ...options } = {}) {
    if (typeof spec !== 'string' || spec === '')
      throw new TypeError("toConformTo: pass the path of a diagram, such as 'docs/flow.md'.");
    const args = [
      'check',
      spec.startsWith('-') ? `./${spec}` : spec,
      '--trace=-',
      '--config-participants-only',
      ...flagsOf(options),
    ];
    const input = traceText(received);
    const isNot = this.isNot === true;
    const { status, output } =
      input === '' ? { status: 4, output: NOTHING_RECEIVED } : run(cli, args, input, timeoutMs);
    // `.not` needs a violation: an empty or inconclusive trace fails both ways.
    return {
      pass: isNot ? status !== 1 : status === 0,
      message: () => `Expected the trace to ${isNot ? 'violate' : 'conform to'} ${spec}\n\n${output}`,
    };
  };
}

const NOTHING_RECEIVED =
  'Received no spans or events. With OpenTelemetry, start the SDK before the code under test, and await provider.forceFlush() before the assertion.';

function flagsOf(options: Omit<ConformOptions, 'timeoutMs'>): readonly string[] {
  return Object.entries<string | number | boolean | object | undefined>(options).flatMap(([name, value]) => {
    const flag = FLAGS.get(name);
    if (flag === undefined)
      throw new TypeError(`toConformTo: unknown option "${name}". Use ${[...FLAGS.keys()].join(', ')} or timeoutMs.`);
    if (value === undefined || value === false) return [];
    if (typeof value === 'object') return Object.entries(value).map((entry) => `${flag}=${entry.join('=')}`);
    return value === true ? [flag] : [`${flag}=${value}`];
  });
}

function run(
  cli: string,
  args: readonly string[],
  input: string,
  timeoutMs: number,
): { readonly status: number; readonly output: string } {
  const { status, stdout, stderr } = runOnThread(cli, { args, input }, timeoutMs);
  if (![0, 1, 3, 4].includes(status)) throw new Error(`toConformTo could not check the trace\n\n${stderr}`);
  return { status, output: (stderr + stdout).replaceAll('(use --verbose)', '(use { verbose: true })') };
}
