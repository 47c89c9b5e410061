import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { encodeText, keyAt, Texts } from './texts.ts';
import { caseCount } from '../../testing/jest/case-count.ts';

const SEED = 20_261_217;
const RUNS = Number(process.env['NUMBERED_CASES'] ?? caseCount(30, 200));

const text = fc.oneof(
  fc.nat(9_999).map((number) => `order-${number}`),
  fc.string({ maxLength: 12 }),
  fc.string({ unit: 'binary', maxLength: 6 }),
);

function bytesOf(string: string): { readonly view: DataView; readonly end: number } {
  const view = new DataView(new ArrayBuffer(3 * string.length + 3));
  return { view, end: encodeText(string, view) };
}

describe('texts', () => {
  test(`get consecutive numbers, one per distinct string, on ${RUNS} lists of seed ${SEED}`, async () => {
    await fc.assert(
      fc.property(fc.array(text, { maxLength: 200, size: 'max' }), (strings) => {
        const texts = new Texts();
        const all = [''];
        for (const string of strings) {
          const { view, end } = bytesOf(string);
          const known = all.indexOf(string);
          expect(texts.numberAt(view, 0, end, keyAt(view, 0, end))).toBe(known < 0 ? all.length : known);
          if (known < 0) all.push(string);
        }
        expect(texts.size).toBe(all.length);
        expect(all.map((_, index) => texts.stringOf(index))).toEqual(all);
        expect(all.map((string) => texts.numberOf(string))).toEqual(all.map((_, index) => index));
      }),
      { seed: SEED, numRuns: RUNS },
    );
  });

  test('keep their numbers when there are many', () => {
    const texts = new Texts();
    const strings = Array.from({ length: 50_000 }, (_, index) => `/registry/pods/default/set-${index}-pod`);
    const numbers = strings.map((string) => texts.numberOf(string));
    expect(numbers).toEqual(strings.map((_, index) => index + 1));
    expect(strings.map((string) => texts.numberOf(string))).toEqual(numbers);
    expect(texts.stringOf(40_000)).toBe('/registry/pods/default/set-39999-pod');
  });
});

describe('the key of a text', () => {
  const keyOfText = (string: string): number => {
    const { view, end } = bytesOf(string);
    return keyAt(view, 0, end);
  };

  test('differs only in the low bits between consecutive names', () => {
    for (const stem of ['', 'a', 'ab', 'abc', 'order-', '0.123', 'a-pod-of-a-set-1'])
      expect(new Set(['0', '1', '2', '3', '4', '5', '6', '7'].map((digit) => keyOfText(stem + digit) >> 3)).size).toBe(
        1,
      );
  });

  test('rarely collides among many similar strings', () => {
    const strings = Array.from({ length: 20_000 }, (_, index) => [`set-${index}`, `${index}.1`, `${index}-pod`]).flat();
    expect(new Set(strings.map(keyOfText)).size).toBeGreaterThan(strings.length - 10);
    const places = new Set(strings.map((string) => keyOfText(string) & 0x3fff8));
    expect(places.size).toBeGreaterThan(8_000);
  });
});
