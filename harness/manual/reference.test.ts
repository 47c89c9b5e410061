import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { runProgram } from '../cli/index.ts';
import { captureIo } from '../testing/capture-io.ts';

async function help(...command: string[]) {
  const io = captureIo();
  expect(await runProgram(io, [...command, command.length === 0 ? '--help' : '--help-all'], '0')).toBe(0);
  expect(io.printed()).toContain('Examples:');
  return `\`\`\`text\n${io.printed().trimEnd()}\n\`\`\`\n`;
}

test('docs/reference/cli.md is the help of every command', async () => {
  const overview = await help();
  const sections = [
    '# CLI reference\n',
    'This page is generated from `--help-all`; `--help` lists only the common options. See also the [exit codes](verdicts.md).\n',
    overview,
  ];
  for (const [, name] of overview.matchAll(/^ {2}(\w+) \[options\]/gm))
    sections.push(`## ${name!}\n`, await help(name!));
  const page = sections.join('\n');
  if (process.env['REWRITE'] === '1') writeFileSync('docs/reference/cli.md', page);
  // Help is wrapped to the width of the terminal.
  expect(readFileSync('docs/reference/cli.md', 'utf8').split(/\s+/)).toEqual(page.split(/\s+/));
});

test('the manual lists exactly the diagnostic codes in the source', () => {
  const codesIn = (file: string) => readFileSync(file, 'utf8').match(/\b(?!SHA|RFC)[A-Z]{3}\d{3}\b/g) ?? [];
  const inSource = readdirSync('harness', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts') && !/\.test\.|testing|testdata|generated/.test(file))
    .flatMap((file) => codesIn(join('harness', file)));
  const documented = ['diagnostics', 'mermaid'].flatMap((page) => codesIn(`docs/reference/${page}.md`));
  expect([...new Set(documented)].sort()).toEqual([...new Set(inSource)].sort());
});
