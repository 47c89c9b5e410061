import { expect, test } from '@jest/globals';
import { recordedSpans } from '../../extras/spans/testing/otlp.ts';
import { resolveDuplicates } from './duplicates.ts';

const span = recordedSpans('shop/good')[0]!;

test('any number of operations with one ID stay apart, and their copies are merged', () => {
  const operations = Array.from({ length: 600 }, (_, at) => ({ ...span, startMs: span.startMs - at }));
  const resolved = resolveDuplicates([...operations, ...operations]);
  expect([resolved.length, new Set(resolved.map(({ spanId }) => spanId)).size]).toEqual([600, 600]);
});

test('copies add their attributes without changing the input', () => {
  const lists: Record<string, number>[] = [{ a: 1 }, { a: 2, b: 2 }, { c: 3 }];
  const copies = lists.map((attributes) => ({ ...span, attributes: Object.freeze(attributes) }));
  expect(resolveDuplicates(copies)).toEqual([{ ...span, attributes: { a: 1, b: 2, c: 3 } }]);
});
