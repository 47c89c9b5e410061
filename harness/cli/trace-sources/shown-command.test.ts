import { expect, test } from '@jest/globals';
import { showCommand } from './shown-command.ts';

test.each([
  ['zorb package.json --workers 4 -q', 'zorb package.json --workers 4 -q'],
  ['npm run test:e2e -- --shard=vorquen', 'npm run test:e2e -- --shard=•••'],
  ['node --db-pass sunshine --holder Vorquen 41111111', 'node --db-pass ••• --holder ••• •••'],
  ['env API_TOKEN=sunshine NODE_ENV=test node', 'env API_TOKEN=••• NODE_ENV=test node'],
])('%j is shown as %j', (command, shown) => {
  expect(showCommand(command.split(' ')).join(' ')).toBe(shown);
});

test('a line for a shell is a command too', () => {
  expect(showCommand(['sh', '-c', 'zorb --secret sunshine && zorb'])).toEqual([
    'sh',
    '-c',
    'zorb --secret ••• && zorb',
  ]);
});
