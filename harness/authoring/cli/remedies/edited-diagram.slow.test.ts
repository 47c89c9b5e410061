import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { runCli } from '../../../testing/cli/warm-cli.ts';
import { mermaidBlocks } from '../../../testing/report/report-inputs.ts';

const cwd = mkdtempSync(join(tmpdir(), 'asdrawn-edited-'));
afterAll(() => {
  rmSync(cwd, { recursive: true });
});

const read = (file: string): string => readFileSync(join(cwd, file), 'utf8');

test.each([
  ['+ added app.cjs:15', 'enter()', /.*\.enter\(.*\n/u, '$&$&'],
  ['+ added app.cjs:15', 'ledger.delete()', /.*\.enter\(.*\n/u, '$&globalThis.ledger.delete();\n'],
  ['− removed app.cjs:11', 'hold()', /.*\.hold\(.*\n/u, ''],
  ['⇅ moved up app.cjs:12', 'enter()', /(.*\.hold\(.*\n.*\n)(.*\n)/u, '$2$1'],
])('the summary and the report draw "%s" at %s, and JSON has no picture', (mark, label, from, to) => {
  cpSync(join(import.meta.dirname, '../../../extras/calls/cli/testdata/bookings'), cwd, { recursive: true });
  writeFileSync(join(cwd, 'app.cjs'), read('app.cjs').replace('if (size > 0) ', ''));
  writeFileSync(
    join(cwd, 'stay.test.cjs'),
    read('stay.test.cjs').replace(/.*voucher.*/u, 'globalThis.ledger = { delete: test.mock.fn() };'),
  );
  expect(runCli(['check', '-u'], { cwd }).status).toBe(0);
  writeFileSync(join(cwd, 'app.cjs'), read('app.cjs').replace(from, to));
  const args = 'check --json --markdown out.md --html out.html -- node stay.test.cjs'.split(' ');
  const { status, stdout } = runCli(args, { cwd });
  expect([status, stdout.includes('"edited"')]).toEqual([1, false]);
  const pictures = mermaidBlocks(read('out.md')).map((text) =>
    text.replace(/<br ?\/?>/gu, ' ').replace(/#(\d+);/gu, (_, code: string) => String.fromCodePoint(Number(code))),
  );
  expect(pictures.map((text) => text.match(/[+−⇅✗] .*/gu))).toEqual([[`${mark[0]} ${label}`, mark]]);
  expect(read('out.html').match(/(?<=class="gutter"[^>]*>)[+−⇅] [^<]*/gu)).toEqual([mark]);
});
