import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { isStepInLevel, type Scenario } from '../../harness/control-plane/scenario-runner/index.ts';
import { createTarget } from '../../harness/control-plane/scenario-search/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';

const TIMEOUT_MS = 120_000;
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function fuzzAt(level: string) {
  const io = captureIo();
  const module = join(import.meta.dirname, '../../reference-impl/simulation/index.ts');
  const flags = [
    '--level',
    level,
    '--runs=2',
    '--max-shrink-runs=0',
    '--out',
    folder,
    '--mutant',
    'create-one-too-many',
  ];
  return { code: await runProgram(io, ['fuzz', '--system', module, ...flags], '0'), out: io.printed() };
}

test.each([
  ['pod', ['create pod']],
  ['replicaset', ['create pod', 'create replicaset', 'scale replicaset']],
  ['deployment', ['create deployment', 'create pod', 'create replicaset', 'scale deployment', 'scale replicaset']],
] as const)('the level %s generates its own operations, and no others', (level, operations) => {
  const target = createTarget({ contracts: [], system, level });
  const scenarios = Array.from(
    { length: 30 },
    (_, index) => target.generate(index, target.fixedTheme!(index) ?? target.themes![0]) as Scenario,
  );
  const steps = scenarios.flatMap((one) => one.steps);
  expect(steps.filter((step) => !isStepInLevel(step, level))).toEqual([]);
  expect([...new Set(steps.flatMap((step) => ('kind' in step ? `${step.do} ${step.kind}` : [])))].sort()).toEqual(
    operations,
  );
  expect([target.sweeps, scenarios.some(({ probesApi }) => probesApi)]).toEqual([undefined, false]);
});

test(
  'a failing search says which levels pass, and a lower level skips its saved failure',
  async () => {
    const { code, out } = await fuzzAt('deployment');
    expect(code).toBe(1);
    expect(out).toContain('levels that pass: pod; --level replicaset needs a ReplicaSet controller');
    expect(out).toMatch(/^replay: .* --level deployment /m);
    expect(await fuzzAt('pod')).toEqual({ code: 0, out: expect.not.stringContaining('saved failures') });
  },
  TIMEOUT_MS,
);
