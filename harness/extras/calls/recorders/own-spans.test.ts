import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { createResource, type Span, type SpanAttributes } from '../../../sources/span-files/span.ts';
import { callTrees } from './testing/call-trees.ts';
import { createSpanCopier } from './own-spans.ts';

/** A span's ID is its path in the tree, such as `12` for the second child of `1`. */
const span = (id: string, attributes: SpanAttributes, rest: Partial<Span> = {}): Span => ({
  ...{ traceId: id[0]!, spanId: id, parentSpanId: id.slice(0, -1) || undefined, name: '', kind: 'internal' },
  ...{ startMs: Number(id.padEnd(4, '0')), endMs: 9999, status: 'unset', attributes, links: [] },
  ...{ resource: createResource({ 'process.pid': 7 }), scope: '', source: '', line: 1, ...rest },
});

async function copy(spans: readonly Span[], recorded?: string): Promise<string[]> {
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-own-spans-'));
  try {
    if (recorded !== undefined) writeFileSync(join(folder, 'node.ndjson'), recorded);
    const copier = createSpanCopier(
      {
        root: '/shop',
        folder,
        files: [],
        functions: [],
        objects: [],
        testPattern: '',
        repeatsMax: 20,
        callsMax: 9,
      },
      [{ file: 'store/stock.go', owners: ['Stock'], functions: ['Reserve', 'Open'] }],
    );
    copier.add(spans);
    await copier.finish();
    rmSync(join(folder, 'node.ndjson'), { force: true });
    return callTrees(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test.each([
  [{ 'code.namespace': 'Shop.Orders', 'code.function': 'Place' }, 'Orders.Place'],
  [{ 'code.function.name': 'Shop.Orders.Place' }, 'Orders.Place'],
  [{ 'code.function.name': 'example.com/shop.(*Orders).Place' }, 'Orders.Place'],
  [{ 'code.function.name': 'example.com/orders.Place' }, 'orders.Place'],
  [{ 'code.function.name': 'Shop\\Orders::place' }, 'Orders.place'],
  [
    { 'code.function.name': 'place', 'code.file.path': '/shop/orders.rb', 'code.line.number': 4 },
    'place at orders.rb:4',
  ],
  [{ 'code.function': 'place', 'code.filepath': '/gems/orders.rb', 'code.lineno': 4 }, 'place'],
  [{ 'code.function.name': 'store.(*Stock).Reserve' }, 'Stock.Reserve at stock.go:?'],
  [
    { 'code.function.name': 'example.com/store.Open', 'code.file.path': '/ci/stock.go', 'code.line.number': 4 },
    'store.Open at stock.go:4',
  ],
  [{ 'code.function.name': 'database/sql.Open' }, 'sql.Open'],
])('the span %j is the call %s', async (attributes, call) => {
  expect(await copy([span('1', attributes)])).toEqual([call]);
});

test('a trace is copied with its requests and statements, but only if it names a function', async () => {
  const request = { 'http.method': 'GET', 'http.target': '/a', 'http.status_code': 200, 'code.function': 'serve' };
  const spans = [
    span('1', request, { kind: 'server' }),
    span('11', {}),
    span('111', { 'code.function': 'load', 'error.type': 'System.TimeoutException' }, { status: 'error' }),
    span('1111', { 'db.system.name': 'postgresql', 'db.query.text': 'SELECT 1' }, { kind: 'client' }),
    span('2', request, { kind: 'server' }),
  ];
  expect(await copy(spans)).toEqual([
    'server GET /a 200',
    '  load throws TimeoutException',
    '    execute in postgresql SELECT 1',
  ]);
});

test('a process is not copied if a recorder saw calls in it', async () => {
  const spans = [span('1', { 'code.function': 'load' })];
  const code = '{"kind":"code","id":1,"name":"load"}\n';
  expect(await copy(spans, `{"kind":"process","pid":7}\n${code}`)).toEqual([]);
  expect(await copy(spans, `{"kind":"process","pid":8}\n${code}`)).toEqual(['load']);
  expect(await copy(spans, '{"kind":"process","pid":7}\n{"kind":"co')).toEqual(['load']);
});
