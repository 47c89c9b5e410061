import { expect, test } from '@jest/globals';
import { readCalls, unitsIn } from '../../../extras/calls/testing/call-shorthand.ts';
import { drawableEntry } from './init-redraw.ts';

const CALLS = 'test small\n  Desk.handle\n    Scale.weigh\n    Till.charge\n    Archive.save\n';
const trace = readCalls(CALLS, { units: unitsIn(CALLS), functions: [], absent: [], gaps: [], isBroad: true });
const handle = { to: 'Desk', text: 'handle()' };

test('a stale diagram is drawn anew from its own entry', () => {
  expect(drawableEntry([{ to: 'Clerk', text: 'Bring a parcel' }, handle], trace)).toBe('Desk.handle');
});

test.each([
  ['a later call', [{ to: 'Shop', text: 'open()' }, handle]],
  ['a function of another class', [{ to: 'Shop', text: 'handle()' }]],
])('%s is another flow', (_, calls) => {
  expect(drawableEntry(calls, trace)).toBeUndefined();
});
