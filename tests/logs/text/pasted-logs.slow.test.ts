/** Logs in the formats of public bug reports, for a user who confirms what `review` proposes. */
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { inCopyOf, runIn } from '../../../harness/testing/cli/cases.ts';
import { checked, exitOf, logOf, withWritten } from '../../../harness/testing/cli/written-logs.ts';

const folderOf = (name: string): string => join(import.meta.dirname, 'pasted-logs', name);
const run = (folder: string, command: string, log: string, ...flags: string[]): ReturnType<typeof runIn> =>
  runIn(folder, [command, 'flow.mmd', '--trace', `${log}.log`, ...flags]);
const accept = (folder: string): ReturnType<typeof runIn> => run(folder, 'review', 'good', '--answer', 'all');

async function codesIn(folder: string, logs: readonly string[]): Promise<Record<string, number>> {
  const codes: Record<string, number> = {};
  for (const log of logs) codes[log] = (await run(folder, 'check', log)).code;
  return codes;
}

test.each(['laravel', 'microocpp'])('%s needs no binding', async (name) => {
  expect(await codesIn(folderOf(name), ['good', 'bug'])).toEqual({ good: 0, bug: 1 });
});

test.each<[string, Record<string, number>]>([
  ['galaxy', { twice: 3 }],
  ['kue', { good2: 0 }],
  ['knative', {}],
  ['faust', {}],
  ['nomad', {}],
  ['systemd', {}],
  ['spring-kafka', {}],
  ['codem', {}],
])('%s gets both verdicts with the proposed lines', (name, others) =>
  inCopyOf(folderOf(name), async (copy) => {
    const expected = { good: 0, bug: 1, ...others };
    await accept(copy);
    expect(await codesIn(copy, Object.keys(expected))).toEqual(expected);
  }),
);

test('a word is not offered as an ID that runs once', () =>
  inCopyOf(folderOf('kue'), async (copy) => {
    expect((await accept(copy)).output).not.toContain('runs: once');
  }));

test('bind tries its proposals also for equal arrows', () =>
  inCopyOf(folderOf('nomad'), async (copy) => {
    expect((await run(copy, 'bind', 'good')).output).not.toContain('the binding says "needs review"');
  }));

test('run=none keeps a phrase that is given with it', () =>
  withWritten(
    'A->>B: open; A->>B: commit',
    logOf(['open', 'saved it for good', 'open', 'saved it for good']),
    async (written) => {
      await written.run('review', '--answer', 'run=none', '--answer', '3=it for good');
      expect(written.binding()).toContain("line: 'it for good'");
    },
  ));

test.each(['mailer::JobQueued', 'jobqueued'])('the phrase that is advised for %s has the label', async (word) => {
  const { output } = await checked('A->>B: open; A->>B: job queued', logOf(['open', `zorblat ${word}`]));
  expect(output).toMatch(/"job queued": \{ line: [^}]*queued/i);
});

test.each([
  [String.raw`App\Events\Capture`, 0],
  [String.raw`App\Failed\Capture`, 3],
  [String.raw`capture disabled\n`, 3],
  ['capture errorCode=NoError', 0],
  ['capture errorCode=InternalError', 3],
  ['capture about 2 hours ago', 0],
  ['capture postponed 2 hours ago', 3],
])('the line %s exits with %d', async (line, code) => {
  expect(await exitOf('A->>B: reserve; A->>B: capture', logOf(['reserve', line]))).toBe(code);
});
