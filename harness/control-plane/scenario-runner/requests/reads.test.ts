import { expect, test } from '@jest/globals';
import type { UserClient } from '../user-client.ts';
import { checkList } from './reads.ts';

const listOf = (names: string, token = ''): object => ({
  metadata: { resourceVersion: '7', continue: token },
  items: names.split(' ').map((name) => ({ metadata: { name, resourceVersion: '7' } })),
});

/** Lists the pods `a`, `b` and `c` with a limit of 2, on a server that answers with these pages. */
function problemWith(pages: readonly string[]): Promise<string | undefined> {
  const replies = pages.map((names, at) => listOf(names, at + 1 < pages.length ? 'more' : ''));
  const client: Pick<UserClient, 'get' | 'exchange'> = {
    get: () => Promise.resolve(listOf('a b c')),
    exchange: () => Promise.resolve({ status: 200, text: JSON.stringify(replies.shift()) }),
  };
  return checkList(client as UserClient, '/api/v1/pods', {
    do: 'request',
    verb: 'list',
    resource: 'pod',
    object: 'a',
    limit: 2,
  });
}

test.each([[['a b', 'c']], [['a', 'b', 'c']], [['a b c']]])('the pages %j are correct', async (pages) => {
  expect(await problemWith(pages)).toBeUndefined();
});

test.each([
  [['a b c', 'c'], /a page has more than 2 items/],
  [['a b'], /but should give/],
  [['a b c c'], /but should give/],
])('the pages %j are wrong', async (pages, problem) => {
  expect(await problemWith(pages)).toMatch(problem);
});
