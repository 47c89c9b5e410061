// The files that each release stored open whole.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { runCli } from '../../harness/testing/cli/warm-cli.ts';
import { isDeepRun } from '../../harness/testing/jest/case-count.ts';
import { verdictIo } from '../../harness/testing/index.ts';
import { openDurableStore } from '../../reference-impl/store/index.ts';
import { startCluster } from '../../reference-impl/cluster.ts';
import { PLAIN_START } from '../../harness/control-plane/scenario-runner/index.ts';
import { checksumOfInputs, releaseNames, restoreProject } from './stored-project.ts';

const ROOT = join(import.meta.dirname, '../..');
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-releases-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

const readJson = (file: string): unknown => JSON.parse(readFileSync(file, 'utf8'));

const releases = releaseNames().map((name) => {
  const project = join(scratch, name);
  restoreProject(name, project);
  const stored = readJson(join(import.meta.dirname, name, 'release.json')) as {
    runs: Record<string, { line: string; exitCode: number }>;
  };
  return { name, project, ...stored };
});

async function cli(args: string[]) {
  // Recorders need the built preloads.
  if (args.includes('--') || args.some((arg) => arg.startsWith('calls-gate/'))) return runCli(args);
  const io = verdictIo();
  return { status: await runProgram(io, args, '0'), stdout: io.printed(), stderr: io.complained() };
}

/** Each outcome in a verdict, with the path of its field without array indexes. */
function outcomesOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => outcomesOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return path.endsWith('.outcome') ? [`${path}=${String(value)}`] : [];
  return Object.entries(value).flatMap(([key, child]) => outcomesOf(child, `${path}.${key}`));
}

const seen = new Set<string>();

/** A command that an earlier release stored with the same inputs and outcomes would only test the same again. */
function isNew(project: string, [name, run]: [string, { line: string }]): boolean {
  const outcomes = outcomesOf(readJson(join(project, `verdicts/${name}.json`))).sort();
  return seen.size < seen.add(JSON.stringify([run, outcomes, checksumOfInputs(project, run.line)])).size;
}

/** These stored commands have an answer that came too early under a fault. It only blocked, and the changelog has the step. */
const EARLY_ANSWERS = ['0.12.0 faults-replay', '0.12.0 faults-logs'];

describe.each(releases)('release $name', ({ name: release, project, runs }) => {
  const hasEarlyAnswer = ([name]: [string, unknown]): boolean => EARLY_ANSWERS.includes(`${release} ${name}`);
  const distinct = Object.entries(runs).filter((run) => !hasEarlyAnswer(run) && (isDeepRun || isNew(project, run)));
  const cwd = process.cwd();
  beforeEach(() => {
    process.chdir(project);
  });
  afterEach(() => {
    process.chdir(cwd);
  });

  test.each(distinct)('%s has the same exit code and outcomes', async (name, { line, exitCode }) => {
    const { status, stdout, stderr } = await cli(line.split(' ').map((word) => word.replace('$ROOT', ROOT)));
    expect({ status, stderr }).toMatchObject({ status: exitCode });
    const [old, now] = [readJson(`verdicts/${name}.json`), JSON.parse(stdout) as unknown];
    expect(outcomesOf(now).sort()).toEqual(outcomesOf(old).sort());
  });

  for (const [name, { line }] of Object.entries(runs).filter(hasEarlyAnswer))
    test(`${name} has all its runs, and its early answer violates`, async () => {
      const { status, stdout } = await cli(line.split(' '));
      const runsIn = (verdict: unknown) => outcomesOf(verdict).filter((one) => one.includes('.instances[]'));
      expect([status, stdout]).toEqual([1, expect.stringMatching(/Answer.* was sent before .*Polled/)]);
      expect(runsIn(JSON.parse(stdout))).toHaveLength(runsIn(readJson(`verdicts/${name}.json`)).length);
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
