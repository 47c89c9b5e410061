import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract, readDocument } from '../../../index.ts';
import type { Contract } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { candidateIndex } from './candidate-index.ts';
import { INDEXED_MIN } from './label-index.ts';
import { TraceMatcher } from './matcher.ts';
import { withUsedTexts } from './used-texts.ts';
import { allowsMessage, MESSAGES_MARK } from './value-marks.ts';

const WORDS = [
  'open',
  'Session',
  'OPEN',
  'session',
  'get',
  'user',
  'Request',
  '200',
  'OK',
  'await',
  'repo',
  'ΟΔΟΣ',
  '1',
];
const joined = fc
  .tuple(
    fc.array(fc.constantFrom(...WORDS), { minLength: 1, maxLength: 3 }),
    fc.constantFrom(' ', ' ', '', '_', '-', '.', ': ', '. ', '/', '().'),
  )
  .map(([words, separator]) => words.join(separator));
const label = fc
  .tuple(joined, fc.constantFrom('', '', '', '(id)', '(5)', ' (id)', '()', '.', ' {id}'))
  .map((parts) => parts.join(''));
const arrow = fc.tuple(fc.constantFrom('A->>B', 'A-)B', 'B-->>A', 'B->>A'), label).map((parts) => parts.join(': '));
const event = fc
  .tuple(fc.boolean(), fc.constantFrom('call', 'async', 'reply'), label)
  .map(([isBack, kind, text]): TraceEvent => ({
    seq: 1,
    from: isBack ? 'B' : 'A',
    to: isBack ? 'A' : 'B',
    kind,
    label: text,
  }));

const contractOf = (arrows: readonly string[]): Contract =>
  compileContract(readDocument(`sequenceDiagram\n${arrows.join('\n')}`, 'long.mmd').value[0]!, []).value;

test('an event has the same candidates as if it were compared with each arrow', async () => {
  const arrows = fc.array(arrow, { minLength: 3 * INDEXED_MIN, maxLength: 4 * INDEXED_MIN });
  let found = 0;
  await fc.assert(
    fc.property(arrows, fc.array(event, { minLength: 30, maxLength: 40 }), (lines, events) => {
      const sourced = events.map((one) => ({ event: one, source: 'trace', line: 1 }));
      const contract = withUsedTexts(contractOf(lines), sourced);
      // An alternative that never fits keeps each arrow out of the index.
      const messages = contract.messages.map((one) => ({ ...one, match: { ...one.match, or: { when: 'false' } } }));
      const [indexed, plain] = [contract, { ...contract, messages }].map((one) => {
        const matcher = new TraceMatcher(one, { hasParents: false });
        return events.map((own) => matcher.candidates(own).map(({ message }) => message.index));
      });
      found += plain!.flat().length;
      expect(indexed).toEqual(plain);
    }),
    { numRuns: 10 },
  );
  expect(found).toBeGreaterThan(100);
});

test('an event is compared only with the arrows that have its words', () => {
  const { messages } = contractOf(Array.from({ length: 100 }, (_, at) => `A-)B: step ${at}x`));
  const find = candidateIndex(messages.map((message) => ({ message })));
  expect(find({ seq: 1, from: 'A', to: 'B', kind: 'async', label: 'STEP_17x' })).toEqual([{ message: messages[17] }]);
});

test('an event has the same candidates as if each arrow were asked about its values', async () => {
  const marks = fc.array(fc.boolean(), { minLength: 4 * INDEXED_MIN, maxLength: 4 * INDEXED_MIN });
  const arrows = fc.array(arrow, { minLength: 3 * INDEXED_MIN, maxLength: 4 * INDEXED_MIN });
  const allowed = fc.uniqueArray(fc.nat(4 * INDEXED_MIN), { maxLength: INDEXED_MIN });
  const marked = fc.tuple(event, allowed).map(([one, indexes]) => ({
    ...one,
    attributes: indexes.length === 0 ? {} : { [MESSAGES_MARK]: `,${indexes.join()},` },
  }));
  let found = 0;
  await fc.assert(
    fc.property(arrows, marks, fc.array(marked, { minLength: 30, maxLength: 40 }), (lines, isMarked, events) => {
      const contract = contractOf(lines);
      // The index knows only the condition as it is generated.
      const [indexed, plain] = ['', ' && true'].map((suffix) => {
        const messages = contract.messages.map((one, at) =>
          isMarked[at] ? { ...one, match: { ...one.match, when: allowsMessage(at) + suffix, or: {} } } : one,
        );
        const matcher = new TraceMatcher({ ...contract, messages }, { hasParents: false });
        return events.map((own) => matcher.candidates(own).map(({ message }) => message.index));
      });
      found += plain!.flat().filter((index) => isMarked[index]).length;
      expect(indexed).toEqual(plain);
    }),
    { numRuns: 10 },
  );
  expect(found).toBeGreaterThan(100);
});
