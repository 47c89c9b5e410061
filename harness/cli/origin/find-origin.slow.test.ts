import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { findOrigin, reportDate } from './find-origin.ts';
import { projectName } from './project-name.ts';

const TEMPORARY = mkdtempSync(join(tmpdir(), 'asdrawn-origin-'));
const ENV = { PATH: process.env['PATH'], GIT_CONFIG_NOSYSTEM: '1' };
const RUN = { diagrams: ['docs/flow.md'], outputs: ['docs/report.html', 'pictures'] };
const CI_COMMIT = 'c1'.repeat(20);

afterAll(() => {
  rmSync(TEMPORARY, { recursive: true });
});

function write(folder: string, files: Readonly<Record<string, string>>): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

const folderWith = (files: Readonly<Record<string, string>>): string =>
  write(join(mkdtempSync(join(TEMPORARY, 'case-')), 'folder'), { 'app.js': '', ...files });

const git = (cwd: string, ...args: string[]): string =>
  execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.com', ...args], { cwd, env: ENV }).toString();

function repositoryWith(files: Readonly<Record<string, string>>): string {
  const folder = folderWith(files);
  git(folder, 'init', '-q', '-b', 'main');
  git(folder, 'add', '.');
  git(folder, 'commit', '-qm', 'Start');
  return folder;
}

describe('the project', () => {
  test.each([
    ['package.json', '\ufeff{ "name": "@acme/shop" }', '@acme/shop'],
    ['pyproject.toml', '[tool.x]\nname = "x"\n[project]\nauthors = [\n  { name = "a" },\n]\nname = \'shop\'', 'shop'],
    ['pyproject.toml', '[tool.poetry]\r\nname = "shop" # "old"\r\n', 'shop'],
    ['pom.xml', '<project><parent><artifactId>p</artifactId></parent><artifactId>shop</artifactId></project>', 'shop'],
    ['pom.xml', '<project><artifactId>shop</artifactId><name>Pet\n  Shop</name></project>', 'Pet Shop'],
    ['pom.xml', '<project><artifactId>shop</artifactId><name>${project.artifactId}</name></project>', 'shop'],
    ['settings.gradle.kts', 'rootProject.name = "shop"', 'shop'],
    ['package.json', '{ "name": ', 'folder'],
    ['package.json', '{ "name": 7 }', 'folder'],
    ['package.json', '{ "name": "/home/me/shop" }', 'folder'],
    ['package.json', '{ "name": "https://me:pw@example.com/shop" }', 'folder'],
    ['package.json', '{ "name": "git@example.com:me/shop" }', 'folder'],
    ['package.json', `{ "name": "shop ghp_${'a1B2'.repeat(9)}" }`, 'shop •••'],
    ['package.json', `{ "name": "${'x'.repeat(500)}" }`, `${'x'.repeat(99)}…`],
  ])('is read from %s, case %#', async (file, text, name) => {
    expect(await projectName(folderWith({ [file]: text }))).toBe(name);
  });

  test('is the nearest one in the repository, or else the repository', async () => {
    const root = folderWith({ '.git/HEAD': '', 'a/package.json': '{"name":"a"}', 'a/docs/x': '', 'b/x': '' });
    write(dirname(root), { 'package.json': '{"name":"outside"}' });
    expect(await projectName(join(root, 'a/docs'))).toBe('a');
    expect(await projectName(join(root, 'b'))).toBe('folder');
  });
});

describe('the commit', () => {
  test('comes from git rather than from the CI server', async () => {
    const folder = repositoryWith({});
    expect(await findOrigin(RUN, folder, { ...ENV, GITHUB_SHA: CI_COMMIT, SOURCE_DATE_EPOCH: '86400' })).toEqual({
      project: 'folder',
      commit: git(folder, 'rev-parse', 'HEAD').trim(),
      hasUncommittedChanges: false,
      date: '1970-01-02T00:00:00Z',
    });
  });

  test.each([
    ['an edited file', { 'app.js': 'edited' }, true],
    ['an untracked diagram', { 'docs/flow.md': '' }, true],
    ['another untracked file', { 'trace.json': '' }, false],
    ['the reports of this run', { 'docs/report.html': 'new', 'pictures/a.svg': 'new' }, false],
    ['a report of an earlier command', { 'old.md': '<!-- asdrawn report -->' }, false],
  ])('with %s, has changes: %#', async (_, files, hasUncommittedChanges) => {
    const folder = write(repositoryWith({ 'docs/report.html': '', 'pictures/a.svg': '', 'old.md': '' }), files);
    expect(await findOrigin(RUN, folder, ENV)).toMatchObject({ hasUncommittedChanges });
  });

  test('has no changes if a run in a subfolder has removed its stale report', async () => {
    const folder = repositoryWith({ 'app/docs/report.html': '' });
    rmSync(join(folder, 'app/docs/report.html'));
    expect(await findOrigin(RUN, join(folder, 'app'), ENV)).toMatchObject({ hasUncommittedChanges: false });
  });

  test('is absent before the first commit', async () => {
    const folder = folderWith({});
    git(folder, 'init', '-q', '-b', 'main');
    expect(Object.keys(await findOrigin(RUN, folder, ENV))).toEqual(['project', 'date']);
  });

  test('comes from the CI server without git, if it is a hash', async () => {
    const env = { PATH: TEMPORARY, GITHUB_SHA: 'HEAD', CI_COMMIT_SHA: CI_COMMIT };
    const origin = await findOrigin(RUN, repositoryWith({}), env);
    expect(origin).toEqual({ project: 'folder', commit: CI_COMMIT, date: origin.date });
  });
});

test.each(['', 'yesterday', '-1', '1e3', '9'.repeat(20)])('the date is now if SOURCE_DATE_EPOCH is "%s"', (value) => {
  const before = reportDate({});
  const date = reportDate({ SOURCE_DATE_EPOCH: value });
  expect(before <= date && date <= reportDate({})).toBe(true);
});
