import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { readLock } from '../../harness/extras/calls/lock-file/index.ts';
import * as library from '../../harness/index.ts';
import { runCli } from '../../harness/testing/warm-cli.ts';
import { captureIo, verdictIo } from '../../harness/testing/index.ts';
import { stableTitle, titleOfTest } from '../../harness/extras/calls/lock-entries/index.ts';
import { openDurableStore } from '../../reference-impl/store/index.ts';
import { startCluster } from '../../reference-impl/cluster.ts';
import { PLAIN_START } from '../../harness/control-plane/scenario-runner/index.ts';
import { interfaceOf, type Interface } from './interface.ts';
import { releaseNames, restoreProject } from './stored-project.ts';
import { typeProgram } from './type-program.ts';

const ROOT = join(import.meta.dirname, '../..');
const ENTRY = JSON.stringify(join(ROOT, 'harness/index.ts'));
/** DOC103 refused PlantUML source, which is now read. */
const RETIRED = ['DOC103'];
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-releases-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

const readJson = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'));

const releases = releaseNames().map((name) => {
  const project = join(scratch, name);
  restoreProject(name, project);
  const programs = readdirSync(project)
    .filter((file) => file.endsWith('.ts'))
    .map((file) => join(project, file));
  for (const file of programs) writeFileSync(file, readFileSync(file, 'utf8').replaceAll("'asdrawn'", ENTRY));
  const stored = readJson(join(import.meta.dirname, name, 'release.json')) as {
    runs: Record<string, { line: string; exitCode: number }>;
    interface: Interface;
  };
  return { name, project, programs, ...stored };
});

async function cli(args: string[], io = captureIo()) {
  // Recorders need the built preloads.
  if (args.includes('--') || args.some((arg) => arg.startsWith('calls-gate/'))) return runCli(args);
  return { status: await runProgram(io, args, '0'), stdout: io.printed(), stderr: io.complained() };
}

/** The path of each field, without array indexes, and the value of each outcome. */
function factsOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => factsOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return path.endsWith('.outcome') ? [`${path}=${String(value)}`] : [];
  return Object.entries(value).flatMap(([key, child]) => [`${path}.${key}`, ...factsOf(child, `${path}.${key}`)]);
}

const missing = (old: readonly string[], now: readonly string[]) =>
  [...new Set(old)].filter((one) => !now.includes(one));
const outcomesOf = (json: unknown) =>
  factsOf(json)
    .filter((fact) => fact.includes('.outcome='))
    .sort();
let today: Promise<Interface> | undefined;

describe.each(releases)('release $name', ({ project, programs, runs, interface: names }) => {
  const cwd = process.cwd();
  beforeEach(() => {
    process.chdir(project);
  });
  afterEach(() => {
    process.chdir(cwd);
  });

  test.each(Object.entries(runs))(
    '%s has the same exit code, outcomes and fields',
    async (name, { line, exitCode }) => {
      const io = readFileSync(`verdicts/${name}.json`, 'utf8').includes('"remedies"') ? captureIo() : verdictIo();
      const { status, stdout, stderr } = await cli(
        line.split(' ').map((word) => word.replace('$ROOT', ROOT)),
        io,
      );
      expect({ status, stderr }).toMatchObject({ status: exitCode });
      const [old, now] = [readJson(`verdicts/${name}.json`), JSON.parse(stdout) as unknown];
      expect(outcomesOf(now)).toEqual(outcomesOf(old));
      expect(missing(factsOf(old), factsOf(now))).toEqual([]);
    },
  );

  test('no export, flag, key or diagnostic code is gone', async () => {
    const now = await (today ??= interfaceOf(ROOT, async (...args) => (await cli(args)).stdout));
    for (const kind of Object.keys(names) as (keyof Interface)[])
      expect([kind, missing(names[kind], [...now[kind], ...RETIRED])]).toEqual([kind, []]);
    expect(
      missing(
        names.exports.filter((name) => !name.startsWith('type ')),
        Object.keys(library),
      ),
    ).toEqual([]);
  });

  test('its programs pass their own assertions', async () => {
    for (const file of programs) await expect(import(file)).resolves.toBeDefined();
  });

  if (existsSync(join(project, 'cluster')))
    test('its cluster data directory has the same objects', async () => {
      const cluster = await startCluster({ ...PLAIN_START, store: await openDurableStore('cluster') });
      try {
        const response = await fetch(`${cluster.apiUrl}/apis/apps/v1/namespaces/default/deployments`);
        const { items } = readJson('deployments.json') as { items: { metadata: { uid: string }; spec: object }[] };
        expect(items).not.toEqual([]);
        expect(await response.json()).toMatchObject({
          items: items.map(({ metadata: { uid }, spec }) => ({ metadata: { uid }, spec })),
        });
      } finally {
        await cluster.stop();
      }
    });
});

