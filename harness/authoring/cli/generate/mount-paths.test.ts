import { expect, test } from '@jest/globals';
import { mountPathsIn } from './mount-paths.ts';

const prefixIn = (app: string, more: Record<string, string> = {}): string | undefined =>
  mountPathsIn(new Map(Object.entries({ 'src/app.js': app, 'src/keys/index.ts': '', ...more }))).get(
    'src/keys/index.ts',
  );

test.each([
  ["import * as keys from './keys/index.js'\napp.use('/keys', keys.handlers)", '/keys'],
  ["const { router: keys } = require('./keys');\napp.use('/rooms/:room/keys/', auth, keys);", '/rooms/{room}/keys'],
  ["app.use('/keys', require('./keys'));", '/keys'],
  ["import keys from './keys'\nimport doors from './doors'\napp.use('/doors', doors)", ''],
  ["import keys from './keys';\napp.use('/v1', keys);\napp.use('/v2', keys);", ''],
])('%j mounts the router at %j', (app, prefix) => {
  expect(prefixIn(app)).toBe(prefix);
});

test('the prefixes of nested routers add up, unless they mount each other', () => {
  const api = { 'src/api.js': "router.use('/keys', require('./keys'))" };
  expect(prefixIn("app.use('/api', require('./api'))", api)).toBe('/api/keys');
  expect(prefixIn('', { ...api, 'src/keys/index.ts': "router.use('/api', require('../api'))" })).toBe('');
});
