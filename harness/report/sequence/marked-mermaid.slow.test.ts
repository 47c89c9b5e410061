// Mermaid's own parser reads the summary's diagrams. ASDRAWN_CORPUS names a folder with further diagrams.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { arbitraryDiagram } from '../../core/mermaid/testing/arbitrary-diagram.ts';
import { askMermaid, type MermaidAnswer } from '../../core/mermaid/testing/mermaid.ts';
import { caseCount, isDeepRun } from '../../testing/jest/case-count.ts';
import { mermaidBlocks, reportInput, violated } from '../../testing/report/report-inputs.ts';
import { reporters } from '../index.ts';

const FOLDERS = [
  isDeepRun ? ['harness', 'tests', 'docs/examples'] : 'harness/notations/ascii/testdata/plantuml',
  'tests/specs/copies',
  process.env['ASDRAWN_CORPUS'] ?? [],
].flat();
const isMarked = (index: number): boolean => index % 3 === 0;

function diagramsIn(folder: string): readonly Diagram[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(?:mmd|puml|md|u?txt)$/.test(file) && !file.includes('node_modules'))
    .flatMap((file) => readDocument(readFileSync(join(folder, file), 'utf8'), join(folder, file)).value);
}

/** Wrapping changes white space, and control characters are replaced. A long text is compared by its start. */
const comparable = (text: string): string =>
  text
    .replace(/<br ?\/?>|[\s\p{Cc}\p{Cs}\u2400-\u2421\u202a-\u202e\u2066-\u2069\ufffd-\uffff]/giu, '')
    .replace(/…$/, '')
    .slice(0, 80);
const decoded = (text: unknown): string =>
  comparable(String(text).replace(/#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code))));

function expectedOf({ participants, messages, fragments }: Diagram) {
  const labels = new Map<string | null, string>(participants.map(({ id, label }) => [id, comparable(label)]));
  const arrows = messages.map(({ from, to, text, line }, index) => ({
    ends: [from, to].map((id) => labels.get(id) ?? '(outside)'),
    text: comparable(isMarked(index) ? `✗${text}` : text),
    isDashed: line === 'dashed',
    isMarked: isMarked(index),
  }));
  const marks = arrows.filter((arrow) => arrow.isMarked).length;
  return { error: undefined, arrows, fragments: fragments.length + marks };
}

function actualOf({ error, actors = [], messages = [] }: MermaidAnswer) {
  const labels = new Map<string | undefined, string>(actors.map(({ id, description }) => [id, decoded(description)]));
  const arrows = messages.flatMap(({ n, from, to, msg }, index) => {
    if (!/^(?:SOLID|DOTTED)/.test(n)) return [];
    const isInBand = String(messages[index - 1]?.msg).startsWith('rgba(248') && messages[index + 2]?.n === 'RECT_END';
    const ends = [labels.get(from), labels.get(to)];
    return { ends, text: decoded(msg), isDashed: n.startsWith('DOTTED'), isMarked: isInBand };
  });
  const count = (pattern: RegExp): number => messages.filter(({ n }) => pattern.test(n)).length;
  return { error, arrows, fragments: count(/(?<!ACTIVE)_START$/) };
}

test('Mermaid finds the same arrows, notes and fragments in every marked diagram, and the marks at their arrows', async () => {
  const markdown = reporters.find(({ name }) => name === 'markdown')!;
  const diagrams = [
    ...FOLDERS.flatMap(diagramsIn),
    ...(await fc.sample(arbitraryDiagram, { numRuns: caseCount(30, 200) })),
  ];
  const cases = diagrams.flatMap((diagram) => {
    const input = { ...reportInput(violated(diagram, isMarked)), showSecrets: true };
    return mermaidBlocks(markdown.render(input)).map((text) => ({ diagram, text }));
  });
  expect(cases).toHaveLength(diagrams.filter(({ messages }) => messages.length > 0).length);
  expect(new Set(cases.map(({ diagram }) => diagram.dialect))).toEqual(new Set(['mermaid', 'plantuml', 'ascii']));
  const answers = askMermaid(cases.map(({ text }) => text));
  for (const [index, { diagram, text }] of cases.entries()) {
    const answer = answers[index]!;
    expect({ source: text, ...actualOf(answer) }).toEqual({ source: text, ...expectedOf(diagram) });
    const notes = answer.messages!.filter(({ n }) => n === 'NOTE').map(({ msg }) => decoded(msg));
    expect(notes).toEqual(expect.arrayContaining(diagram.notes.map((note) => comparable(note.text))));
  }
}, 300_000);
