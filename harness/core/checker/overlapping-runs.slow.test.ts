import { describe, expect, test } from '@jest/globals';
import { check } from '../../checking/driver/index.ts';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readShorthand } from '../../testing/index.ts';

const EVENTS = { a: 'W -> S add', o: 'W -> S order', c: 'S -> B charge', m: 'S -> M mail', d: 'S -> W done' };
const [ADD, ORDER, CHARGE, MAIL, DONE] = ['W-)S: add', 'W-)S: order', 'S-)B: charge', 'S-)M: mail', 'S-)W: done'];

/** Each run that a diagram allows is a word, with a letter of `EVENTS` for each event. */
const CASES = [
  { lines: [ORDER, 'opt paid', CHARGE, MAIL, 'end'], runs: ['o', 'ocm'] },
  { lines: [ORDER, 'opt paid', CHARGE, 'end', 'opt known', MAIL, 'end'], runs: ['o', 'oc', 'om', 'ocm'] },
  { lines: [ORDER, 'opt paid', CHARGE, 'opt known', MAIL, 'end', 'end'], runs: ['o', 'oc', 'ocm'] },
  { lines: [ORDER, 'alt paid', CHARGE, MAIL, 'else refused', DONE, 'end'], runs: ['ocm', 'od'] },
  { lines: [ORDER, 'par', CHARGE, 'and', MAIL, 'end'], runs: ['ocm', 'omc'] },
  { lines: ['opt new', ADD, 'end', ORDER, 'opt paid', CHARGE, MAIL, 'end'], runs: ['o', 'ao', 'ocm', 'aocm'] },
];

function mergesOf(one: string, other: string): string[] {
  if (one === '' || other === '') return [one + other];
  return [
    ...mergesOf(one.slice(1), other).map((rest) => one.charAt(0) + rest),
    ...mergesOf(one, other.slice(1)).map((rest) => other.charAt(0) + rest),
  ];
}

describe.each(CASES)('two runs without IDs, of $runs', ({ lines, runs }) => {
  const [diagram] = readDocument(['sequenceDiagram', ...lines].join('\n'), 'order.mmd').value;
  const contract = compileContract(diagram!, []).value;
  const correct = new Set(runs.flatMap((one) => runs.flatMap((other) => mergesOf(one, other))));

  function violates(word: string): boolean {
    const events = word.split('').map((letter) => EVENTS[letter as keyof typeof EVENTS]);
    return check(contract, readShorthand(['begin', ...events, 'end'].join('\n'))).outcome === 'violates';
  }

  test('violate in no interleaving', () => {
    expect([...correct].filter(violates)).toEqual([]);
  });

  test('violate with a second mail that neither run can have sent', () => {
    const faulty = [...correct].map((word) => word.replace('m', 'mm')).filter((word) => !correct.has(word));
    expect(faulty).not.toEqual([]);
    expect(faulty.filter((word) => !violates(word))).toEqual([]);
  });
});
