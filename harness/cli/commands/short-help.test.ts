import { expect, test } from '@jest/globals';
import { run } from '../../testing/cli/har.ts';

const flagsIn = async (...args: string[]): Promise<string[]> => {
  const { code, output } = await run(...args);
  expect(code).toBe(0);
  return output.match(/(?<=^ {2}(?:-u, )?)--[\w-]+/gm) ?? [];
};

test('the help of every command lists at most 17 flags, and --help-all lists the others', async () => {
  const commands = (await run('--help')).output.match(/(?<=^ {2})(?!help)\w+(?= {2})/gm) ?? [];
  expect(commands).toContain('check');
  for (const command of commands) {
    const [common, all] = [await flagsIn(command, '--help'), await flagsIn(command, '--help-all')];
    expect([command, common.length <= 17]).toEqual([command, true]);
    expect(all).toEqual(expect.arrayContaining(common));
    expect(common.includes('--help-all')).toBe(all.length > common.length);
  }
});

test('a flag that only --help-all lists is still suggested for a typo', async () => {
  expect(await flagsIn('check', '--help')).not.toContain('--max-states');
  expect(await flagsIn('check', '--help-all')).toContain('--max-states');
  expect((await run('check', '--max-statse', '5')).output).toContain('Did you mean --max-states?');
});

test('the help starts with the three uses and their commands, and their help with the most used flags', async () => {
  const { output } = await run('--help');
  expect(output).toMatch(/^Run .*\n {2}npm test\n.*\n {2}asdrawn conformance [^]*--endpoint [^]*--html [^]*^Usage/m);
  expect(output.match(/(?<=^ {2})\w+(?= {2})/gm)?.slice(0, 3)).toEqual(['conformance', 'validate', 'check']);
  expect((await flagsIn('conformance', '--help')).slice(0, 3)).toEqual(['--grid', '--target', '--endpoint']);
  expect((await flagsIn('check', '--help')).slice(0, 3)).toEqual(['--trace', '--endpoint', '--field']);
  expect((await flagsIn('review', '--help'))[0]).toBe('--answer');
});

test.each([
  ['conformance', 'check'],
  ['validate', 'conformance'],
  ['check', 'conformance'],
  ['init', 'check'],
  ['review', 'bind'],
  ['update', 'bind'],
  ['record', 'update'],
  ['bind', 'update'],
  ['explain', 'parse'],
  ['parse', 'explain'],
  ['convert', 'record'],
  ['diff', 'check'],
  ['fuzz', 'conformance --grid'],
  ['listen', 'check'],
  ['merge', 'check'],
])('the line of %s sets it apart from %s', async (command, neighbor) => {
  const lines = (await run('--help')).output.replaceAll(/\n {3,}/g, ' ');
  expect(lines).toMatch(new RegExp(`^ {2}${command} {2}.*"${neighbor}"`, 'm'));
});

test('the help of conformance has the flags that shorten a grid, and the exit codes', async () => {
  expect(await flagsIn('conformance', '--help')).toEqual(expect.arrayContaining(['--quick', '--bail']));
  const { output } = await run('conformance', '--help');
  expect(output.split('Exit codes:')[1]?.match(/(?<=^ {2})\d(?= {2})/gm)).toEqual(['0', '1', '2', '3', '4']);
});
