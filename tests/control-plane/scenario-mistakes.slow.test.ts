import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';

const TIMEOUT_MS = 120_000;
const SIMULATION = ['--system', join(import.meta.dirname, '../../reference-impl/simulation/index.ts')];
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const POD = { do: 'create', kind: 'pod', name: 'bare' };

async function run(command: 'fuzz' | 'conformance', ...steps: object[]) {
  const file = join(folder, 'mine.json');
  writeFileSync(file, JSON.stringify({ name: 'mine', steps: [...steps, { do: 'settle' }] }));
  const flags = command === 'fuzz' ? ['--replay', file, '--out', folder] : ['--scenario', file];
  const io = captureIo();
  const code = await runProgram(
    io,
    [command, join(import.meta.dirname, '../specs/copies/create-pod'), ...SIMULATION, ...flags],
    '0',
  );
  return { code, err: io.complained() };
}

for (const command of ['fuzz', 'conformance'] as const) {
  test(
    `${command} refuses a misspelled key`,
    async () => {
      expect(await run(command, { do: 'create', kind: 'replicaset', name: 'shop', replica: 3 })).toEqual({
        code: 2,
        err: expect.stringContaining('steps[0]: unknown key "replica"; did you mean "replicas"?'),
      });
    },
    TIMEOUT_MS,
  );

  test(
    `${command} names another unknown key, and still runs the scenario`,
    async () => {
      expect(await run(command, { ...POD, comment: 'saved earlier' })).toEqual({
        code: 0,
        err: expect.stringContaining('mine.json: steps[0]: unknown key "comment" has no effect'),
      });
    },
    TIMEOUT_MS,
  );

  test.each([
    { do: 'delete', kind: 'pod', name: 'bar' },
    { do: 'await', kind: 'pod', name: 'bar', pods: 1, running: 1 },
    { do: 'evict', kind: 'replicaset', name: 'bare' },
  ])(
    `${command} blames the scenario for $do on an object that was never created`,
    async (step) => {
      const { code, err } = await run(command, POD, step);
      expect(code).toBe(2);
      expect(err).toContain(
        `step 2 of "mine": ${step.do} names the ${step.kind} ${step.name}, which was never created`,
      );
      expect(err).toContain('hint: correct the scenario');
    },
    TIMEOUT_MS,
  );
}

test.each([
  ['conformance', 'StartContainers', true],
  ['conformance', 'StartContainer', false],
  ['fuzz', 'StartContainers', true],
  ['fuzz', 'StartContainer', false],
] as const)(
  '%s says whether a hold of %s never occurs',
  async (command, request, isNamed) => {
    const hold = { do: 'fault', fault: 'hold', channel: 'kubelet.request', request, ms: 100, skip: 0 };
    const { err } = await run(command, hold, POD);
    expect(err.includes('step 1 (hold) was not performed')).toBe(isNamed);
  },
  TIMEOUT_MS,
);
