import { expect, test } from '@jest/globals';
import type { LedgerRecord } from './ledger.ts';
import { resultOf } from './result.ts';
import { FAULT_KINDS, type Fault, type RequestPlan } from './types.ts';

const enter = (requestId: string, clientPort?: number): LedgerRecord => ({
  type: 'entry',
  requestId,
  entry: 'checkout',
  clientPort,
});
let time = 0;
const call = (requestId: string, label: string, more = {}): LedgerRecord => ({
  ...{ type: 'call', id: String(++time), atMs: time, service: 'orders', protocol: 'http', kinds: FAULT_KINDS },
  ...{ requestId, label, ...more },
});
const refuse = (label: string, occurrence = 1): Fault => ({
  kind: 'refuse',
  call: { service: 'orders', protocol: 'http', label, occurrence },
});
const nth = (ordinal: number, ...faults: Fault[]): RequestPlan => ({ request: { entry: 'checkout', ordinal }, faults });

/** For each fault, the index of the record that got it, or else its status. */
const struck = (plans: RequestPlan[], records: LedgerRecord[]): (number | string)[] =>
  resultOf(plans, records, [])
    .plans.flat()
    .map((one) =>
      one.status === 'injected' ? records.findIndex((it) => 'atMs' in it && it.atMs === one.at.atMs) : one.status,
    );

test('a request keeps its ordinal when an earlier one ends early, or its calls overtake those of another', () => {
  const records = [enter('a'), enter('b'), enter('c'), call('a', 'hold'), call('c', 'pay'), call('b', 'pay')];
  expect(struck([nth(1, refuse('hold')), nth(2, refuse('pay'))], records)).toEqual([3, 5]);
});

test('a retry is the next occurrence, but the same span seen twice is one call', () => {
  const records = [enter('a'), ...['1', '1', '2'].map((spanId) => call('a', 'pay', { spanId }))];
  expect(struck([nth(1, refuse('pay'), refuse('pay', 2))], records)).toEqual([1, 3]);
});

test('without trace IDs, the port of the caller links a nested request to its cause', () => {
  const records = [enter('a'), call('a', 'hold', { clientPort: 7 }), enter('nested', 7), call('nested', 'pay')];
  expect(struck([nth(1, refuse('pay')), nth(2, refuse('pay'))], records)).toEqual([3, 'request-not-made']);
});

test('a fault that the call cannot have is not reported as injected', () => {
  expect(struck([nth(1, refuse('pay'))], [enter('a'), call('a', 'pay', { kinds: ['delay'] })])).toEqual(['impossible']);
});

/** The indexes of the records that get a fault on every attempt of `pay`, in the first request. */
function struckAlways(records: LedgerRecord[], entry = 'checkout'): number[] {
  const faults = [{ ...refuse('pay'), everyAttempt: true } as const];
  const [result] = resultOf([{ request: { entry, ordinal: 1 }, faults }], records, []).plans.flat();
  const hit = result?.status === 'injected' ? [result.at, ...result.retries.filter((one) => one.isFaulted)] : [];
  return hit.map(({ atMs }) => records.findIndex((it) => 'atMs' in it && it.atMs === atMs));
}

test('a fault on every attempt leaves other requests, other calls and other URLs alone', () => {
  const records = [enter('a'), enter('b'), call('a', 'pay'), call('b', 'pay'), call('a', 'hold')];
  expect(struckAlways([...records, call('a', 'pay', { digest: 'other' }), call('a', 'pay')])).toEqual([2, 6]);
});

test('a fault on every attempt strikes a span that is sent again, but not one that a proxy sees too', () => {
  const records = ['orders', 'URL', 'orders'].map((service) => call('a', 'pay', { spanId: '1', service }));
  expect(struckAlways([enter('a'), ...records])).toEqual([1, 3]);
});

test('without a link to a request, an equal call counts as the next attempt', () => {
  const records = [call('x', 'pay'), call('y', 'pay', { digest: 'other' }), call('z', 'pay')];
  expect(struckAlways(records, 'orders calls pay')).toEqual([0, 2]);
});

test('a client that never gives up gets through after 12 attempts, or after 12 s', () => {
  expect(struckAlways([enter('a'), ...Array.from({ length: 20 }, () => call('a', 'pay'))])).toHaveLength(12);
  expect(struckAlways([enter('a'), call('a', 'pay'), call('a', 'pay', { atMs: time + 13_000 })])).toEqual([1]);
});
