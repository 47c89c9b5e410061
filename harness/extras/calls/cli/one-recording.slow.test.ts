import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { caseCount } from '../../../testing/jest/case-count.ts';
import { captureIo } from '../../../testing/index.ts';
import { constructsOf, generate } from '../testing/programs/generate.ts';
import { DIAGRAM_FILE, filesOf, NODE_TEST_FILE } from '../testing/programs/project.ts';
import { writeFiles } from '../testing/programs/recorder.ts';
import { runProgram } from '../../../cli/index.ts';

const home = process.cwd();
beforeEach(() => {
  process.chdir(mkdtempSync(join(tmpdir(), 'asdrawn-recording-')));
});
afterEach(() => {
  const folder = process.cwd();
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

async function run(line: string): Promise<string> {
  const io = captureIo();
  const code = await runProgram(io, line.split(' '), '0.0.0');
  expect(`${line}: exit ${code}\n${io.printed()}${io.complained()}`).toMatch(/^.*: exit 0\n(?![^]*new step)/u);
  return io.printed();
}

const gateFiles = () =>
  ['asdrawn.lock', 'asdrawn.config.yaml', ...readdirSync('docs').map((name) => join('docs', name))].map((file) => [
    file,
    readFileSync(file, 'utf8'),
  ]);

/** `init` leaves it to the user to accept that a branch handles an error, so the first `check -u` adds that line. */
const withoutAcceptedGuesses = (files: readonly string[][]) =>
  files.map((file) => file.map((text) => text.replace(/^ {4}handled: .*\n/gmu, '')));

/** The verdict without times, IDs and run numbers, which follow the order of the trees, and the files after `check -u`. */
async function resultOf(source: string) {
  const { specs } = JSON.parse(await run(`check -u --json ${source}`.trim()), (key, value: unknown) =>
    ['time', 'traceId', 'attributes', 'run'].includes(key) ? undefined : value,
  ) as { specs: { instances: unknown[] }[] };
  const sorted = specs.map((spec) => ({ ...spec, instances: spec.instances.map((one) => JSON.stringify(one)).sort() }));
  return { specs: sorted, files: gateFiles() };
}

const seeds = Array.from({ length: caseCount(4, 60) }, (_, at) => [at + 1, at % 2 === 0 ? 'own' : 'drawn'] as const);

test.each(seeds)(
  'seed %i, %s diagram: kept, fresh and saved recordings agree, and no command rewrites a new gate',
  async (seed, diagram) => {
    writeFiles('.', filesOf(generate({ seed, constructs: constructsOf(seed) }), 'node'));
    if (diagram === 'drawn') rmSync(DIAGRAM_FILE);
    await run(`init -- node --test-reporter=tap --test-reporter-destination=tests.log ${NODE_TEST_FILE}`);
    const files = gateFiles();
    const kept = await resultOf('--trace .asdrawn/recording.jsonl.gz');
    expect(withoutAcceptedGuesses(kept.files)).toEqual(files);
    expect(await resultOf('')).toEqual(kept);
    // A saved recording has every tree, so this compares the check of distinct trees with that of all.
    expect(await resultOf('--save-trace saved.jsonl')).toEqual(kept);
    await run('update --write');
    expect(gateFiles()).toEqual(kept.files);
  },
  120_000,
);
