// A run with one cause fits on a screen. `npm test` checks one recording of each system, and `npm run test:deep` all.
import { existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { toNdjson } from '../../harness/index.ts';
import { run, scratchFiles } from '../../harness/testing/cli/har.ts';
import { isDeepRun } from '../../harness/testing/index.ts';
import { recordingPath } from '../extras/stacks/recordings.ts';
import { diagramPath, STACKS } from '../extras/stacks/stacks.ts';
import { MUTANTS, PodTrace } from './kubernetes/testing/kubernetes-mutants.ts';
import { loadRecording } from './kubernetes/testing/kubernetes-recordings.ts';
import { SEED_FILES } from '../specs/testing/load-specs.ts';

const file = scratchFiles();
const sample = <Item>(items: readonly Item[]): readonly Item[] => (isDeepRun ? items : items.slice(0, 1));
const subfolders = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((one) => (one.isDirectory() ? join(folder, one.name) : []));

/** Runs `check`, and expects a failure in at most 30 lines. The longest lines are sentences of the verdict. */
async function checkBriefly(...args: string[]): Promise<string> {
  const { code, output } = await run('check', ...args);
  expect([1, 3, 4].includes(code) ? '' : output).toBe('');
  const lines = output.trimEnd().split('\n');
  expect(lines.length > 30 ? output : '').toBe('');
  expect(lines.filter((line) => line.length > 320)).toEqual([]);
  expect(output).not.toMatch(/network\.peer|user_agent/);
  if (code === 1) expect(output).toMatch(/^ +> +\d+ \| .* ← [^]*^ +example [^]*^ +next: /m);
  return output;
}

const SYSTEMS = ['testdata', 'exchanges/testdata/flows', 'exchanges/testdata/recorded-systems']
  .flatMap((folder) => subfolders(join('harness/extras/spans', folder)))
  .flatMap((folder) =>
    readdirSync(folder)
      .filter((name) => /^(?:technical|diagram)\./.test(name) || (isDeepRun && name.startsWith('prose.')))
      .filter((name) => !name.endsWith('.bindings.yaml'))
      .map((name) => join(folder, name)),
  );

describe.each(SYSTEMS)('%s', (spec) => {
  const folder = dirname(spec);
  const recordings = (prefix: string): string[] =>
    readdirSync(folder).flatMap((name) => (name.startsWith(prefix) ? join(folder, name) : []));

  async function bindingFlags(): Promise<string[]> {
    if (existsSync(join(folder, 'bound.yaml'))) return ['--binding', join(folder, 'bound.yaml')];
    if (!/prose|flows/.test(spec)) return [];
    const binding = file(`${basename(folder)}.yaml`);
    if (!existsSync(binding)) await run('bind', spec, '--trace', recordings('good.')[0]!, '--out', binding);
    return ['--binding', binding];
  }

  test.each(sample(recordings('bug-')))('%s is reported in 30 lines', async (trace) => {
    await checkBriefly(spec, '--trace', trace, '--sure', ...(await bindingFlags()));
  });
});

test.each(sample(STACKS))('the bug in the $name example is reported in 30 lines', async (stack) => {
  await checkBriefly(relative('.', diagramPath(stack)), '--trace', relative('.', recordingPath(stack, 'bug')));
});

// Skip this mutant: it puts an event before its parent, so its trace file is rejected as invalid before any check.
const mutants = Object.entries(MUTANTS).filter(([name]) => name !== 'statusWrittenBeforeItWasReported');
// Several diagrams fail for this one cause, and the report has no room for the remedies of each.
const sharedCause = mutants.filter(([name]) => name === 'podBoundBeforeSchedulerWasTold');

test.each([...new Set([...sample(mutants), ...sharedCause])])(
  'Kubernetes: %s is reported in 30 lines for all diagrams',
  async (_, mutate) => {
    const pod = new PodTrace(loadRecording('a-deployment-create-3'), 'my-deploy-8645575df9-56bzs');
    const trace = file('pods.ndjson', toNdjson(mutate(pod)));
    await checkBriefly(...SEED_FILES.map((name) => join('specs', name)), '--bindings', 'kubernetes', '--trace', trace);
  },
);

describe('a native trace', () => {
  const steps = Array.from({ length: isDeepRun ? 200 : 60 }, (_, index) => `step ${index}`);
  const diagram = (labels: readonly string[]): string =>
    ['sequenceDiagram', ...labels.map((label) => `  A-)B: ${label}`), ''].join('\n');
  const trace = (name: string, labels: readonly string[]): string => {
    const events = labels.map((label, seq) => ({ seq: seq + 1, from: 'A', to: 'B', kind: 'async', label }));
    const lines = [{ kind: 'begin' }, ...events, { kind: 'end' }].map((line) => `${JSON.stringify(line)}\n`);
    return file(name, lines.join(''));
  };
  const long = file('long.mmd', diagram(steps));
  const skipped = trace('skipped.ndjson', steps.toSpliced(30, 1));

  test('a long diagram shows only the lines around the arrow, and the command that updates it', async () => {
    const output = await checkBriefly(long, '--trace', skipped);
    expect(output).toMatch(/> 32 \| A-\)B: step 30 +← missing/);
    expect(output).toContain(`asdrawn update ${long} --write --trace ${skipped}\n`);
  });

  test('a diagram that matches nothing is reported in 30 lines, with the command that binds it', async () => {
    const renamed = trace(
      'renamed.ndjson',
      steps.slice(0, 40).map((step) => `do ${step}`),
    );
    expect(await checkBriefly(file('forty.mmd', diagram(steps.slice(0, 40))), '--trace', renamed)).toContain(
      'asdrawn bind',
    );
  });

  describe('in a folder of diagrams with warnings', () => {
    const folder = file('docs');
    mkdirSync(folder);
    file('docs/long.mmd', diagram(steps));
    for (const [index, step] of steps.slice(0, 18).entries()) {
      file(`docs/other-${index}.mmd`, diagram([step]));
      if (index < 9) symlinkSync('nowhere', file(`docs/broken-${index}.md`));
    }

    test('a failure counts the other diagrams and the warnings', async () => {
      const output = await checkBriefly(folder, '--trace', skipped, '--html', file('report.html'));
      expect(output).toMatch(/✓ conforms +18 diagrams/);
      expect(output).toContain('and 8 more warnings');
    });

    test('--verbose names them all', async () => {
      const { code, output } = await run('check', folder, '--trace', skipped, '--verbose');
      expect(code).toBe(1);
      for (const text of ['other-17.mmd', 'broken-8.md', 'smallest fix']) expect(output).toContain(text);
      expect(output).not.toContain('--verbose');
    });

    test('a pass counts the warnings on its last line', async () => {
      const flags = ['--trace', trace('good.ndjson', steps), '--junit', file('junit.xml')];
      flags.push('--config', file('accept.yaml', 'version: 1\naccept: { skipped-file: all }\n'));
      expect((await run('check', folder, ...flags)).output).toMatch(
        /junit: .*\n✓ conforms: .*, with 9 warnings and 1 note/,
      );
      expect((await run('check', long, ...flags)).output).toMatch(/\(exit code 0\)\n$/);
    });
  });
});
