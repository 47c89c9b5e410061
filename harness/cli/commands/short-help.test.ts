import { expect, test } from '@jest/globals';
import { run } from '../../testing/har.ts';

const flagsIn = async (...args: string[]): Promise<string[]> => {
  const { code, output } = await run(...args);
  expect(code).toBe(0);
  return output.match(/(?<=^ {2})--[\w-]+/gm) ?? [];
};

test('the help of every command lists at most 17 flags, and --help-all lists the others', async () => {
  const commands = (await run('--help')).output.match(/(?<=^ {2})\w+(?= \[options\])/gm) ?? [];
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
