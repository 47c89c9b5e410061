// The commands, flags, keys and exports in the latest release's manual still work.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';
import { entriesOf, exportsOf, keysOf, type ManualNames } from './manual-names.ts';

const ROOT = join(import.meta.dirname, '../..');
const manual = JSON.parse(readFileSync(join(import.meta.dirname, 'manual.json'), 'utf8')) as ManualNames;

// A usage error is also written to the report that a flag names.
const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-manual-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

/** The parser reports a missing required flag before an unknown one. */
const REQUIRED: Readonly<Record<string, string[]>> = { convert: ['--to', 'mermaid'] };

/** Asks the parser, since a flag may work without being in the help. The last flag keeps the command from running. */
async function isKnown(command: string, flag: string): Promise<boolean> {
  const io = captureIo();
  await runProgram(io, [command, ...(REQUIRED[command] ?? []), flag, join(scratch, 'value'), '--stop-here'], '0');
  return ![`unknown option '${flag}'`, 'unknown command'].some((error) => io.complained().includes(error));
}

describe.each(Object.entries(manual.commands))('asdrawn %s', (command, flags) => {
  test('takes each of its flags, and refuses another', async () => {
    const refused: string[] = [];
    for (const flag of [...flags.split(' '), '--planted']) if (!(await isKnown(command, flag))) refused.push(flag);
    expect(refused).toEqual(['--planted']);
  });
});

test.each([
  ['binding key', manual.bindingKeys, keysOf(ROOT, 'binding')],
  ['config key', manual.configKeys, keysOf(ROOT, 'config')],
  ['subpath of the package', manual.entries, entriesOf(ROOT)],
  ['export', manual.exports, exportsOf(ROOT)],
])('no %s is gone', (_kind, shown, today) => {
  expect(shown).not.toEqual([]);
  expect(shown.filter((name) => !today.includes(name))).toEqual([]);
});
