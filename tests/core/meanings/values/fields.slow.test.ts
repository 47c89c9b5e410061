// A failure in a field of a reply means the same in every source. Exchanges also have bodies and paths.
import { describe, expect, test } from '@jest/globals';
import { maskData } from '../../../../harness/core/base/secrets/index.ts';
import { checkHar, contractOf, VALUE_FORMS } from './forms.ts';
import type { Call, Fields } from './table.ts';

const PLAIN = '> POST /charges \n < 200 approved \n > POST /ship';
const BRANCHES = '> POST /charges \n < 200 \n alt status == "paid" \n > POST /ship \n else \n > POST /mail \n end';
const charged = (reply: Fields, next = 'ship'): Call[] => [['charges', {}, reply], [next]];

describe.each(VALUE_FORMS)('with $name', (form) => {
  async function verdictOf(diagram: string, run: Call[], correct = charged({}), binding?: string): Promise<string> {
    const { outcome, settlement } = await form.check({ diagram, ...(binding && { binding }) }, run, correct);
    return settlement?.lines.join() ?? outcome;
  }

  test.each<Fields>([
    { success: false },
    { approved: false },
    { isApproved: false },
    { status: 'DECLINED' },
    { detail: 'The posting to the ledger has failed' },
    { detail: 'Buchung fehlgeschlagen' },
    { errors: ['no funds'] },
  ])('%j blocks, until errors are allowed', async (reply) => {
    expect(await verdictOf(PLAIN, charged(reply))).toBe('errors: note');
    expect(await verdictOf(PLAIN, charged(reply), charged({}), 'errors: note')).toBe('conforms');
  });

  test.each<Fields>([
    { approved: true, cached: false },
    { detail: 'no errors' },
    { errors: [] },
    { jobId: 'failed-1' },
  ])('%j passes', async (reply) => {
    expect(await verdictOf(PLAIN, charged(reply))).toBe('conforms');
  });

  test.each(['bike in use', 'Still under warranty'])('the label "%s" is prose, and needs no field', async (label) => {
    expect(await verdictOf(`> POST /charges \n opt ${label} \n > POST /ship \n end`, charged({}))).toBe('conforms');
  });

  test('a failure that the call asks for passes', async () => {
    const run: Call[] = [['cancel', {}, { state: 'cancelled' }], ['ship']];
    expect(await verdictOf('> POST /cancel \n < 200 \n > POST /ship', run, run)).toBe('conforms');
  });

  test('a condition on the field decides', async () => {
    const correct = charged({ status: 'paid' });
    expect(await verdictOf(BRANCHES, charged({ status: 'declined' }, 'mail'), correct)).toBe('conforms');
    expect(await verdictOf(BRANCHES, charged({ status: 'declined' }), correct)).toBe('violates');
  });

  if (form.isLog) return;

  test('it passes only in the branch for a failure', async () => {
    const diagram = '> POST /charges \n alt paid \n > POST /ship \n else declined \n > POST /mail \n end';
    expect(await verdictOf(diagram, charged({ result: 'declined' }, 'mail'))).toBe('conforms');
    expect(await verdictOf(diagram, charged({ result: 'declined' }))).toBe('errors: note');
  });
});

test('no verdict or result shows a value that the diagram does not name in full', async () => {
  const contract = contractOf({ diagram: '> POST /quote (number) \n > POST /ship (number)' });
  const { verdicts, results } = await checkHar(contract, [
    ['quote', { card: { number: 'four-one-one' } }, { detail: 'failed for Erika Mustermann' }],
    ['ship', { card: { number: 'five-five-five' } }],
  ]);
  const notes = JSON.stringify([verdicts[0]?.notes, results[0]?.tables.warnings]);
  expect(notes).toMatch(/has another number[^]*field \\"detail\\"|field \\"detail\\"[^]*has another number/);
  expect(notes).not.toMatch(/four-one|five-five|Erika/);
  expect(JSON.stringify(maskData(results, { used: [verdicts[0]!.used!] }))).not.toContain('Erika');
});

test.each([
  ['conforms', { amount: 5, currency: 'EUR' }],
  ['inconclusive', { amount: 500, currency: 'EUR' }],
  ['inconclusive', { amount: 5, currency: 'USD' }],
  ['inconclusive', { currency: 'EUR' }],
])('a drawn body %s with %j', async (outcome, body) => {
  const contract = contractOf({ diagram: '> POST /quote {amount: 5} \n > POST /ship {amount, currency: "EUR"}' });
  const { verdicts } = await checkHar(contract, [
    ['quote', { amount: 5 }],
    ['ship', body],
  ]);
  expect(verdicts[0]?.outcome).toBe(outcome);
});

test.each([
  ['conforms', '{days: 21}', [21, 21]],
  ['conforms', '{days: 21}', [14, 21]],
  ['inconclusive', '{days: 21}', [14, 14]],
  ['inconclusive', '{days: -1.5}', [1.5]],
  ['conforms', '{"days": 21}', [14, 14]],
])('%s: a number in the drawn body %s with %j', async (outcome, body, numbers) => {
  const diagram = `> POST /quote \n loop \n > POST /loans ${body} \n end`;
  const calls: Call[] = [['quote'], ...numbers.map((days, copy): Call => ['loans', { days, copy }])];
  expect((await checkHar(contractOf({ diagram }), calls)).verdicts[0]?.outcome).toBe(outcome);
});

test.each([
  ['conforms', 'p1'],
  ['violates', 'p2'],
])('a placeholder that a reply draws as an argument %s with %s', async (outcome, id) => {
  const contract = contractOf({ diagram: '> POST /quote \n < 200 (parcelId) \n > POST /parcels/{parcelId}' });
  const { verdicts } = await checkHar(contract, [['quote', {}, { parcelId: 'p1' }], [`parcels/${id}`]]);
  expect(verdicts[0]?.outcome).toBe(outcome);
});
