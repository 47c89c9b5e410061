import { join } from 'node:path';
import { afterAll } from '@jest/globals';
import { outlineOf } from '../../../extras/calls/recorders/index.ts';
import { readCalls, unitsIn } from '../../../extras/calls/testing/call-shorthand.ts';
import { datadriven } from '../../../testing/index.ts';
import { NODE_TEST_FILE } from '../../../extras/calls/testing/programs/project.ts';
import { ProjectRecorder } from '../../../extras/calls/testing/programs/recorder.ts';
import type { Outlines, Trace } from '../../../core/trace/index.ts';
import { recordCalls, type CallsRecording } from './record-calls.ts';

const recorder = new ProjectRecorder();
afterAll(() => recorder.dispose());

/** Each file begins with a line `==> NAME`. The one named `tests` has the bodies of the tests, one on each line. */
function filesOf(input: string): Record<string, string> {
  const { tests = '', ...files } = partsOf(input);
  const lines = tests
    .trim()
    .split('\n')
    .map((line, at) => (line.startsWith('import ') ? line : `test('${at}', async (t) => { ${line} });`));
  return {
    ...files,
    'package.json': '{ "type": "module" }',
    [NODE_TEST_FILE]: ["import test from 'node:test';", ...lines].join('\n'),
  };
}

function partsOf(input: string): Record<string, string> {
  const parts = input.split(/^==> (.*)\n/mu).slice(1);
  return Object.fromEntries(parts.flatMap((name, at) => (at % 2 ? [] : [[name, parts[at + 1]!]])));
}

const traceOf = (calls: string): Trace =>
  readCalls(calls, { units: unitsIn(calls), functions: [], absent: [], gaps: [] });

/** Reads Java files, and their `calls` in the shorthand, which names its files `.js`. */
async function readJava(input: string): Promise<{ trace: Trace; outlines: Outlines }> {
  const { calls = '', ...files } = partsOf(input);
  const trace = JSON.parse(JSON.stringify(traceOf(calls)).replaceAll('.js"', '.java"')) as Trace;
  const outlines = Object.entries(files).map(async ([file, text]) => [file, (await outlineOf(file, text))!] as const);
  return { trace, outlines: new Map(await Promise.all(outlines)) };
}

const READERS: Record<string, (input: string) => Promise<{ trace: Trace; outlines?: Outlines }>> = {
  source: (input) => recorder.recordAll(filesOf(input), 'node'),
  runs: (input) => Promise.resolve({ trace: traceOf(input) }),
  java: readJava,
};

function print({ diagrams, others, notes }: CallsRecording): string {
  return [
    ...diagrams.flatMap(({ name, text, folded, stepOf }) => [
      `# ${name}${stepOf === undefined ? '' : `, a step of ${stepOf}`}`,
      ...text
        .split('\n')
        .filter((line) => !/^(?:sequenceDiagram| *(?:title|actor|participant) |$)/u.test(line))
        .map((line) => line.slice(4).replaceAll('    ', '  ')),
      ...(folded.length > 0 ? [`folded: ${folded.join(', ')}`] : []),
    ]),
    ...others.map(({ entry }) => `other: ${entry}`),
    ...notes.map((note) => `note: ${note}`),
  ].join('\n');
}

/** `source` runs a project with the real recorder. `runs` draws the calls of extras/calls/testing/call-shorthand.ts, without any source. */
datadriven(join(import.meta.dirname, 'testdata'), () => async ({ command, input, args }) => {
  const limits = Object.fromEntries(
    ['maxCalls', 'maxParticipants', 'maxDiagrams', 'checkedEventsMax'].flatMap((key) =>
      args.has(key) ? [[key, Number(args.get(key))]] : [],
    ),
  );
  const { trace, ...source } = await READERS[command]!(input);
  const routeWords = args.has('routeWords') ? new Set([args.get('routeWords')!]) : undefined;
  return print(recordCalls(trace, { ...source, ...limits, routeWords, entry: args.get('entry') }));
});
