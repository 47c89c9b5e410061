import { expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readTraceText } from '../../core/trace/index.ts';
import { causesOf } from './causes.ts';

const [diagram] = readDocument('sequenceDiagram\nA-)B: open\nA-)B: notify\nA-)B: close\n', 'd.mmd').value;

test.each([
  ['open close', '"close" sent before "notify", which is missing so far'],
  ['open close notify', '"close" sent before "notify"'],
])('an open trace of "%s" has the cause %s', (labels, title) => {
  const events = labels.split(' ').map((label, at) => ({ seq: at + 1, from: 'A', to: 'B', kind: 'async', label }));
  const trace = readTraceText(JSON.stringify([{ kind: 'begin' }, ...events]), 'trace').value;
  const verdict = check(compileContract(diagram!, []).value, trace, { complete: false });
  expect(causesOf(verdict).map((cause) => cause.title)).toEqual([title]);
});
