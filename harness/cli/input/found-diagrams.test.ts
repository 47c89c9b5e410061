/** Every diagram in a folder is checked or reported. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { readTraceText } from '../../core/trace/index.ts';
import { skippedDiagrams } from '../gate/project-of.ts';
import { loadSpecs, type LoadedSpecs } from './specs.ts';
import { shippedSpecs } from './shipped-specs.ts';

async function load(file: string, text: string): Promise<LoadedSpecs> {
  const folder = mkdtempSync(join(tmpdir(), 'found-'));
  writeFileSync(join(folder, 'a.mmd'), 'sequenceDiagram\nA->>B: x\n');
  writeFileSync(join(folder, file), text);
  try {
    return await loadSpecs([folder], { vocabulary: true, bindsShippedCopies: true });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const STEPS = readFileSync(join(shippedSpecs(), 'pod-scheduling/steps.md'), 'utf8');
const LIST = STEPS.match(/^\d+\. .*\n/gm)!.join('');

const WATCHES = ['scheduler', 'kubelet/node-1', 'kubelet/node-2'].map((src) => ({
  src,
  dst: 'apiserver',
  msg: 'GET /api/v1/pods?watch=true',
}));
const LOG = readFileSync('tests/control-plane/wordings/own-words/python/correct.jsonl', 'utf8').replace(
  /"seq".*?"src"/g,
  '"src"',
);
const TRACE = readTraceText(WATCHES.map((one) => `${JSON.stringify(one)}\n`).join('') + LOG, 't').value;

test.each([
  ['no edit', 'conforms', STEPS],
  ['none of its prose', 'conforms', LIST],
  ['one other word', 'inconclusive', STEPS.replace(/^(12\..*) to etcd/m, '$1 in etcd')],
  ['every step reworded', 'inconclusive', STEPS.replace(/^\d+\. /gm, '$&Next, ')],
])('a copy of the shipped steps with %s is %s', async (_, outcome, text) => {
  const { specs } = await load('steps.md', text);
  expect(specs.slice(1).map(({ contract }) => check(contract, TRACE).outcome)).toEqual([outcome]);
});

test('a copy that the binding no longer fits counts as a skipped diagram', async () => {
  expect(skippedDiagrams(await load('steps.md', LIST.replace(/^12\. .*/m, '')))).toMatchObject([{ code: 'DOC301' }]);
});

test('another numbered list is prose', async () => {
  const loaded = await load('steps.md', '1. Install the kubelet.\n2. Start the API server.\n3. Create a pod.\n');
  expect(loaded).toMatchObject({ passedOver: { length: 1 }, diagnostics: [] });
});

const PROSE = 'This is a sentence of prose that has more than eight words in it.\n\n';

function figureOf(width: number, arrows: number): string {
  const bars = `${'|'.padEnd(width)}|\n`;
  return `${'A'.padEnd(width)}B\n${bars}${`${'|-- go '.padEnd(width - 1, '-')}>|\n${bars}`.repeat(arrows)}`;
}

test.each([
  ['too wide', 'x.txt', figureOf(4_100, 2)],
  ['too wide, with one arrow', 'x.md', `\`\`\`\n${figureOf(4_100, 1)}\`\`\`\n`],
  ['too wide, in a tagged block', 'x.md', `\`\`\`ascii\n${figureOf(4_100, 2)}\`\`\`\n`],
  ['too wide, after another', 'x.txt', `${PROSE}${figureOf(20, 2)}\n${PROSE}${figureOf(4_100, 2)}`],
  ['too long', 'x.md', `${PROSE}${figureOf(12, 5_001)}\n${PROSE}`],
])('a figure that is %s is an error', async (_, file, text) => {
  const { diagnostics } = await load(file, text);
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toMatchObject([{ code: 'ASC100' }]);
});

test('a wide figure in running text is read', async () => {
  const { diagrams } = await load('x.md', `${PROSE}${figureOf(500, 2)}\n${PROSE}`);
  expect(diagrams.map(({ messages }) => messages.length)).toEqual([1, 2]);
});

test.each([
  [figureOf(20, 2), ['DOC104']],
  [PROSE, []],
])('a document that is too deep to parse is an error only if it may have a figure', async (text, codes) => {
  const { diagnostics } = await load('x.md', `${'> '.repeat(60)}x\n\n\`\`\`\n${text}\`\`\`\n`);
  expect(diagnostics.map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['a wide table', `| a | b |\n|---|---|\n${`| x --> y${' '.repeat(4_100)}| z |\n`.repeat(3)}`],
  ['minified code', `${'a=>b||c<-1;'.repeat(500)}\n`.repeat(3)],
])('%s is no figure', async (_, text) => {
  expect((await load('x.md', text)).diagnostics).toEqual([]);
});
