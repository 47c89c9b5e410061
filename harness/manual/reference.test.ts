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

/** An option with its description, which may continue on lines that are indented further. */
const OPTION = /^ {2}(?:-\w, )?(--[\w-]+).*\n(?: {3,}\S.*\n)*/gm;

/** A heading of the help, and the options below it. */
const GROUP = /^([^\s,:]+(?: [^\s,:]+)*).*:\n((?: {2}.*\n)+)/gm;
const flagsIn = (text: string) => [...text.matchAll(OPTION)].map(([, flag]) => `\`${flag}\``);

/** Lists the flags, with the heading of a group in place of its flags if all of them are there. */
function abridged(flags: readonly string[], describingHelp: string): string {
  const groups = [...describingHelp.matchAll(GROUP)]
    .map(([, heading, options = '']) => ({ heading, members: flagsIn(options) }))
    .filter(({ members }) => members.length > 2 && members.every((flag) => flags.includes(flag)));
  const others = flags.filter((flag) => !groups.some(({ members }) => members.includes(flag)));
  return [...others, ...groups.map(({ heading }) => `"${heading}"`)].join(', ');
}

/** Replaces each option that an earlier command describes in the same words by a link to that command. */
function withoutRepeats(name: string, text: string, describedBy: Map<string, string>, checkHelp: string): string {
  const repeats = new Map<string, string[]>();
  const rest = text.replace(OPTION, (option, flag: string) => {
    if (flag.startsWith('--help')) return '';
    const words = option.split(/\s+/).join(' ');
    const first = describedBy.get(words);
    if (first === undefined) describedBy.set(words, name);
    else repeats.set(first, [...(repeats.get(first) ?? []), `\`${flag}\``]);
    return first === undefined ? option : '';
  });
  const links = [...repeats].map(
    ([first, flags]) => `\nAs for [${first}](#${first}): ${abridged(flags, first === 'check' ? checkHelp : '')}.\n`,
  );
  const emptyGroup = /^\S.*:\n\n/gm;
  return rest.replace(emptyGroup, '').replace(/\n+(?:\S.*:\n)?(?=```\n$)/, '\n') + links.join('');
}

/** Removes the description, the arguments and the examples. The overview and the page's introduction cover them. */
const withoutIntroduction = (text: string) =>
  text.replace(/(?<=^Usage: .*\n\n)(?:\S.*\n)+\n/m, '').replace(/\n(?:Arguments|Examples):\n(?: .*\n)+/g, '');

test('docs/reference/cli.md is the help of every command', async () => {
  const overview = await help();
  const sections = [
    '# CLI reference\n',
    'This page is generated from `asdrawn COMMAND --help-all`; `--help` lists the common options, with the arguments and examples. A `spec` is a file with diagrams or a folder to search. Without one, commands use `specs` in the config or, for a control plane, the Kubernetes diagrams in the package.\n',
    overview,
  ];
  const checkHelp = await help('check');
  const describedBy = new Map<string, string>();
  for (const [, name = ''] of overview.matchAll(/^ {2}(\w+) \[options\]/gm)) {
    const text = await help(name);
    const section = withoutRepeats(name, withoutIntroduction(text), describedBy, checkHelp);
    const namedGroups = [...checkHelp.matchAll(GROUP)].filter(([, heading]) => section.includes(`"${heading}"`));
    const covered = section + namedGroups.map(([group]) => group).join('');
    for (const [, flag = ''] of text.matchAll(OPTION)) if (!flag.startsWith('--help')) expect(covered).toContain(flag);
    sections.push(`## ${name}\n`, section);
  }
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
