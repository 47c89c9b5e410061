import { expect, test } from '@jest/globals';
import { nextLinkIn } from './next-link.ts';

const PAGE = new URL('http://127.0.0.1:1/v2/events');
const linkIn = (header: string): string => String(nextLinkIn(header, PAGE, PAGE)).replace(PAGE.origin, '');

test.each([
  '<b>; rel=next',
  '<b#top>; REL="last NEXT"',
  String.raw`<a>; rel=prev; title="a \" b", <b>; title="\"<c>; rel=next"; rel="next"`,
  '<a,1>; rel="prev" , <b> ; rel = "next" ',
  '<a>; rel=preload; crossorigin, <b>; hidden; rel=next;',
  ", <a>; rel=prev;, , <b>; title*=UTF-8''100%; rel=next,",
])('the next page of %s is b', (header) => {
  expect(linkIn(header)).toBe('/v2/b');
});

test.each(['', '<next>; rel=prev', '<a>; rel=prev; title="the next; rel=next"', 'no links'])(
  '%j has no next page',
  (header) => {
    expect(linkIn(header)).toBe('undefined');
  },
);

test.each(['b; rel=next', "<b>; rel='next'", '<b; rel="next"', '<b>; title="a; rel="next"', '<http://>; rel=next'])(
  '%s is not taken for the last page',
  (header) => {
    expect(linkIn(header)).toBe('unreadable');
  },
);