test("the programs of all releases compile against today's types, which have lost no field", () => {
  const types = readJson(join(import.meta.dirname, 'types.json')) as Record<string, string>;
  // The planted field shows that a loss would be noticed.
  writeFileSync(join(scratch, 'types.mts'), typeProgram(ROOT, { ...types, 'library.check 1 events': 'event|planted' }));
  const config = {
    extends: join(ROOT, 'tsconfig.json'),
    compilerOptions: {
      noUncheckedIndexedAccess: false,
      rewriteRelativeImportExtensions: false,
      allowImportingTsExtensions: true,
      typeRoots: [join(ROOT, 'node_modules/@types')],
    },
    include: [],
    files: ['types.mts', ...releases.flatMap(({ programs }) => programs)],
  };
  writeFileSync(join(scratch, 'tsconfig.json'), JSON.stringify(config));
  const tsc = join(ROOT, 'node_modules/typescript-native/bin/tsc');
  const { stdout } = spawnSync(process.execPath, [tsc, '-p', scratch], { encoding: 'utf8' });
  expect(stdout.trim().split('\n')).toEqual([expect.stringMatching(/"planted".*lost from library.check 1 events/)]);
});

// The tests above write to their projects, so these have their own copies.
const gates = join(scratch, 'gates');
for (const { name } of releases) restoreProject(name, join(gates, name));
cpSync(join(ROOT, 'harness/extras/calls/cli/testdata/bookings'), join(gates, 'bookings'), { recursive: true });
const locks = releases
  .flatMap(({ name }) => ['calls-gate', 'suite-gate'].map((gate) => join(name, gate)))
  .concat('bookings')
  .filter((folder) => existsSync(join(gates, folder, 'asdrawn.lock')));

const lockIn = (folder: string) => readFileSync(resolve(gates, folder, 'asdrawn.lock'), 'utf8');
const locksOf = (version: number) =>
  locks.filter((folder) => lockIn(folder).split('\n').includes(`version: ${version}`));

test.each(locksOf(3))('the lock of %s stays as it is', (folder) => {
  const cwd = mkdtempSync(join(scratch, 'gate-'));
  cpSync(join(gates, folder), cwd, { recursive: true });
  expect(runCli(['check', '-u'], { cwd })).toMatchObject({ status: 0 });
  expect(lockIn(cwd)).toBe(lockIn(folder));
});

for (const folder of locksOf(2))
  test(`the lock of ${folder} changes only in its version, and gains its conditions and end marker`, () => {
    const cwd = mkdtempSync(join(scratch, 'gate-'));
    cpSync(join(gates, folder), cwd, { recursive: true });
    expect(runCli(['check', '-u'], { cwd })).toMatchObject({ status: 0 });
    const expected = lockIn(folder).replace('version: 2', 'version: 3').replace('    paths:', '    conditions\n$&');
    const migrated = lockIn(cwd).replace(/^(?:# It is complete|# End of| +digests:).*\n/gm, '');
    expect(migrated.replace(/(?<=conditions): \[\w+ \d\]/, '')).toBe(expected);
  });

test.each(locksOf(1))('the lock of %s is migrated with all its paths', (folder) => {
  const cwd = mkdtempSync(join(scratch, 'gate-'));
  cpSync(join(gates, folder), cwd, { recursive: true });
  const read = () => readLock(lockIn(cwd), 'asdrawn.lock').value[0]!;
  const pathsIn = ({ paths }: ReturnType<typeof read>) =>
    paths.flatMap(({ run, calls, tests }) =>
      tests.map((id) => `${run} ${calls.join()} ${stableTitle(titleOfTest(id))}`),
    );
  const before = read();
  const { status, stdout } = runCli(['check', '-u'], { cwd });
  expect([status, stdout]).toEqual([0, expect.stringMatching(/migrated to version 3.*\n +now stricter/u)]);
  expect(read().drawn).toEqual(expect.arrayContaining([...before.paths[0]!.calls]));
  expect(pathsIn(read()).sort()).toEqual(pathsIn(before).sort());
});
