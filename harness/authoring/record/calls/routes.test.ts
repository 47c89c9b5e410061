import { expect, test } from '@jest/globals';
import { callTreesOf } from '../../../extras/calls/checker/index.ts';
import { readCalls } from '../../../extras/calls/testing/call-shorthand.ts';
import { routesOf, withMountPath } from './routes.ts';

test('a request is labelled with its recorded route, and only the prefix of a mounted router is guessed', () => {
  const labels = {
    'GET /owners/1/pets/2 200 /owners/{ownerId}/pets/{petId}': 'GET /owners/{ownerId}/pets/{petId}',
    'GET /blog/new-post/ 200 /blog/{slug}': 'GET /blog/{slug}/',
    'GET /accounts/create/ 200 /accounts/create': 'GET /accounts/create/',
    'GET /accounts/2fa/ 200 /accounts/2fa': 'GET /accounts/2fa/',
    'GET /teams/7/users/ann 200 /*/*/users/{name}': 'GET /teams/{id}/users/{name}',
  };
  const outline = ['test all', ...Object.keys(labels)].join('\n  ');
  const { events } = readCalls(outline, { units: [], functions: [], absent: [], gaps: [] });
  const routes = routesOf(callTreesOf(events).map((node) => ({ node, code: 'one middleware' })));
  expect([...routes.values()]).toEqual(Object.values(labels));
});

test('a segment that the source lacks is test data, and so a parameter', () => {
  const { events } = readCalls('test all\n  GET /users/ann/keys 200', {
    units: [],
    functions: [],
    absent: [],
    gaps: [],
  });
  const exchanges = callTreesOf(events).map((node) => ({ node, code: 'handler' }));
  expect([...routesOf(exchanges, new Set(['users', 'keys'])).values()]).toEqual(['GET /users/{id}/keys']);
});

test.each([
  ['POST /', "app.post('/', …)", 'POST /sync'],
  ['POST /sync', "app.post('/sync', …)", 'POST /sync/sync'],
  ['GET /{name}', "app.get('/:name', …)", 'GET /sync/{name}'],
  ['POST /sync', "app.post('/', …)", 'POST /sync'],
  ['POST /sync/all', "app.post('/all', …)", 'POST /sync/all'],
])('%s, registered by %s in a router at /sync, has the title %s', (label, registration, title) => {
  const handler = { role: 'function', file: 'sync.js', registration } as const;
  expect(withMountPath(label, handler, new Map([['sync.js', '/sync']]))).toBe(title);
});
