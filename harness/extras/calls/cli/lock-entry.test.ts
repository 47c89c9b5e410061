import { describe, expect, test } from '@jest/globals';
import { checkCalls, withCheckedArrows } from '../../../checking/driver/index.ts';
import { wantedCalls } from '../checker/index.ts';
import { lockText, readLock } from '../lock-file/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { lockedCounts } from '../lock-entries/index.ts';
import type { LockEntry } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { readCalls, unitsIn } from '../testing/call-shorthand.ts';
import { lockEntryOf, withCheckedCalls } from './lock-entry.ts';

const testOf = (name: string, ...calls: string[]): string =>
  [`test ${name}`, '  Shop.buy', ...calls.map((call) => `    ${call}`)].join('\n');

/** Sets up a gate that has only a lock, and returns a function that checks other tests against it. */
function gateFor(lines: readonly string[], ...tests: string[]) {
  const text = ['sequenceDiagram', 'User->>Shop: buy()', ...lines].join('\n');
  const contract = compileContract(readDocument(text, 'd.mmd').value[0]!, []).value;
  const { units, drawn, declared } = wantedCalls([contract], unitsIn(`Mailer.send ${tests.join('\n')}`));
  const verdictOf = (entry: LockEntry | undefined, run: readonly string[]) => {
    const locked = { ...contract, lock: { entry } };
    const trace = readCalls(run.join('\n'), { units, functions: [...drawn, ...declared], absent: [], gaps: [] });
    return withCheckedArrows(checkCalls([locked], trace)![0]!, locked, false);
  };
  const written = lockText([{ file: 'd.mmd', name: 'd', ...lockEntryOf(verdictOf(undefined, tests))! }]);
  const [entry] = readLock(written, 'asdrawn.lock').value;
  return (...run: string[]) => verdictOf(entry, run);
}

describe('with only a lock, a call must stay checked', () => {
  const staysChecked = (check: ReturnType<typeof gateFor>, kept: string, removed: string, line: number) => {
    expect(check(kept, removed).outcome).toBe('conforms');
    expect(check(kept)).toMatchObject({
      outcome: 'incomplete',
      hasLostCalls: true,
      reason: expect.stringContaining(`the lock lists: line ${line} `),
    });
  };

  test('if only a run that stops early made it', () => {
    const [buys, refuses] = [
      testOf('buys', 'Stock.reserve', 'Bank.pay'),
      testOf('refuses', 'Stock.reserve', 'Log.warn'),
    ];
    const lines = ['Shop->>Stock: reserve()', 'opt sold out', 'Shop->>Log: warn()', 'end', 'Shop->>Bank: pay()'];
    staysChecked(gateFor(lines, buys, refuses), buys, refuses, 5);
  });

  test('if another branch draws the same call', () => {
    const [card, cash] = [testOf('card', 'Bank.pay', 'Log.write'), testOf('cash', 'Till.open', 'Log.write')];
    const lines = [
      ...['opt card', 'Shop->>Bank: pay()', 'Shop->>Log: write(card)', 'end'],
      ...['opt cash', 'Shop->>Till: open()', 'Shop->>Log: write(cash)', 'end'],
    ];
    const { reason } = gateFor(lines, card, cash)(card);
    expect(reason).toMatch(/line 8 .*line 9 /u);
  });

  test('but one that no test reached at the start need not be', () => {
    const buys = testOf('buys', 'Stock.reserve');
    const lines = ['Shop->>Stock: reserve()', 'opt', 'Shop->>Mailer: send()', 'end'];
    expect(gateFor(lines, buys)(buys)).toMatchObject({ outcome: 'conforms', calls: { checked: 2, drawn: 3 } });
  });
});

const entryOf = (run: 'follows' | 'stops', ...calls: string[]): LockEntry => ({
  paths: [{ run, calls, tests: ['t'] }],
  undrawn: [],
});

test('runs that stop early check nothing in a diagram that no run follows', () => {
  expect([...lockedCounts(entryOf('stops', 'a'))]).toEqual([]);
});

test('a new binding adds its checked calls to an existing entry, and keeps its paths', () => {
  const existing = entryOf('follows', 'a', 'b');
  expect(withCheckedCalls(existing, entryOf('follows', 'a'))).toBe(existing);
  expect(withCheckedCalls(existing, entryOf('follows', 'a', 'c'))).toEqual({ ...existing, checked: ['c'] });
});
