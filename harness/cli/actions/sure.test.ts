import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { captureIo } from '../../testing/index.ts';
import { runProgram } from '../program.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
  writeFileSync(
    join(folder, 'shop.mmd'),
    'sequenceDiagram\nClient->>Shop: order\nShop-)Bank: charge\nShop-->>Client: 201\n',
  );
  writeFileSync(join(folder, 'shop.bindings.yaml'), 'instance: order\nparameters:\n  order: shop.order\n');
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/** Two concurrent orders, and charges that do not say which order they belong to. */
function traceOf(charges: number): string {
  const event = (from: string, to: string, more: object): object => ({ from, to, ...more });
  const orders = ['a', 'b'].map((id) =>
    event('Client', 'Shop', { kind: 'call', label: 'order', id, attributes: { 'shop.order': id } }),
  );
  const charged = Array.from({ length: charges }, () => event('Shop', 'Bank', { kind: 'async', label: 'charge' }));
  const replies = ['a', 'b'].map((replyTo) =>
    event('Shop', 'Client', { kind: 'reply', label: '201', status: 201, replyTo }),
  );
  const events = [...orders, ...charged, ...replies].map((one, index) => ({ seq: index + 1, ...one }));
  return [{ kind: 'begin' }, ...events, { kind: 'end' }].map((line) => JSON.stringify(line)).join('\n');
}

async function checked(charges: number, ...flags: readonly string[]): Promise<{ code: number; out: string }> {
  const file = join(folder, 'trace.ndjson');
  writeFileSync(file, `${traceOf(charges)}\n`);
  const io = captureIo();
  const code = await runProgram(io, ['check', join(folder, 'shop.mmd'), '--trace', file, ...flags], '0');
  return { code, out: io.printed() };
}

test('an accepted finding conforms with a note; with --sure it is inconclusive', async () => {
  expect((await checked(1)).code).toBe(3);
  appendFileSync(join(folder, 'shop.bindings.yaml'), 'accept: { shared-event: [charge] }\n');
  expect(await checked(1)).toMatchObject({
    code: 0,
    out: expect.stringContaining('a missing one would not be detected') as unknown,
  });
  expect(await checked(1, '--sure')).toMatchObject({
    code: 3,
    out: expect.stringContaining('inconclusive: something was not checked (see the note)') as unknown,
  });
});

test('--sure passes if each order has a charge of its own', async () => {
  expect((await checked(2)).code).toBe(0);
  expect((await checked(2, '--sure')).code).toBe(0);
});
