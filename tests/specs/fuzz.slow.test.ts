import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { XMLParser } from 'fast-xml-parser';
import type { Summary } from '../../harness/control-plane/cli/fuzz/summary.ts';
import { SCRIPT } from '../../harness/report/html/summary-script.generated.ts';
import { runProgram } from '../../harness/cli/index.ts';
import { simplerScenarios, sizeOf } from '../../harness/control-plane/scenario-search/index.ts';
import type { Scenario } from '../../harness/control-plane/scenario-runner/index.ts';
import { BUILT_CLI } from '../../harness/testing/cli/built-cli.ts';
import { captureIo, caseCount, isDeepRun } from '../../harness/testing/index.ts';
import { MUTANTS } from '../../reference-impl/mutants.ts';
import { readCaughtMutants, withDefaultSchedule } from './testing/caught-mutants.ts';
import { failedProperties, loadAllContracts } from './testing/simulation.ts';

const TIMEOUT_MS = 600_000;
const SPECS = join(import.meta.dirname, '../../specs');
const SIMULATION = ['--system', join(SPECS, '../reference-impl/simulation/index.ts')];
const CREATE_POD = ['fuzz', join(SPECS, 'create-pod'), ...SIMULATION];
const contracts = loadAllContracts();
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), out: io.printed(), err: io.complained() };
}

describe('mutants', () => {
  const caught = readCaughtMutants();
  const names = MUTANTS.map(({ name }) => name);
  const subtle = names.filter((name) => caught[name]?.passesDefaultSchedule);

  test('there are at least 20, and 8 need a fault or an interleaving', () => {
    expect(names.length).toBeGreaterThanOrEqual(20);
    expect(subtle.length).toBeGreaterThanOrEqual(8);
  });

  // If a change to the components shifts the schedule, update the scenarios with
  // `node tests/specs/mutation/run-mutants.ts --save NAME`.
  test.each(names)(
    '%s fails its shrunk scenario, which passes without it',
    async (name) => {
      const { scenario, caughtBy } = caught[name]!;
      expect(await failedProperties(contracts, scenario, [name])).toEqual(caughtBy);
      expect(await failedProperties(contracts, scenario, [])).toEqual([]);
    },
    TIMEOUT_MS,
  );

  test.each(subtle.slice(0, caseCount(2, subtle.length)))(
    '%s passes on the default schedule, and with any operation or fault removed',
    async (name) => {
      const { scenario } = caught[name]!;
      const size = (one: Scenario) => sizeOf(one).operations + sizeOf(one).disturbances;
      const smaller = [...simplerScenarios(scenario)].filter((one) => size(one) < size(scenario));
      for (const one of [withDefaultSchedule(scenario), ...smaller])
        expect(await failedProperties(contracts, one, [name])).toEqual([]);
    },
    TIMEOUT_MS,
  );
});

