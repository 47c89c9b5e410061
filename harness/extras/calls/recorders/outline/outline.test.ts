import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { datadriven } from '../../../../testing/index.ts';
import type { Block, FileOutline, FunctionOutline, SiteOutline } from '../../../../core/trace/index.ts';
import { outlineOf, readOutlines } from './index.ts';
import { outlineJava } from './java.ts';
import { outlineJavaScript } from './javascript.ts';
import { outlinePython } from './python.ts';

const READERS: Record<string, (text: string, file: string) => FileOutline | undefined> = {
  py: outlinePython,
  java: outlineJava,
};

function printBlock({ kind, id, operand, label, arms, isImplicit, followsThrow, ends }: Block): string {
  if (kind === 'function') return `${label}()`;
  const words = [
    kind,
    `${id}.${operand}${arms === undefined ? '' : `/${arms}`}`,
    isImplicit && 'implicit',
    followsThrow && 'after throw',
    ends && `${ends}s`,
    label,
  ];
  return `[${words.filter(Boolean).join(' ')}]`;
}

function printSite({ name, nameLine, line, endLine, use, hasMessage, resultName, blocks }: SiteOutline): string {
  const lines = line === endLine ? `${nameLine}` : `${nameLine} (${line}-${endLine})`;
  const words = [
    lines,
    name || '?',
    use !== 'value' && use,
    hasMessage && 'message',
    resultName && `as ${resultName}`,
    ...blocks.map(printBlock),
  ];
  return words.filter(Boolean).join(' ');
}

const printFunction = ({ name, line, endLine, isAsync, isAccessor, isProperty }: FunctionOutline): string =>
  [`${line}-${endLine}`, name || '?', isAsync && 'async', isAccessor && 'accessor', isProperty && 'property']
    .filter(Boolean)
    .join(' ');

datadriven(join(import.meta.dirname, 'testdata'), () => ({ command, args, input }) => {
  const file = args.get('file') ?? 'a.ts';
  const outline = (READERS[file.split('.').at(-1) ?? ''] ?? outlineJavaScript)(`${input}\n`, file);
  if (outline === undefined) return 'not parsed';
  return (command === 'sites' ? outline.sites.map(printSite) : outline.functions.map(printFunction)).join('\n');
});

test('a file that is missing, broken or in another language is left out', async () => {
  const root = mkdtempSync(join(tmpdir(), 'asdrawn-outline-'));
  const files = { 'good.js': '\uFEFFsave();', 'broken.js': 'save(;', 'other.rb': 'save()' };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text);
  const outlines = await readOutlines(root, [...Object.keys(files), 'missing.js']);
  rmSync(root, { recursive: true });
  expect([...outlines.keys()]).toEqual(['good.js']);
});

test('code that is nested too deeply for the stack has no outline', async () => {
  expect(await outlineOf('a.js', `${'f('.repeat(50_000)}${')'.repeat(50_000)}`)).toBeUndefined();
});
