import { expect, test } from '@jest/globals';
import { readTraceText } from '../index.ts';

const EVENTS = ['a', 'b', 'c'].map((message) => ({ from: 'A', to: 'B', message }));

const lossesOf = (fields: object): readonly string[] | undefined =>
  readTraceText(JSON.stringify({ events: EVENTS, ...fields }), 't').value.losses;

test.each([
  { nextAfter: 3 },
  { meta: { NEXT_START_TIME: '2026-03-14' } },
  { url_of_next_page: '/2' },
  { nextsince: 'x' },
  { next_search_after: [17, 'c'] },
  { _links: { next: { href: '/2' } } },
  { offset: 'itrA7' },
  { limit: 3 },
  { limit: '3', offset: 6 },
  { paging: { per_page: 3, page: 1 } },
  { pageSize: 3, count: 3 },
  { limit: 3, total: { durationMs: 3 } },
])('a page with %j may have a successor', (fields) => {
  expect(lossesOf(fields)).toHaveLength(1);
});

test.each([
  { nextAfter: null },
  { next_page: '' },
  { next: 'null' },
  { nextOffset: -1 },
  { next_search_after: [] },
  { _links: { next: { href: null } } },
  { nextAfter: 3, hasNext: false },
  { nextPageAvailable: false },
  { context: 'test', nextjs: '15' },
  { limit: 4, offset: 0 },
  { limit: 3, next: null },
  { limit: 3, has_more: false },
  { limit: 3, total: 3 },
  { size: 3, pageSize: 3, last: true },
  { per_page: 3, page: 1, total_pages: 1 },
  { limit: 3, events: [...EVENTS.slice(1), { kind: 'end' }] },
])('a page with %j is the last', (fields) => {
  expect(lossesOf(fields)).toBeUndefined();
});
