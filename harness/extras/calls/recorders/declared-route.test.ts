import { expect, test } from '@jest/globals';
import { declaredRoute } from './declared-route.ts';

test.each([
  ['/rooms/:room', '/rooms/blue?day=1', '/rooms/{room}'],
  [String.raw`/:id(\d+)/keys`, '/api/rooms/7/keys', '/*/*/{id}/keys'],
  ['/<project_id>/export.<any(csv,json):format>', '/trip/export.csv', '/{project_id}/export.{format}'],
  ['blog/<slug:slug>/', '/blog/new-post/', '/blog/{slug}'],
  [String.raw`^users/(?P<pk>[^/.]+)/feed\.xml$`, '/users/ann/feed.xml', '/users/{pk}/feed.xml'],
  [String.raw`/years/{year:\d{4}}`, 'http://localhost:80/years/2020', '/years/{year}'],
  ['/café', '/caf%C3%A9', '/café'],
  ['/', '/', '/'],
])('the route %s of %s is %s', (pattern, url, route) => {
  expect(declaredRoute(pattern, url)).toBe(route);
});

test.each([
  '/*',
  '/**',
  '/<path:rest>',
  '/{rest:path}',
  '/{*rest}',
  '^(?P<rest>.*)$',
  '/:a/:b?',
  '/error',
  '/:a/:b/:c',
])('the pattern %s does not say which segments of a path are parameters', (pattern) => {
  expect(declaredRoute(pattern, '/files/a')).toBeUndefined();
});
