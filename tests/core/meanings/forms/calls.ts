/** A saved recording of function calls. It has a test for each correct run of the diagram, and one for the row's run. */
import type { Contract } from '../../../../harness/index.ts';
import { arrowsOf, contractOf, type Arrow, type Wording } from '../diagram.ts';
import { hasFailed, stepsOf, type Step } from '../run.ts';
import type { Form, Meaning, RunChecker } from '../types.ts';
import { checkOtlp, otlpLine, type SpanSketch } from './otlp.ts';
import { resultOf } from './result.ts';

const AS_FUNCTIONS: Wording = {
  arrow: (arrow) => (arrow.kind === 'reply' ? arrow : { ...arrow, label: arrow.label.replace(/^\w+/u, '$&()') }),
};

/** The project has neither a lock nor a binding. */
export const callsWithoutLock: Form = {
  name: 'calls without a lock',
  checkerOf: (meaning) => testCheckerOf(meaning, contractOf(meaning, AS_FUNCTIONS)),
};

/** The lock has every test. That of the row made the same run if that is correct, or else the first correct run. */
export const callsOfLockedTest: Form = {
  name: 'calls of a locked test',
  async checkerOf(meaning) {
    const [first, ...others] = meaning.conforms;
    const usual = await lockedContractOf(meaning, first.run);
    return async (run) => {
      const contract = others.some((one) => one.run === run) ? await lockedContractOf(meaning, run) : usual;
      return testCheckerOf(meaning, contract)(run);
    };
  },
};

function testCheckerOf(meaning: Meaning, contract: Contract): RunChecker {
  return async (run) => resultOf(await checkOtlp(contract, recordingOf(meaning, run)));
}

async function lockedContractOf(meaning: Meaning, run: string): Promise<Contract> {
  const { paths } = await checkOtlp(contractOf(meaning, AS_FUNCTIONS, { lock: {} }), recordingOf(meaning, run));
  if (paths === undefined) throw new Error('a verdict on calls always has the paths of its tests');
  return contractOf(meaning, AS_FUNCTIONS, { lock: { entry: paths.entry } });
}

function recordingOf(meaning: Meaning, run: string): string[] {
  const arrows = arrowsOf(meaning).filter(({ kind }) => kind !== 'reply');
  const tests = [...meaning.conforms.map((one) => one.run), run].map((one, position) => {
    const calls = stepsOf(meaning, one).map((step) => spanOf(step, arrows, position));
    return otlpLine(calls, position);
  });
  return [sourceLineOf(arrows), ...tests];
}

const fileOf = (participant: string): string => `src/${participant}.js`;

/** Describes the source, in which each receiver is a class with a method for each arrow to it. */
function sourceLineOf(arrows: readonly Arrow[]): string {
  const units = [...new Set(arrows.map(({ to }) => to))].map((owner) => ({
    file: fileOf(owner),
    owners: [owner],
    functions: arrows
      .filter(({ from, type, to }) => to === owner || (type === '<<->>' && from === owner))
      .map(({ name }) => name),
  }));
  const functions = arrows.map(({ name }) => name);
  return JSON.stringify({ resourceSpans: [], asdrawnCalls: { v: 1, units, functions, absent: [], gaps: [] } });
}

/** A failed call throws, and nothing awaits a one-way call. Each function has one call site. */
function spanOf(step: Step, arrows: readonly Arrow[], position: number): SpanSketch {
  const { arrow, start, end, parent } = step;
  const site = {
    'asdrawn.call.caller.file': fileOf(arrow.from),
    'asdrawn.call.caller.line': arrows.findIndex(({ name }) => name === arrow.name) + 1,
  };
  const test = {
    'test.case.name': `case ${String.fromCodePoint(97 + position)}`,
    'asdrawn.call.test.file': 'a.test.js',
  };
  const attributes = {
    'asdrawn.call': 'function',
    'code.function.name': arrow.name,
    'code.file.path': fileOf(arrow.to),
    'code.line.number': 1,
    'asdrawn.call.owners': arrow.to,
    'asdrawn.call.unawaited': arrow.kind === 'async' || undefined,
    'error.type': hasFailed(step) ? 'Error' : undefined,
    ...(parent === undefined ? test : site),
  };
  const common = { service: 'node', name: arrow.name, kind: 'internal', isError: hasFailed(step) } as const;
  return { ...common, id: start, parent, start, end, attributes };
}
