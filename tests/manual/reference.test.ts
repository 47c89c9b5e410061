import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import * as library from '../../harness/index.ts';
import { captureIo } from '../../harness/testing/cli/capture-io.ts';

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

const unwrapped = (option: string) => option.split(/\s+/).join(' ');
const optionsIn = (text: string) => [...text.matchAll(OPTION)].map(([option]) => unwrapped(option));

/** What the page has described so far: the first description of each flag, and the groups by name. */
interface Described {
  readonly flags: Map<string, string>;
  readonly groups: Map<string, readonly string[]>;
}

/** Replaces the groups and options that an earlier command describes in the same words by their names. */
function withoutRepeats(text: string, { flags, groups }: Described): string {
  const ungrouped = new Set(optionsIn(text));
  const names: string[] = [];
  for (const [name, members] of groups)
    if (members.every((option) => ungrouped.has(option))) {
      for (const option of members) ungrouped.delete(option);
      names.push(name);
    }
  const rest = text.replace(OPTION, (option, flag: string) => {
    if (flag.startsWith('--help') || !ungrouped.has(unwrapped(option))) return '';
    if (flags.get(flag) !== unwrapped(option)) return option;
    names.push(`\`${flag}\``);
    return '';
  });
  const emptyGroup = /^\S.*:\n\n|^Options:\n/gm;
  const also = names.length === 0 ? '' : `\nAlso: ${names.join(', ')}.\n`;
  return rest.replace(emptyGroup, '').replace(/\n+(?:\S.*:\n)?(?=```\n$)/, '\n') + also;
}

function remember(command: string, text: string, { flags, groups }: Described): void {
  const headed = [...text.matchAll(GROUP)].filter(([group, heading]) => heading !== 'Options' && /^ +--/m.test(group));
  if (command === 'init') groups.set('the trace options', optionsIn(headed.map(([group]) => group).join('')));
  for (const [group, heading] of headed) if (!groups.has(`"${heading}"`)) groups.set(`"${heading}"`, optionsIn(group));
  for (const [option, flag = ''] of text.matchAll(OPTION)) if (!flags.has(flag)) flags.set(flag, unwrapped(option));
}

/** Keeps the usage and the options. The overview and the page's introduction cover the rest. */
const withoutIntroduction = (text: string) =>
  text
    .replace(/^Usage: (.*) \[options\](.*\n\n)(?:\S.*\n)+\n/m, '$1$2')
    .replace(/\n(?:Arguments|Examples):\n(?: .*\n)+/g, '');

test('docs/reference/cli.md is the help of every command', async () => {
  const overview = await help();
  const sections = [
    '# CLI reference\n',
    'This page is generated from `asdrawn COMMAND --help-all`. A `diagram` argument is a file, or a folder to search. The default is `specs` in the config or, for a control plane, the Kubernetes diagrams in the package. A flag or group after "Also" has its first description on this page, and the trace options are the groups under `init`.\n',
    withoutIntroduction(overview.replace(/(?<=```text\n)[^]*?(?=^Usage)/m, '')).replace(
      /\n(?:Options|Help):\n(?: .*\n)+/g,
      '',
    ),
  ];
  const described: Described = { flags: new Map(), groups: new Map() };
  // `init` comes first, because it has the trace options and few others.
  for (const name of new Set(['init', ...(overview.match(/(?<=^ {2})(?!help)\w+(?= {2})/gm) ?? [])])) {
    const text = withoutIntroduction(await help(name));
    const section = withoutRepeats(text, described);
    const named = [...described.groups].flatMap(([group, members]) => (section.includes(group) ? members : []));
    const covered = section + named.join('');
    for (const [, flag = ''] of text.matchAll(OPTION)) if (!flag.startsWith('--help')) expect(covered).toContain(flag);
    remember(name, text, described);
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

test('docs/reference/library.md mentions every value that the package exports', () => {
  const inlineCode = readFileSync('docs/reference/library.md', 'utf8').match(/`[^`\n]+`/g) ?? [];
  const mentioned = inlineCode.flatMap((code) => code.split(/\W+/));
  expect(Object.keys(library)).toContain('check');
  expect(Object.keys(library).filter((name) => !mentioned.includes(name))).toEqual([]);
});
