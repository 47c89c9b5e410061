import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { NONSTANDARD } from './vocabulary.ts';

const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => !/node_modules|testdata/.test(file))
    .map((file) => join(folder, file));

const PAGES = [
  'README.md',
  'CHANGELOG.md',
  ...filesIn('docs').filter((file) => file.endsWith('.md')),
  ...['harness', 'reference-impl', 'specs'].flatMap(filesIn).filter((file) => file.endsWith('README.md')),
];
const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> };

const withoutBlocks = (page: string) => readFileSync(page, 'utf8').replace(/^ *(`{3,})[^]*?^ *\1$/gm, '');
const captures = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1]!);
const anchorsOf = (page: string) =>
  captures(withoutBlocks(page), /^#+ (.*)$/gm).map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );

describe.each(PAGES)('%s', (page) => {
  const text = withoutBlocks(page);

  test('refers only to pages, headings, source files and scripts that exist', () => {
    const links = captures(text.replace(/`[^`\n]*`/g, ''), /\]\((?!https?:)([^)]+)\)/g).filter((link) => {
      const [path, anchor] = link.split('#');
      const target = path ? join(dirname(page), path) : page;
      return !existsSync(target) || (anchor !== undefined && !anchorsOf(target).includes(anchor));
    });
    const paths = captures(text, /`((?:harness|reference-impl|specs|bench)\/[\w./-]+)`/g).filter(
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

test('the README links to every page of the manual', () => {
  const readme = readFileSync('README.md', 'utf8');
  const manual = PAGES.filter((page) => /^docs.(?!examples)/.test(page));
  expect(manual.filter((page) => !readme.includes(`(${page}`))).toEqual([]);
});
