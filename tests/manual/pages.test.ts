import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import picomatch from 'picomatch';
import { readBinding } from '../../harness/core/contract/index.ts';
import { NONSTANDARD } from './vocabulary.ts';

const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => !/node_modules|testdata|\.project\b|\.specs\b/.test(file))
    .map((file) => join(folder, file));

const PAGES = [
  'README.md',
  'CHANGELOG.md',
  ...filesIn('docs').filter((file) => file.endsWith('.md')),
  'specs/README.md',
  'bench/README.md',
  ...['harness', 'reference-impl', 'tests'].flatMap(filesIn).filter((file) => file.endsWith('README.md')),
];
const { scripts, files } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  scripts: Record<string, string>;
  files: string[];
};

const withoutBlocks = (page: string) => readFileSync(page, 'utf8').replace(/^ *(`{3,})[^]*?^ *\1$/gm, '');
const captures = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1]!);
const anchorsOf = (page: string) =>
  captures(withoutBlocks(page), /^#+ (.*)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

const linksOf = (page: string) =>
  captures(withoutBlocks(page).replace(/`[^`\n]*`/g, ''), /\]\((?!https?:)([^)]+)\)/g).map((link) => {
    const [path, anchor] = link.split('#');
    return { page, target: path ? join(dirname(page), path) : page, anchor };
  });
const isBroken = ({ target, anchor }: { target: string; anchor: string | undefined }) =>
  !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));

describe.each(PAGES)('%s', (page) => {
  const text = withoutBlocks(page);

  test('refers only to pages, headings, source files and scripts that exist', () => {
    const links = linksOf(page).filter(isBroken);
    const paths = captures(text, /`((?:harness|reference-impl|specs|tests|bench)\/[\w./-]+)`/g).filter(
      (path) => !existsSync(path),
    );
    const names = captures(text, /`npm run (?:-s )?([\w:]+)/g).filter(
      (name) => !(name in scripts) && name !== 'test:integration',
    );
    expect([...links, ...paths, ...names]).toEqual([]);
  });

  test('uses standard terms', () => {
    expect(
      readFileSync(page, 'utf8')
        .replace(/`[^`\n]+`/g, '')
        .match(NONSTANDARD),
    ).toBeNull();
  });
});

const MANUAL = PAGES.filter((page) => /^docs.(?!examples|README)/.test(page));

test('the index links to every page of the manual', () => {
  const linked = linksOf('docs/README.md').map(({ target }) => target);
  expect(MANUAL.filter((page) => !linked.includes(page))).toEqual([]);
});

