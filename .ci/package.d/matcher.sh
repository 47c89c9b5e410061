#!/usr/bin/env bash
# The library and the matcher work, with their types, under default Jest, Vitest and TypeScript with `module: commonjs`.
set -eu
echo '{"name":"tests","private":true}' >package.json
npm install --loglevel=error --prefer-offline --no-audit --no-fund vitest@5.1.2 @types/jest@30.0.1
# The package must be next to Vitest to import it. Its own dependencies stay in the folder above.
cp -r ../node_modules/asdrawn node_modules
sdk=$(cd "$root" && node -p "require.resolve('@opentelemetry/sdk-node')")
ln -s "${sdk%/sdk-node/*}" node_modules/@opentelemetry

printf 'sequenceDiagram\n  User->>Api: POST /orders\n  Api->>Postgres: INSERT orders\n  Api-->>User: 201\n' >flow.mmd
cat >order.cjs <<'END'
const { ROOT_CONTEXT, SpanKind, trace } = require('@opentelemetry/api');
const { resourceFromAttributes } = require('@opentelemetry/resources');
const { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } = require('@opentelemetry/sdk-trace');

module.exports = async (inserts) => {
  const exporter = new InMemorySpanExporter();
  const resource = resourceFromAttributes({ 'service.name': 'api' });
  const provider = new TracerProvider({ resource, spanProcessors: [new SimpleSpanProcessor({ exporter })] });
  const tracer = provider.getTracer('test');
  const http = { 'http.request.method': 'POST', 'url.path': '/orders', 'http.response.status_code': 201 };
  const sql = { 'db.system.name': 'postgresql', 'db.query.text': 'INSERT INTO orders' };
  // The SDK reads two clocks for each span. On a busy machine they can disagree, so that a child ends after its parent.
  const at = (second) => [1700000000 + second, 0];
  const server = tracer.startSpan('POST', { kind: SpanKind.SERVER, attributes: http, startTime: at(0) });
  for (let count = 0; count < inserts; count++) {
    const options = { kind: SpanKind.CLIENT, attributes: sql, startTime: at(2 * count + 1) };
    tracer.startSpan('query', options, trace.setSpan(ROOT_CONTEXT, server)).end(at(2 * count + 2));
  }
  server.end(at(2 * inserts + 1));
  await provider.forceFlush();
  return exporter.getFinishedSpans();
};
END
cat >assertions.txt <<'END'
test('the matcher passes and fails', async () => {
  expect(await order(1)).toConformTo('flow.mmd');
  const twice = await order(2);
  expect(twice).not.toConformTo('flow.mmd');
  expect(() => expect(twice).toConformTo('flow.mmd')).toThrow('flow.mmd:3');
}, 60000);

test('the library loads, including its lazy parts', async () => {
  const blocks = ['architecture-beta\nservice a(server)[A]\nservice b(server)[B]\na:R -- L:b', 'sequenceDiagram\nA->>B: x'];
  const { value } = await readDocumentWithTopology(blocks.map((text) => '```mermaid\n' + text + '\n```\n').join('\n'), 'a.md');
  expect(value[0].topology.services).toHaveLength(2);
}, 60000);

test('the fuzzer passes fast-check in, and shrinks a failure', async () => {
  const [diagram] = readDocument('sequenceDiagram\nA-)B: x\nB-)C: y', 'a.mmd').value;
  const events = [{ from: 'A', to: 'B', message: 'x' }, { from: 'B', to: 'C', message: 'y' }];
  const system = { name: 'a', scenarios: (fc) => fc.nat(100), play: (n) => events.slice(0, n > 7 ? 1 : 2) };
  const { failure } = await fuzz({ contracts: [compileContract(diagram, []).value], system });
  expect(failure.scenario).toBe(8);
}, 60000);
END
cat - assertions.txt >jest.test.js <<'END'
require('asdrawn/jest');
const { compileContract, fuzz, readDocument, readDocumentWithTopology } = require('asdrawn');
const order = require('./order.cjs');
END
cat - assertions.txt >vite.test.mjs <<'END'
import 'asdrawn/vitest';
import { compileContract, fuzz, readDocument, readDocumentWithTopology } from 'asdrawn';
import { expect, test } from 'vitest';
import order from './order.cjs';
END
node "$root/node_modules/jest/bin/jest.js" jest.test.js
node_modules/.bin/vitest run vite.test.mjs

cat >library.ts <<'END'
import { readDocument, type Diagram } from 'asdrawn';
import { toConformTo } from 'asdrawn/matchers';
const diagrams: readonly Diagram[] = readDocument('sequenceDiagram\nA->>B: x', 'a.mmd').value;
if (diagrams.length !== 1 || typeof toConformTo !== 'function') throw new Error('the library did not load');
END
usage="expect([]).toConformTo('a.md', { sure: true });
// @ts-expect-error The path must be a string.
expect([]).not.toConformTo(1);"
echo "import 'asdrawn/jest'; $usage" >globals.ts
echo "import 'asdrawn/jest'; import { expect } from 'expect'; $usage" >imported.ts
echo "import 'asdrawn/vitest'; import { expect } from 'vitest'; $usage" >vite.mts
tsc() { node "$root/node_modules/typescript/bin/tsc" --strict --skipLibCheck --target es2022 --lib es2022 "$@"; }
tsc --module commonjs --moduleResolution node10 --ignoreDeprecations 6.0 --types jest library.ts globals.ts imported.ts
node library.js
tsc --module node16 --noEmit library.ts imported.ts vite.mts
