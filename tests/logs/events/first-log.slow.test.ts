import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { caseIn } from '../../../harness/testing/cli/case-folders.ts';
import { inCopyOf, runIn, testCases, settledCodeIn } from '../../../harness/testing/cli/cases.ts';
import { writeFile } from 'node:fs/promises';

const CASES = join(import.meta.dirname, 'cases');

describe('cases', () => {
  testCases(CASES);
});

describe('advice on names and fields', () => {
  const faulty = readdirSync(CASES).filter((name) => ![caseIn(join(CASES, name)).exit].flat().includes(0));

  test.each(faulty)('does not make %s pass', async (name) => {
    const folder = join(CASES, name);
    const { args } = caseIn(folder);
    const { code, output } = await runIn(folder, [...args, '--verbose']);
    const found = (pattern: RegExp): string[] => [...output.matchAll(pattern)].map(([, text]) => text!);
    const bindings = found(/add (`(?:participants|groups): .*`) to the binding/g).map((lines) =>
      lines.replaceAll('` and `', '\n').slice(1, -1),
    );
    const steps = [
      ...bindings.map((text) => (copy: string) => writeFile(join(copy, 'flow.bindings.yaml'), text)),
      ...found(/asdrawn (bind .*|update .*second-service.*)/g).map(
        (line) => (copy: string) => runIn(copy, line.split(' ')),
      ),
    ];
    const codes = [code];
    for (const step of steps)
      await inCopyOf(folder, async (copy) => {
        await step(copy);
        codes.push((await runIn(copy, args)).code);
      });
    for (const field of found(/--field (\w+=[\w.]*)/g))
      codes.push((await runIn(folder, [...args, '--field', field])).code);
    expect(codes).not.toContain(0);
  });

  test('keeps the options, and the majority among nodes with names of their own', async () => {
    await inCopyOf(join(CASES, 'roles-from-messages-bad'), async (copy) => {
      const log = join(copy, 'log.jsonl');
      const cities = ['', 'paris', 'rome', 'oslo', 'bern'];
      writeFileSync(
        log,
        readFileSync(log, 'utf8').replace(/node(\d)/g, (_, at) => cities[Number(at)]!),
      );
      const first = await runIn(copy, ['check', 'flow.mmd', '--field', 'text=type', '--trace', 'log.jsonl']);
      const bound = await runIn(copy, /bind \S+ --field text=type .*/.exec(first.output)![0].split(' '));
      const last = await runIn(copy, /check \S+ --field text=type .*/.exec(bound.output)![0].split(' '));
      expect(last.output).toContain('was sent with 2 of 4');
    });
  });
});

test.each([
  ['roles-from-messages', 0],
  ['roles-from-messages-bad', 1],
])('`duplicates: allow` is offered for a resend in %s only if that explains the failure', async (name, exit) => {
  await inCopyOf(join(CASES, name), async (copy) => {
    const log = join(copy, 'log.jsonl');
    writeFileSync(log, readFileSync(log, 'utf8').replace(/.*"copy".*\n/, '$&$&'));
    const { code, output } = await runIn(copy, caseIn(copy).args);
    expect([code, /duplicates: allow.*\n *no longer checked/.test(output)]).toEqual([1, exit === 0]);
    await runIn(copy, ['update', 'flow.mmd', '--write', '--trace', 'log.jsonl']);
    expect((await runIn(copy, caseIn(copy).args)).code).toBe(exit);
  });
});

describe('kademlia', () => {
  const folder = join(import.meta.dirname, 'kademlia');
  const expected = JSON.parse(readFileSync(join(folder, 'expected.json'), 'utf8')) as Record<string, { set: number }>;

  test.each(Object.entries(expected))('%s needs at most the printed line', async (name, { set }) => {
    expect(await settledCodeIn(folder, ['check', 'set.mmd', '--trace', `${name}.ndjson.gz`])).toBe(set);
  });
});

test('a reply that is doubled, but cannot be paired with a call, does not pass', async () => {
  const folder = join(import.meta.dirname, 'bug-reports', '07-pglite');
  expect(await runIn(folder, ['check', 'diagram.mmd', '--trace', 'bad.jsonl'])).toEqual({
    code: 3,
    output: expect.stringContaining('draw it in each branch'),
  });
});

test.each([
  ['03-thanos', 'good.log', 'bad.log', 21],
  ['05-libocpp', 'good.jsonl', 'bad.jsonl', 12],
  ['06-siphon-sip', 'good.csv', 'bad.csv', 16],
  ['08-spark-kernel', 'good.jsonl', 'bad.jsonl', 12],
  ['09-omec-smf', 'good.log', 'bad.log', 8],
  ['10-smoltcp-dhcp', 'good.csv', 'bad.csv', 4],
  ['11-zeo', 'good-1.jsonl', 'bad-skip.jsonl', 17],
])('%s passes %s, and fails %s in line %d', async (name, good, bad, line) => {
  const folder = join(import.meta.dirname, 'bug-reports', name);
  const argsFor = (log: string) => ['check', 'diagram.mmd', '--trace', log];
  expect(await runIn(folder, argsFor(bad))).toEqual({
    code: 1,
    output: expect.stringContaining(`--> ./diagram.mmd:${line}:`),
  });
  expect(
    await (name === '11-zeo'
      ? settledCodeIn(folder, argsFor(good))
      : runIn(folder, argsFor(good)).then(({ code }) => code)),
  ).toBe(0);
});
