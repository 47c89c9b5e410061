import { devNull } from 'node:os';
import { mock, test } from 'node:test';
import { addPhoto } from './album.mjs';

test('adds a photo', () => addPhoto({ connection: { query: mock.fn() }, mailer: { send: mock.fn() } }, devNull));
