import { expect, test } from '@jest/globals';
import { readLoopLabel } from './loop-label.ts';

function read(label: string): string {
  const { min, max, isParallel } = readLoopLabel(label);
  return `${min}..${max ?? ''}${isParallel ? ' parallel' : ''}`;
}

test.each(
  Object.entries({
    '0..3': ['up to 3 attempts', 'At most three times', 'max 3 tries', '3 attempts', '3 attempts max', 'try 3 times'],
    '0..4': ['up to 3 retries', 'retry up to 3 times with backoff', 'Retry (max 3)', 'retry 3x', 'retry, 4 attempts'],
    '0..10': ['every 5 seconds, up to 10 times', 'poll until ready (max. 10 attempts)', '10 times or until done'],
    '1..': ['1 or more times', 'at least once', '1+ times', '[1..*]', 'for each item, one or more times'],
    '2..2': ['2 times', 'twice', 'repeat exactly 2 times', '**2 iterations**'],
    '1..3': ['1 to 3 times', '1-3 attempts', '1..3', 'at least once, at most 3 times'],
    '0.. parallel': ['in parallel', 'for each item (concurrently)', 'each driver, three at a time', 'items [parallel]'],
    '1.. parallel': ['1 or more times, in parallel'],
    '3..3 parallel': ['3 times in parallel'],
  }),
)('these labels mean %s', (reading, labels) => {
  expect(labels.map((label) => `${label}: ${read(label)}`)).toEqual(labels.map((label) => `${label}: ${reading}`));
});

test('other numbers and words are not read', () => {
  const labels = [
    '',
    '3',
    'every 5 seconds',
    "for each of up to 3 pages' items",
    'fetch up to 3 pages',
    'up to 500 ms',
    'up to 5 MBs',
    'up to 30 seconds',
    '3 times a day',
    'twice daily',
    'up to 3 attempts per host',
    'for each host, up to 3 attempts',
    'for each host, 3 times',
    'batch (max 100)',
    'first 3 attempts',
    'after 3 attempts',
    'more than 3 times',
    'about 3 times',
    '1.5 times',
    'once ready',
    '5 to 2 times',
    '1,000,000 times',
    'one at a time',
    'not in parallel',
    'in parallel with the upload',
    'for each parallel branch',
    'while (x < 10 && y > 3)',
  ];
  expect(labels.filter((label) => read(label) !== '0..')).toEqual([]);
});
