import { describe, expect, test } from '@jest/globals';
import { createFuzzProgress } from './progress.ts';

const FINDING = { kind: 'invariant', name: 'bound-once', outcome: 'violates', message: 'bound twice\nmore' } as const;

/** The output for runs of these durations, of which the first `passing` pass. */
function told(isErrorTerminal: boolean | undefined, seconds: readonly number[], passing = Infinity): readonly string[] {
  const texts: string[] = [];
  let now = 5_000;
  const err = (text: string): void => void texts.push(text);
  const io = isErrorTerminal === undefined ? { err } : { err, isErrorTerminal };
  const progress = createFuzzProgress(io, { runs: 20, shrinking: { limitMs: 15_000 } }, () => now);
  seconds.forEach((taken, index) => {
    now += taken * 1_000;
    progress.endRun(index >= passing ? FINDING : undefined);
  });
  progress.end();
  return texts;
}

describe('the progress of the fuzzer', () => {
  test('is one line on a terminal, overwritten after each run and erased at the end', () => {
    expect(told(true, [1, 2.2])).toEqual([
      '\r\u001b[Kfuzz: 0 of 20 runs, 0 s',
      '\r\u001b[Kfuzz: 1 of 20 runs, 1 s',
      '\r\u001b[Kfuzz: 2 of 20 runs, 3 s',
      '\r\u001b[K',
    ]);
  });

  test('is a line after ten seconds elsewhere, and then at growing intervals', () => {
    const lines = ['fuzz: 3 of 20 runs, 12 s\n', 'fuzz: 8 of 20 runs, 32 s\n'];
    expect(told(false, [4, 4, 4, 4, 4, 4, 4, 4, 4])).toEqual(lines);
    expect(told(undefined, [4, 4, 4, 4, 4, 4, 4, 4, 4])).toEqual(lines);
    expect(told(false, [1, 1, 1])).toEqual([]);
  });

  test('names the first failure at once, and then counts the runs of shrinking', () => {
    expect(told(false, [10, 1, 10, 10], 1)).toEqual([
      'fuzz: 1 of 20 runs, 10 s\n',
      'fuzz: run 2 failed bound-once: bound twice\n',
      'fuzz: shrinking its scenario, for at most 15 s\n',
      'fuzz: shrinking, 1 run so far, 21 s\n',
      'fuzz: shrinking, 2 runs so far, 31 s\n',
    ]);
  });
});
