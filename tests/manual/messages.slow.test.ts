import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@babel/parser';
import type { Node } from '@babel/types';
import { expect, test } from '@jest/globals';
import { NONSTANDARD } from './vocabulary.ts';

const filesIn = (folder: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => !/node_modules|^releases|testdata|testing|\.test\.|\.generated\./.test(file))
    .map((file) => join(folder, file));

/** Paths and keys have no spaces, and public names such as `remarks` are in quotes or backticks. */
const isNonstandard = (text: string) => text.includes(' ') && text.replace(/["`]\w+["`]/g, '').search(NONSTANDARD) >= 0;

function stringsIn(node: unknown): string[] {
  if (typeof node !== 'object' || node === null) return [];
  const literal = node as Node;
  if (literal.type === 'StringLiteral') return [literal.value];
  return literal.type === 'TemplateElement' ? [literal.value.raw] : Object.values(node).flatMap(stringsIn);
}

/** Parses only sources that have one of the words somewhere. */
const nonstandardStrings = (source: string) =>
  source.search(NONSTANDARD) < 0
    ? []
    : stringsIn(parse(source, { sourceType: 'module', plugins: ['typescript'] }).program).filter(isNonstandard);

test('the scan finds words in strings and templates, but not in comments, names or paths', () => {
  const source = "import './drawing.ts';/* 'a drawing' */ f('no drawing', `${told} was judged`, `${remarks} notes`);";
  expect(nonstandardStrings(source)).toEqual(['no drawing', ' was judged']);
});

test.each(['harness', 'reference-impl'])('string literals in %s use standard terms', (folder) => {
  const found = filesIn(folder)
    .filter((file) => /\.(ts|mjs)$/.test(file))
    .flatMap((file) => nonstandardStrings(readFileSync(file, 'utf8')).map((text) => `${file}: ${text}`));
  expect(found).toEqual([]);
});

test('the schemas and bindings in specs use standard terms', () => {
  const lines = filesIn('specs')
    .filter((file) => /\.(schema\.json|yaml)$/.test(file))
    .flatMap((file) => readFileSync(file, 'utf8').replaceAll('\\"', '"').split('\n'));
  expect(lines.filter(isNonstandard)).toEqual([]);
});
