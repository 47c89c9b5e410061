import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { runProgram } from '../../../harness/cli/index.ts';
import { testCases } from '../../../harness/testing/cli/cases.ts';
import { captureIo } from '../../../harness/testing/index.ts';

describe('cases', () => {
  testCases(join(import.meta.dirname, 'cases'));
});

describe('one search', () => {
  testCases(join(import.meta.dirname, 'one-search'));
});

describe('hashicorp/raft', () => {
  const folder = join(import.meta.dirname, 'raft');
  const expected = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8')) as Record<string, object>;
  const rows = Object.entries(expected).flatMap(([name, exits]) =>
    Object.entries(exits).map(([diagram, exit]) => ({ name, diagram, exit: exit as number })),
  );
  const exitOf = (diagram: string, files: readonly string[]) =>
    runProgram(
      captureIo(),
      ['check', join(folder, `${diagram}.mmd`), ...files.flatMap((file) => ['--trace', file])],
      '0',
    );

  test.each(rows)('$name, $diagram: exit code $exit', async ({ name, diagram, exit }) => {
    expect(await exitOf(diagram, [join(folder, `${name}.ndjson.gz`)])).toBe(exit);
  });

  test.each(rows.filter(({ name }) => existsSync(join(folder, name))))(
    '$name, $diagram, with one log for each node: exit code $exit',
    async ({ name, diagram, exit }) => {
      const files = readdirSync(join(folder, name)).map((file) => join(folder, name, file));
      expect(await exitOf(diagram, files)).toBe(exit);
    },
  );
});

describe('logs that were written without the manual', () => {
  test.each([
    ['etcd-raft/write', 'ok3', 0],
    ['etcd-raft/write', 'ok4', 0],
    ['etcd-raft/write', 'ok5', 0],
    ['etcd-raft/write', 'bug-quorum4', 1],
    ['etcd-raft/raft.edited', 'ok3', 0],
    ['etcd-raft/raft.edited', 'bug-ackprev3', 1],
    ['h2/h2.edited', 'ok1', 0],
    ['h2/h2.edited', 'ok2', 0],
    ['h2/h2.edited', 'bug-dropchunk', 1],
  ])('%s with %s: exit code %d', async (name, log, exit) => {
    const diagram = join(import.meta.dirname, 'real-protocols', `${name}.mmd`);
    const fields = name.startsWith('h2') ? ['--field', 'text=frame'] : [];
    const args = ['check', diagram, '--trace', join(diagram, '..', `${log}.jsonl`), ...fields];
    expect(await runProgram(captureIo(), args, '0')).toBe(exit);
  });
});
