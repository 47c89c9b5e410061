import { expect, test } from '@jest/globals';
import { lostVariables, withCarriedVariables } from './carried-variables.ts';
import { argumentsToRunOnce } from './run-once.ts';

test.each([
  ['/p/node_modules/.bin/jest', '--watch -w 2 a.test', '-w 2 a.test'],
  ['C:\\p\\node_modules\\jest\\bin\\jest.js', '--watchAll=true --ci', '--ci'],
  ['/p/node_modules/.bin/vitest', 'watch -w a', 'run a --run'],
  ['/p/node_modules/vitest/vitest.mjs', '--run a -- b', 'a --run -- b'],
  ['/p/node_modules/.bin/jest', '--watchAll false --ci false a', '--watchAll=false --ci false a'],
  ['/p/node_modules/.bin/jest', '--watchAll --watchAll=false', '--watchAll=false'],
  ['/p/node_modules/.bin/jest', '--watch true a', 'a'],
  ['/p/node_modules/.bin/vitest', '--watch false a', 'a --run'],
  ['/p/node_modules/.bin/vitest', '--run=true --watch=false false', 'false --run'],
  ['/p/node_modules/.bin/mocha', '-w false a', 'a'],
  ['/p/node_modules/.bin/tsc', '--watch', '--watch'],
])('%s %s runs as %s', (script, args, once) => {
  expect(argumentsToRunOnce(script, args.split(' ')).join(' ')).toBe(once);
});

test("a task gets our variables back, but not the user's own, nor one that a test removed", () => {
  const inherited = { DATABASE_URL: 'private', PATH: '/bin' };
  const env = withCarriedVariables({ ...inherited, PATH: '/ours:/bin', ASDRAWN_CALLS: 'plan' }, inherited);
  const task = { NODE_OPTIONS: `--no-warnings ${env['NODE_OPTIONS']} --trace-exit` };
  const lost = lostVariables(task);
  expect(lost).toEqual({ ASDRAWN_CALLS: 'plan', ASDRAWN_VARIABLES_KEPT: '1' });
  expect(lostVariables({ ...task, ...lost, ASDRAWN_CALLS: undefined })).toEqual({});
});
