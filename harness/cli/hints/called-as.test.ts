import { expect, test } from '@jest/globals';
import { calledAs } from './called-as.ts';

test('suggested commands use the running program: the installed one, or the script of a checkout', () => {
  expect(calledAs('file:///home/me/shop/node_modules/asdrawn/dist/asdrawn.js')).toBe('npx asdrawn');
  expect(calledAs('file:///home/me/asdrawn/harness/cli/main.ts')).toBe('npm run -s asdrawn --');
});
