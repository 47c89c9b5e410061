import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { play, PLAIN_START, type Scenario } from '../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';
import { cacheEntry, trimCache } from './testing/result-cache.ts';
import { StoredPlays } from './testing/stored-plays.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-plays-'));
});
afterEach(() => {
  rmSync(folder, { recursive: true });
});

const scenarioOf = (replicas: number, mutants: string[] = []): Scenario => ({
  name: 'test',
  start: { ...PLAIN_START, mutants },
  steps: [{ do: 'create', kind: 'replicaset', name: 'web', replicas }, { do: 'settle' }],
});
const [ONE, TWO] = [scenarioOf(1), scenarioOf(2)];

/** One run of the tests. */
async function run(...scenarios: Scenario[]) {
  const plays = await StoredPlays.open(folder);
  const results = await Promise.all(plays.playAll(scenarios, {}));
  await plays.close();
  return { results, playedCount: plays.playedCount };
}

const files = (): string[] => readdirSync(folder).map((name) => join(folder, name));

test('a scenario is played once, and its stored play equals a new one', async () => {
  const [one, two] = [await play(system, ONE), await play(system, TWO)];
  expect(await run(ONE)).toEqual({ results: [one], playedCount: 1 });
  expect(await run(TWO, ONE)).toEqual({ results: [two, one], playedCount: 1 });
  expect(await run(ONE, TWO)).toEqual({ results: [one, two], playedCount: 0 });
});

test('an entry that is empty, cut short or changed in one bit is played again, and repaired', async () => {
  const scenarios = [ONE, TWO, scenarioOf(3)];
  const first = await run(...scenarios);
  const damages = [
    (bytes: Buffer) => bytes.subarray(0, 0),
    (bytes: Buffer) => bytes.subarray(0, -100),
    (bytes: Buffer) => bytes.with(500, bytes[500]! ^ 1),
  ];
  for (const [at, file] of files().entries()) writeFileSync(file, damages[at]!(readFileSync(file)));
  expect(await run(...scenarios)).toEqual(first);
  expect(await run(...scenarios)).toEqual({ ...first, playedCount: 0 });
});

test('two runs that store the same play at once leave one whole entry', async () => {
  const [first, second] = await Promise.all([run(ONE), run(ONE)]);
  expect(second.results).toEqual(first.results);
  expect(files()).toHaveLength(1);
  expect(await run(ONE)).toEqual({ ...first, playedCount: 0 });
});

test('a play with a planted bug is not stored, and neither is one that fails', async () => {
  const { results } = await run(scenarioOf(1, ['forget-containers']), {
    ...ONE,
    steps: [{ do: 'delete', kind: 'pod', name: 'missing' }],
  });
  expect(results).toMatchObject([{ kind: 'played', broken: [] }, { kind: 'failed' }]);
  expect(files()).toEqual([]);
});

test('trimming keeps the entries that were used last', () => {
  for (const name of ['a', 'b', 'c']) cacheEntry(folder, name).save(name);
  for (const file of files()) utimesSync(file, 1, 1);
  expect(cacheEntry(folder, 'b').value).toBe('b');
  trimCache(folder, 1.5 * statSync(files()[0]!).size);
  expect(['a', 'b', 'c'].map((name) => cacheEntry(folder, name).value)).toEqual([undefined, 'b', undefined]);
});
