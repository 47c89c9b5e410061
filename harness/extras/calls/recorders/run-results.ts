/** Reads how a recorded run went: which tests failed, and whether the recorders lost anything. */
import { existsSync } from 'node:fs';
import { open, readdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { testId } from '../lock-entries/index.ts';
import type { TestRecord } from './protocol.ts';
import { INTACT_FILE, RESULTS_SUFFIX, type ResultRecord, type RunRecord } from './result-protocol.ts';

/** The results of a command's tests. */
export interface RunResults {
  /** The IDs of the tests that failed or never ended, sorted. */
  readonly failed: readonly string[];
  /** Those that were skipped, before they started or midway. */
  readonly skipped: readonly string[];
  readonly passedCount: number;
  /** Why the recording is incomplete. */
  readonly losses: readonly string[];
}

/** Prepares the plan's folder, before the command starts. */
export const expectResults = (folder: string): Promise<void> => writeFile(join(folder, INTACT_FILE), '');

/** Reads the plan's folder, after the command has ended. */
export async function readResults(folder: string): Promise<RunResults> {
  const files = (await readdir(folder)).sort().map((name) => join(folder, name));
  const texts: string[] = [];
  for (const file of files.filter((one) => one.endsWith(RESULTS_SUFFIX))) texts.push(await readFile(file, 'utf8'));
  const lines = texts.flatMap((text) => text.split('\n').slice(0, -1));
  return resultsOf([...lines.map(parseRecord), ...(await cutsIn(folder, files))]);
}

/** Tests that share an ID are one test to the lock, so they fail together. */
export function resultsOf(records: readonly RunRecord[]): RunResults {
  const results = records.filter((record) => record.kind !== 'loss');
  const tests = [...Map.groupBy(results, idOf)].map(([id, own]) => ({ id, kind: finalResult(own) }));
  const idsOf = (wanted: ResultRecord['kind']): string[] =>
    tests.filter(({ kind }) => kind === wanted).map(({ id }) => id);
  return {
    failed: idsOf('failed').sort(),
    skipped: idsOf('skipped'),
    passedCount: idsOf('passed').length,
    losses: [...new Set(records.filter((record) => record.kind === 'loss').map(({ reason }) => reason))],
  };
}

/** Turns a failed or skipped test into set-up code, whose calls are no runs. */
export const asSetupIfIgnored = (test: TestRecord, ignored: ReadonlySet<string> | undefined): TestRecord =>
  ignored?.has(idOf(test)) === true ? { ...test, isSetup: true } : test;

const idOf = ({ name, file }: Pick<ResultRecord, 'name' | 'file'>): string => testId({ title: name, file });

function finalResult(records: readonly ResultRecord[]): ResultRecord['kind'] | undefined {
  if (records.at(-1)?.kind === 'started') return 'failed';
  const last = records.reduce((most, { attempt = 0 }) => Math.max(most, attempt), 0);
  const kinds = records.filter(({ attempt = 0 }) => attempt === last).map(({ kind }) => kind);
  return (['failed', 'passed', 'ended', 'skipped'] as const).find((kind) => kinds.includes(kind));
}

function parseRecord(line: string): RunRecord {
  try {
    return JSON.parse(line) as RunRecord;
  } catch {
    return cut('the result of a test is unreadable');
  }
}

async function cutsIn(folder: string, files: readonly string[]): Promise<RunRecord[]> {
  if (!existsSync(join(folder, INTACT_FILE)))
    return [cut(`a process could not write to ${dirname(folder)} (free some space, raise "ulimit -f", or set TMPDIR)`)];
  for (const file of files.filter((one) => one.endsWith('.ndjson')))
    if (await endsInsideLine(file)) return [cut('a process ended while it was writing its calls')];
  return [];
}

const cut = (cause: string): RunRecord => ({ kind: 'loss', reason: `the recording was cut short: ${cause}` });

async function endsInsideLine(file: string): Promise<boolean> {
  const handle = await open(file);
  try {
    const { size } = await handle.stat();
    const { buffer } = await handle.read(Buffer.from('\n'), 0, 1, Math.max(0, size - 1));
    return buffer.toString() !== '\n';
  } finally {
    await handle.close();
  }
}
