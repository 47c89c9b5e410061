import { execFileSync } from 'node:child_process';
import { expect, test } from '@jest/globals';
import { maskText } from '../../../../core/base/secrets/index.ts';
import { commandLineOf } from './secret-words.ts';

const URL = 'postgres://app:hunter2@localhost/shop';

test.each([
  [['--proxy', 'DB=postgres://app@localhost/shop', ''], {}, {}],
  [['--proxy', `DB=${URL}`], { DATABASE_URL: URL }, {}],
  [['--proxy', `DB=${URL}`], {}, { SECRET_1: 'app:hunter2' }],
  [['sh', '-c', `A=${URL} B=${URL} npm test`], {}, { SECRET_1: 'app:hunter2' }],
  [['env', 'PGPASSWORD=hunter2', 'node'], { PGPASSWORD: 'hunter2' }, {}],
  [['node', '--password', 'hunter2', '--token=abc123'], {}, { SECRET_1: 'hunter2', SECRET_2: 'abc123' }],
])('the printed form of %j gives the same words to a shell', (words, env, missing) => {
  const { text, unset } = commandLineOf(words, env);
  const received = execFileSync('/bin/sh', ['-c', `printf '%s\\n' ${maskText(text)}`], { env: { ...env, ...missing } });
  expect(String(received)).toBe(`${words.join('\n')}\n`);
  expect(text).not.toMatch(/hunter2|abc123/);
  expect(unset).toEqual(Object.keys(missing));
});

test('a token in place of a user name is still a secret', () => {
  expect(commandLineOf(['redis://opensesame@localhost'], {}).unset).toEqual(['SECRET_1']);
});
