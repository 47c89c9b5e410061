import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { verdictIo } from '../../testing/cli/capture-io.ts';
import { runProgram } from '../index.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

async function check(arrows: string, table: string, ...flags: readonly string[]): Promise<string> {
  const [diagram, trace] = [join(folder, 'd.mmd'), join(folder, 't.csv')];
  writeFileSync(diagram, `sequenceDiagram\n${arrows}\n`);
  writeFileSync(trace, table);
  const io = verdictIo();
  const code = await runProgram(io, ['check', diagram, '--trace', trace, ...flags], '0.0.0');
  return `exit ${code}\n${io.complained()}${io.printed()}`;
}

const OFFER = 'A->>B: CFP\nB-->>A: PROPOSE';
const TABLE = 'from,to,act,content\nA,B,CFP,two pears\nB,A,PROPOSE,five coins\n';

test('a vacuous check prints the field whose values are the labels', async () => {
  expect(await check(OFFER, TABLE)).toMatch(/^exit 4[^]*add --field text=act \(events then match 2 of 2 arrows\)/);
  expect(await check(OFFER, TABLE, '--field', 'text=act')).toMatch(/^exit 0/);
});

test('a field that has the labels on other routes is not printed', async () => {
  const output = await check(OFFER, TABLE.replaceAll('B', 'C'));
  expect(output).toMatch(/^exit [34]/);
  expect(output).not.toContain('--field');
});

test('the advice to begin a table can be followed', async () => {
  const [arrows, rows] = ['loop each\nB-->>A: ok\nA->>B: ask\nend', 'A,B,ask\nB,A,ok\n'.repeat(2)];
  expect(await check(arrows, `from,to,message\n${rows}`)).toMatch(/^exit 3[^]*in CSV, add a column "kind"/);
  expect(await check(arrows, `from,to,message,kind\n,,,begin\n${rows}`)).toMatch(/^exit 1/);
});
