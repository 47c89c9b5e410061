import assert from 'node:assert';
import { test } from 'node:test';
import { Atlas } from './atlas.mjs';
import { Planner } from './planner.mjs';

test('shortens routes', () => {
  for (let stops = 3000; stops < 3020; stops++) assert(new Planner(new Atlas()).plan(stops) < 200 * stops);
});
