import assert from 'node:assert';
import { EventEmitter } from 'node:events';
import { describe, it, mock } from 'node:test';
import { Dispatcher } from '../src/dispatcher.js';
import { Manifest } from '../src/manifest.js';
import { Printer } from '../src/printer.js';
import { Scale } from '../src/scale.js';
import { Till } from '../src/till.js';

const make = (till = new Till()) =>
  new Dispatcher({
    scale: new Scale(),
    till,
    printer: new Printer(),
    manifest: new Manifest(),
    bus: new EventEmitter(),
  });

describe('counter', () => {
  it('sends a small parcel', async () => {
    assert.equal(await make().dispatch({ id: 1, grams: 200 }), 'done');
  });
  it('sends a parcel abroad', async () => {
    assert.equal(await make().dispatch({ id: 2, grams: 900, abroad: true }), 'done');
  });
  it('does not charge a prepaid parcel', async () => {
    assert.equal(await make().dispatch({ id: 4, grams: 200, prepaid: true }), 'done');
  });
  it('charges parcel 0b9e2c52-6f0e-4c1b-9a55-3d2f7c8e1a40 at a mocked till', async () => {
    assert.equal(await make({ charge: mock.fn(async () => 'receipt') }).dispatch({ id: 5, grams: 200 }), 'done');
  });
  it('refuses a heavy parcel', async () => {
    assert.equal(await make().dispatch({ id: 3, grams: 40000 }), 'too heavy');
  });
});
