/** Two public operators with their own test suites. The diagrams and the bugs are as they were first written. */
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { effectOf, type SpecVerdict } from '../../harness/core/verdict/index.ts';
import { recordedLog, verdictOf } from './audit-logs.ts';

const [ACCURATE, READINESS] = ['accurate', 'node-readiness-controller'];
const [TREE, COPIES] = [`${ACCURATE}/subnamespace-lifecycle`, `${ACCURATE}/propagation`];
const [CREATION, DELETION] = [`${READINESS}/rule-creation`, `${READINESS}/rule-deletion`];

const BINDINGS: Readonly<Record<string, string>> = {
  [TREE]: 'participants: { Ctl: accurate-controller }',
  [COPIES]: 'participants: { Prop: accurate-controller }',
  [CREATION]: `participants: { RC: ${READINESS} }, messages: { line 34: { untested: only the Node reconciler does it } }`,
  [DELETION]: `participants: { RC: ${READINESS} }`,
};

function check(diagram: string, log: string): SpecVerdict {
  const path = `tests/operators/public/${diagram}`;
  const trace = recordedLog(path.replace(/[^/]+$/, `${log}.log.gz`));
  return verdictOf(readFileSync(`${path}.mmd`, 'utf8'), trace, `{ vocabulary: kubernetes, ${BINDINGS[diagram]} }`);
}

const countedNotes = ({ notes }: SpecVerdict): string =>
  notes.flatMap((note) => (effectOf(note) === 'informs' ? [] : note.text)).join('\n');

test.each([
  [TREE, 11, /^the operator also sends "update Namespace" [^"]*"opt"[^"]*$/, ['closed: false']],
  [COPIES, 14, /^the operator also sends "update Service" [^"]*"opt"[^"]*$/, ['closed: false']],
  [CREATION, 13, /^$/, undefined],
  [DELETION, 9, /^$/, undefined],
])('%s has %i arrows that hold, and passes unless it lacks a write', (diagram, checked, notes, lines) => {
  for (const verdict of ['good-1', 'good-2'].map((log) => check(diagram, log))) {
    expect([verdict.outcome, verdict.settlement?.lines]).toEqual([lines ? 'inconclusive' : 'conforms', lines]);
    expect(verdict.arrows.filter(({ status }) => status === 'conforms')).toHaveLength(checked);
    expect(countedNotes(verdict)).toMatch(notes);
  }
});

test.each([
  [TREE, 'bug-1', 'Delete Namespace'],
  [DELETION, 'bug-3', 'get Node'],
])('%s is violated by %s, at "%s"', (diagram, log, text) => {
  const { instances, arrows } = check(diagram, log);
  const first = instances.flatMap(({ violations }) => violations.slice(0, 1));
  expect(first.map(({ arrow }) => arrows[Number(arrow)]?.text)).toEqual([text]);
});

test.each([
  [COPIES, 'bug-2', /also sends "delete Service"/],
  [TREE, 'bug-3', /line 28 \(test1\) show neither an owner/],
])('%s with %s is undecided, and a note names the write', (diagram, log, note) => {
  const verdict = check(diagram, log);
  expect(verdict.outcome).toBe('inconclusive');
  expect(countedNotes(verdict)).toMatch(note);
});
