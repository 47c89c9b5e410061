import { describe, expect, test } from '@jest/globals';
import { wantedCalls } from '../../extras/calls/checker/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { readCalls, unitsIn } from '../../extras/calls/testing/call-shorthand.ts';
import type { PlantedFault } from './faults.ts';
import { explainSample, judge, plantFaults } from './index.ts';

const CALLS = `test pays
  Checkout.pay
    Stock.reserve
    Gateway.charge
    Ledger.book
    Ledger.audit`;

function setUp(...lines: string[]) {
  const diagram = readDocument(['sequenceDiagram', 'User->>Checkout: pay()', ...lines].join('\n'), 'd.mmd').value[0]!;
  const contractOf = (binding = '') =>
    compileContract(diagram, binding === '' ? [] : readBinding(binding, 'b.yaml').value).value;
  const { units } = wantedCalls([contractOf()], unitsIn(CALLS));
  const trace = readCalls(CALLS, {
    units,
    functions: units.flatMap(({ functions }) => functions),
    absent: [],
    gaps: [],
  });
  return { diagram, contractOf, trace };
}

const names = (faults: readonly PlantedFault[]) => faults.map(({ kind, sourced }) => `${kind} ${sourced?.event.label}`);

describe('faults planted in recorded calls', () => {
  test('are all caught by named arrows and strict rules', () => {
    const { diagram, contractOf, trace } = setUp('Checkout->>Stock: reserve()', 'Checkout->>Gateway: charge()');
    const strict = contractOf('errors: violate');
    const { caught, missed } = judge(strict, plantFaults(diagram, [strict], trace));
    expect(missed).toEqual([]);
    expect(names(caught)).toEqual([
      ...['dropped reserve', 'doubled reserve', 'swapped reserve', 'failed reserve', 'retargeted reserve'],
      ...['dropped charge', 'doubled charge', 'failed charge', 'retargeted charge'],
    ]);
  });

  test('show what a looser binding gives up', () => {
    const { diagram, contractOf, trace } = setUp('Checkout->>Stock: reserve()', 'Checkout->>Gateway: take the money');
    const [named, prose] = [contractOf('messages: { take the money: charge }'), contractOf()];
    const planting = plantFaults(diagram, [named, prose], trace);
    const { caught } = judge(prose, planting);
    expect(names(judge(named, planting).caught.filter((one) => !caught.includes(one)))).toEqual([
      'doubled charge',
      'retargeted charge',
    ]);
  });

  test('leave out what the diagram allows', () => {
    const { diagram, contractOf, trace } = setUp(
      ...['par', 'Checkout->>Stock: reserve()', 'and', 'Checkout->>Gateway: charge()', 'end'],
      ...['loop', 'Checkout->>Ledger: book()', 'end'],
    );
    const planted = names(plantFaults(diagram, [contractOf()], trace).faults);
    expect(planted).toContain('swapped charge');
    for (const allowed of ['swapped reserve', 'dropped book', 'doubled book']) expect(planted).not.toContain(allowed);
  });

  test('are not caught by a contract that does not check their run', () => {
    const { diagram, contractOf, trace } = setUp('Checkout->>Stock: reserve()', 'Checkout->>Gateway: take the money');
    const wrong = contractOf('tests: { except: [pays] }');
    expect(judge(wrong, plantFaults(diagram, [contractOf()], trace)).caught).toEqual([]);
  });
});

test('the nearest operations of an arrow are the functions of its receiver', () => {
  const { diagram, contractOf, trace } = setUp('Checkout->>Stock: reserve()', 'Checkout->>Ledger: bookPayment()');
  const { nearest } = explainSample(diagram, contractOf(), trace).arrows[2]!;
  expect(nearest[0]?.labels).toEqual(expect.arrayContaining(['book', 'Ledger.book']));
});

describe('the faults at an unchecked call', () => {
  const missesOf = (...lines: string[]) => {
    const { diagram, contractOf, trace } = setUp('Checkout->>Stock: reserve()', ...lines);
    const contract = contractOf('messages: { tell: needs review }');
    const { arrows, strength } = explainSample(diagram, { ...contract, lock: {} }, trace);
    const { index, misses } = arrows.find(({ text }) => text === 'tell')!;
    expect(strength.unprotected).toContain(index);
    expect(strength.missed.filter(({ arrow }) => arrow === index)).toHaveLength(misses.length);
    return misses.join(' ');
  };
  const [TELL, CHARGE] = ['Checkout->>Mailer: tell', 'Checkout->>Gateway: charge()'];

  test.each([
    ['before another call', [TELL, CHARGE], 'dropped doubled swapped failed retargeted'],
    ['at the end', [TELL], 'dropped doubled failed retargeted'],
    ['that is optional', ['opt', TELL, 'end'], 'doubled failed'],
    ['that is optional with the call inside it', ['opt', TELL, 'Mailer->>Queue: put()', 'end'], 'doubled failed'],
    ['that shares its branch', ['opt', CHARGE, TELL, 'end'], 'dropped doubled failed retargeted'],
    ['in one of two branches', ['alt', TELL, 'else', CHARGE, 'end'], 'dropped doubled failed retargeted'],
    ['in a loop', ['loop', TELL, 'end'], 'failed'],
    ['beside another call', ['par', TELL, 'and', CHARGE, 'end'], 'dropped doubled failed retargeted'],
  ])('%s count as missed, unless the diagram allows them', (_, lines, misses) => {
    expect(missesOf(...lines)).toBe(misses);
  });
});