describe('asdrawn fuzz', () => {
  test(
    'one job and two jobs give byte-identical traces and findings',
    () => {
      const out = join(folder, 'jobs');
      const run = (jobs: string) => {
        rmSync(out, { recursive: true, force: true });
        const flags = [
          '--mutant',
          'rollout-ignores-max-unavailable',
          '--json',
          '--keep-traces',
          '--out',
          out,
          '--jobs',
          jobs,
        ];
        // Workers start much faster from the bundle than from the sources.
        const result = spawnSync(process.execPath, [BUILT_CLI, ...CREATE_POD, ...flags], { encoding: 'utf8' });
        const files = readdirSync(out, { recursive: true, encoding: 'utf8' })
          .filter((name) => name.includes('.'))
          .sort();
        return {
          code: result.status,
          out: result.stdout,
          files: files.map((name) => [name, readFileSync(join(out, name), 'utf8')]),
        };
      };
      const one = run('1');
      expect(one.code).toBe(1);
      expect((JSON.parse(one.out) as Summary).explored.runs).toBeGreaterThan(2);
      expect(run('2')).toEqual(one);
    },
    TIMEOUT_MS,
  );

  test(
    'a failure is reported, replayed by the printed command, and run first next time',
    async () => {
      const [out, html, junit] = [join(folder, 'saved'), join(folder, 's.html'), join(folder, 's.xml')];
      const mutant = ['--mutant', 'bind-twice', '--out', out];
      const found = await cli(...CREATE_POD, ...mutant, '--html', html, '--junit', junit);
      expect(found.code).toBe(1);
      expect(readFileSync(html, 'utf8')).toMatch(/create pod bare-1[^]*Ranges explored[^]*bind pod/);
      // oxlint-disable-next-line typescript/no-deprecated -- validates the XML without another dependency
      expect(new XMLParser({ ignoreAttributes: false }).parse(readFileSync(junit), true).testsuites['@_failures']).toBe(
        '1',
      );
      const trace = readFileSync(join(out, 'trace.ndjson'), 'utf8');
      rmSync(join(out, 'trace.ndjson'));
      expect((await cli(.../^replay: asdrawn (.*)$/m.exec(found.out)![1]!.split(' '))).code).toBe(1);
      expect(readFileSync(join(out, 'trace.ndjson'), 'utf8')).toBe(trace);
      expect((await cli(...CREATE_POD, ...mutant, '--runs', '0')).code).toBe(1);
      expect((await cli(...CREATE_POD, ...mutant, '--runs', '0', '--no-saved')).code).toBe(4);
      expect((await cli(...CREATE_POD, '--out', out, '--runs', '0')).code).toBe(0);
    },
    TIMEOUT_MS,
  );

  test(
    'text from a system stays text in the summaries, and secrets are masked',
    async () => {
      const [module, html, junit] = [join(folder, 'system.mjs'), join(folder, 't.html'), join(folder, 't.xml')];
      const play = "() => { throw Object.assign(new Error('<script>\\u001b[2J'), { name: 'AssertionError' }); }";
      writeFileSync(
        module,
        `export const system = { name: '../<script>', quietMs: 1, play: ${play}, scenarios: (fc) => fc.constant({ '<script>': 1, password: 'hunter2-hunter2' }) };`,
      );
      const { code, out } = await cli(
        'fuzz',
        join(SPECS, 'create-pod'),
        '--system',
        module,
        '--out',
        folder,
        '--html',
        html,
        '--junit',
        junit,
      );
      expect(code).toBe(1);
      expect(out).not.toContain('\u001b');
      expect(out).not.toContain('hunter2');
      for (const file of [html, junit, join(folder, 'index.html')])
        expect(readFileSync(file, 'utf8').replace(`<script>${SCRIPT}</script>`, '')).not.toMatch(/<script|hunter2/);
      expect(existsSync(join(folder, 'failures/-script-'))).toBe(true);
    },
    TIMEOUT_MS,
  );

  test(
    'the conditions of interest that no run reached are reported, with the invariants that were not put to the test',
    async () => {
      const [html, junit] = [join(folder, 'c.html'), join(folder, 'c.xml')];
      const flags = ['--runs=1', '--seed=19876543210', '--no-saved', '--out', folder, '--html', html, '--junit', junit];
      const { code, out } = await cli(...CREATE_POD, ...flags);
      expect(code).toBe(0);
      expect(out).toMatch(
        /^conditions of interest: \d+ of \d+ reached; never reached:\n(?: {2}[a-z-]+: .*\n){10} {2}and \d+ more/m,
      );
      const page = readFileSync(html, 'utf8').replace(/<[^>]*>|\s+/g, '');
      expect(page).toContain('node-fitsapodwaitedforcapacityneverreached');
      expect(page).toMatch(/recreate-exclusive○notputtothetest.*containers-stopped✓held/);
      expect(readFileSync(junit, 'utf8')).toContain('name="pause-holds"><skipped message="not put to the test"/>');
    },
    TIMEOUT_MS,
  );

  test.each([
    [['--jobs', '0'], 'from 1 to 256'],
    [['--time', '5'], 'with a unit'],
    [['--mutant', 'typo'], 'typo'],
    [['--replay', join(SPECS, 'binding.schema.json')], 'binding.schema.json: name'],
  ])('%j is a usage error', async (args, message) => {
    expect(await cli(...CREATE_POD, '--out', folder, ...args)).toMatchObject({
      code: 2,
      err: expect.stringContaining(message),
    });
  });
});

test.each(isDeepRun ? [1, 10, 100] : [1])(
  'the HTTP cluster conforms at %i replicas, scale-down included',
  async (replicas) => {
    const workloads = [
      { kind: 'replicaset', name: 'shop' },
      { kind: 'deployment', name: 'front' },
    ];
    const settleAt = (verb: string, count: number) => [
      ...workloads.map((one) => ({ do: verb, ...one, replicas: count })),
      { do: 'settle' },
    ];
    const steps = [
      { do: 'create', kind: 'pod', name: 'bare' },
      ...settleAt('create', replicas),
      ...settleAt('scale', Math.floor(replicas / 3)),
    ];
    const file = join(folder, 'scale.json');
    writeFileSync(file, JSON.stringify({ name: 'scale', start: { nodes: 3 }, steps }));
    const result = await cli(
      'conformance',
      SPECS,
      '--system',
      join(SPECS, '../reference-impl/system.ts'),
      '--scenario',
      file,
      '--wait-timeout',
      '5m',
    );
    expect(result).toMatchObject({ code: 0, out: expect.stringContaining('5 conform') });
  },
  TIMEOUT_MS,
);
