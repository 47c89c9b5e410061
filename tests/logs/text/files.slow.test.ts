/** What surrounds a logger changes no verdict. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { inCopyOf, runIn, testCases } from '../../../harness/testing/cli/cases.ts';
import { filesOf, storages } from './tools.ts';

describe('cases', () => {
  testCases(join(import.meta.dirname, 'files'));
});

const STORED = [
  ['docs/examples/text-log', 'checkout.mmd', ['good.log', 'bug.log']],
  ...['dnsmasq', 'flask-shop', 'mosquitto', 'postgresql'].map(
    (name) => [`tests/logs/text/bound-logs/${name}`, 'flow.mmd', ['good.log', 'bug1.log']] as const,
  ),
] as const;

/** The outcome with its counts of runs and arrows. */
async function summaryOf(folder: string, diagram: string, trace: string): Promise<string> {
  const { code, output } = await runIn(folder, ['check', diagram, '--trace', trace, '--no-config']);
  return `exit ${code}: ${/^[✓✗?] .*instance.*/m.exec(output)?.[0]}`;
}

test.each(STORED.flatMap(([folder, diagram, logs]) => logs.map((log) => [folder, log, diagram])))(
  '%s: %s keeps its verdict, however it is stored',
  (folder, log, diagram) =>
    inCopyOf(folder, async (copy) => {
      const expected = await summaryOf(copy, diagram, log);
      const text = readFileSync(join(copy, log), 'utf8');
      let count = 0;
      expect(expected).toMatch(/^exit [013]: .*instance/);
      await fc.assert(
        fc.property(storages, async (storage) => {
          const name = `logs-${count++}`;
          mkdirSync(join(copy, name));
          for (const [file, bytes] of filesOf(text, storage)) writeFileSync(join(copy, name, file), bytes);
          expect(await summaryOf(copy, diagram, name)).toBe(expected);
        }),
        { numRuns: 30 },
      );
    }),
);

test('a file that is not read is named', () =>
  inCopyOf('docs/examples/text-log', async (copy) => {
    mkdirSync(join(copy, 'logs'));
    writeFileSync(join(copy, 'logs/shop.log'), readFileSync(join(copy, 'good.log')));
    writeFileSync(join(copy, 'logs/shop.txt'), readFileSync(join(copy, 'bug.log')));
    expect((await runIn(copy, ['check', 'checkout.mmd', '--trace', 'logs'])).output).toContain('skipped: shop.txt');
  }));

describe('other systems', () => {
  const NEWCOMER = join(import.meta.dirname, 'stored-forms');
  const codeOf = async (name: string, trace: string): Promise<number> =>
    (await runIn(join(NEWCOMER, name), ['check', 'flow.mmd', '--trace', trace, '--no-config'])).code;

  test('a French log in Windows-1252 has no verdict until it is converted', () =>
    inCopyOf(join(NEWCOMER, 'biblio-jul'), async (copy) => {
      const check = (log: string) => runIn(copy, ['check', 'flow.mmd', '--trace', log, '--no-config']);
      for (const [log, code] of [
        ['good.log', 0],
        ['bug.log', 1],
      ] as const) {
        expect(await check(log)).toMatchObject({ code: 4, output: expect.stringContaining('TRC127') });
        writeFileSync(join(copy, log), readFileSync(join(copy, log), 'latin1'));
        expect((await check(log)).code).toBe(code);
      }
    }));

  test.each([
    ['backup-journal', '-r.log'],
    ['backup-journal', '.json'],
    ['claims-kubectl', '.log'],
    ['dns-jsonfile', ''],
    ['door-syslog', ''],
    ['firmware-otlp', '.json'],
    ['lab-serilog', ''],
    ['oauth-nginx', ''],
    ['operator-cri', ''],
    ['payroll-dotnet', '.log'],
    ['scooter-gin', '.log'],
    ['scooter-gin', '-envoy.log'],
    ['video-compose', '-t.log'],
  ])('%s%s passes, and its bug violates', async (name, end) => {
    expect([await codeOf(name, `good${end}`), await codeOf(name, `bug${end}`)]).toEqual([0, 1]);
  });

  test('runs that go through several files are not taken for those of replicas', async () => {
    expect([await codeOf('x-replicas', 'good'), await codeOf('x-replicas', 'bug')]).toEqual([0, 1]);
  });

  test("neither Gin's routes nor a health check are a run", async () => {
    expect([await codeOf('x-gin-since', 'good.log'), await codeOf('x-nginx-since', 'good')]).toEqual([0, 0]);
    expect(await codeOf('x-gin-since', 'bug.log')).not.toBe(0);
  });
});
