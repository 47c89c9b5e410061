/** Runs the flows that the architecture page draws. These are tests of node:test, which the gate records. */
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { runProgram } from '../../../harness/cli/index.ts';
import { loadSpecs } from '../../../harness/cli/input/specs.ts';
import { fuzz } from '../../../harness/control-plane/scenario-search/index.ts';
import { captureIo } from '../../../harness/testing/cli/capture-io.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-'));
after(() => {
  rmSync(folder, { recursive: true });
});

function write(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const diagram = write('order.mmd', 'sequenceDiagram\nShop-)Stock: reserve\nShop-)Stock: ship\n');
const eventsOf = (messages: readonly string[]): object[] =>
  messages.map((message) => ({ from: 'Shop', to: 'Stock', message }));

const trace = write('trace.json', JSON.stringify(eventsOf(['reserve', 'ship'])));

const check = (...flags: string[]): Promise<number> =>
  runProgram(captureIo(), ['check', diagram, '--no-config', '--trace', trace, ...flags], '0');

void test('check passes', async () => {
  assert.equal(await check(), 0);
});

void test('check updates the lock', async () => {
  assert.equal(await check('--update-lock'), 0);
});

/** Fuzzes a shop that ships too early if an order has more than `itemsMax` items. */
async function search(itemsMax: number): Promise<string> {
  const { specs } = await loadSpecs([diagram], { config: false });
  const { outcome } = await fuzz<number>({
    contracts: specs.map(({ contract }) => contract),
    runs: 4,
    system: {
      name: 'shop',
      scenarios: (fc) => fc.nat(9),
      play: (items) => ({ trace: eventsOf(items > itemsMax ? ['ship', 'reserve'] : ['reserve', 'ship']) }),
    },
  });
  return outcome;
}

void test('fuzz finds nothing', async () => {
  assert.equal(await search(9), 'conforms');
});

void test('fuzz shrinks a violation', async () => {
  assert.equal(await search(2), 'violates');
});