test('each page that mentions --sure links to its table', () => {
  const [table, anchor] = ['docs/reference/verdicts.md', 'notes-and---sure'];
  const pages = ['README.md', ...MANUAL].filter((page) => page !== table && !page.endsWith('cli.md'));
  const mentioning = pages.filter((page) => withoutBlocks(page).includes('--sure'));
  const isLinked = (page: string) => linksOf(page).some((link) => link.target === table && link.anchor === anchor);
  expect(mentioning.filter((page) => !isLinked(page))).toEqual([]);
  expect(readFileSync(table, 'utf8')).toMatch(/^## Notes and `--sure`\n[^#]*^\| /m);
});

test('the glossary is sorted, and has the terms of the three uses', () => {
  const terms = captures(readFileSync('docs/reference/glossary.md', 'utf8'), /^- \*\*(.+?)\*\*/gm);
  expect(terms).toEqual(terms.toSorted());
  expect(terms).toEqual(expect.arrayContaining(['Grid', 'Lock', 'Log lines', 'Plain event', 'Reading', 'Situation']));
});

describe('the first layer of the manual', () => {
  const sectionsOf = (page: string) => captures(withoutBlocks(page), /^## (.*)$/gm);

  test('is in the order of its readers', () => {
    expect(sectionsOf('docs/README.md')).toEqual([
      'Start here',
      'Choose a way',
      'Logs, values and replicas',
      'Kubernetes',
      'Semantics and verdicts',
      'Reference',
      'Function calls, spans and authoring',
      'Contributing',
    ]);
  });

  test("starts with the README's three uses", () => {
    expect(sectionsOf('docs/guides/getting-started.md').slice(1, 4)).toEqual(sectionsOf('README.md').slice(0, 3));
  });

  test('explains twelve binding keys, each with a valid example', () => {
    const page = readFileSync('docs/guides/binding.md', 'utf8');
    const example = captures(page, /```yaml\n([^`]*)```/g).join('');
    expect(readBinding(example, 'binding.md').diagnostics).toEqual([]);
    expect(captures(example, /^(\w+):/gm)).toEqual(captures(page, /^\| `(\w+)` +\|/gm));
    expect(captures(example, /^(\w+):/gm)).toHaveLength(12);
  });
});

test('pages in the package link only to files in the package', () => {
  // As in npm, a pattern also selects what is below it, and the last one that matches decides.
  const rules = ['README.md', 'LICENSE', 'package.json', ...files].map((rule) => {
    const pattern = rule.replace(/^!/, '');
    return { isIncluded: pattern === rule, matches: picomatch([pattern, `${pattern}/**`]) };
  });
  const isShipped = (file: string) => rules.findLast(({ matches }) => matches(file))?.isIncluded === true;
  expect(['docs/README.md', 'tests/extras/stacks/README.md', 'harness/index.ts'].map(isShipped)).toEqual([
    true,
    false,
    false,
  ]);
  const links = PAGES.filter(isShipped).flatMap(linksOf);
  expect(links.filter(({ target }) => !isShipped(target))).toEqual([]);
});

test('messages, comments and schemas name only pages and headings that exist', () => {
  const names = MANUAL.map((page) => basename(page));
  // Other paths, such as `docs/checkout.md` in an example command, stand for the user's own files.
  const isOfManual = (path: string, before: string, after: string) =>
    /^docs.(guides|reference|kubernetes|contributing|examples)\//.test(path) ||
    /see $/i.test(before) ||
    (names.includes(basename(path)) && after !== ' --');
  const mentions = ['action.yml', ...['harness', 'reference-impl', 'specs', 'tests', 'bench'].flatMap(filesIn)]
    .filter((file) => /(?<!\.test)\.([cm]?[jt]s|ya?ml|schema\.json)$/.test(file))
    .flatMap((file) =>
      [...readFileSync(file, 'utf8').matchAll(/(?<=(.{0,4}))(docs\/[\w/-]+\.md)(?:#([\w-]+))?(?=(.{0,3}))/g)]
        .filter(([, before = '', path = '', , after = '']) => isOfManual(path, before, after))
        .map(({ 2: target = '', 3: anchor }) => ({ page: file, target, anchor })),
    );
  expect(mentions.length).toBeGreaterThan(20);
  expect(mentions.filter(isBroken)).toEqual([]);
});

test("the contributors' pages list every npm script", () => {
  const text = ['docs/CONTRIBUTING.md', 'docs/contributing/testing.md'].map(withoutBlocks).join();
  const listed = captures(text, /`(?:npm (?:run )?)?([\w:]+)`/g);
  expect(Object.keys(scripts).filter((name) => !listed.includes(name))).toEqual([]);
});

test('the glossary is the only table of terms', () => {
  expect(PAGES.filter((page) => /^(\| Term +\| Meaning|#+ Terms$)/m.test(withoutBlocks(page)))).toEqual([]);
});

test('besides its upgrade steps, each release in the changelog has at most 15 short lines', () => {
  const releases = readFileSync('CHANGELOG.md', 'utf8')
    .split(/^(?=## )/m)
    .slice(1);
  expect(releases.slice(0, -1).filter((release) => !release.includes('\n### To upgrade\n'))).toEqual([]);
  for (const release of releases) {
    const changes = release.split(/^(?=### )/m).filter((section) => !section.startsWith('### To upgrade'));
    const lines = captures(changes.join('').replace(/\[([^\]]*)\]\([^)]*\)/g, '$1'), /^([^#\n].*)$/gm);
    expect(lines.slice(15)).toEqual([]);
    expect(lines.filter(({ length }) => length > 140)).toEqual([]);
  }
});
