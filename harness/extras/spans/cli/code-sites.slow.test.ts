import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { captureIo } from '../../../testing/cli/capture-io.ts';
import { runProgram } from '../../../cli/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-code-sites-'));
const path = (name: string): string => join(folder, name);
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const attributes = (values: Record<string, string>): object[] =>
  Object.entries(values).map(([key, stringValue]) => ({ key, value: { stringValue } }));
const span = (id: number, name: string, fields: object): object => ({
  traceId: 'ab'.repeat(16),
  spanId: String(id).repeat(16),
  name,
  startTimeUnixNano: `${1_700_000_000 + id}000000000`,
  endTimeUnixNano: `${1_700_000_010 - id}000000000`,
  ...fields,
});
const exception = {
  'exception.type': 'OSError',
  'exception.message': 'cannot reach postgres://app:hunter2secret@db',
  'exception.stacktrace': 'Traceback (most recent call last):\n  File "pool.py", line 12, in borrow\n',
};
const request = { 'http.request.method': 'POST', 'url.path': '/orders', 'http.response.status_code': '201' };
const spansWith = (code: Record<string, string>): string =>
  JSON.stringify({
    resourceSpans: [
      {
        resource: { attributes: attributes({ 'service.name': 'shop' }) },
        scopeSpans: [
          {
            spans: [
              span(1, 'POST /orders', { kind: 2, attributes: attributes({ ...request, ...code }) }),
              // No arrow stands for this span.
              span(2, 'save', {
                parentSpanId: '1'.repeat(16),
                status: { code: 2 },
                events: [{ name: 'exception', attributes: attributes(exception) }],
              }),
            ],
          },
        ],
      },
    ],
  });

async function report(trace: string, ...args: string[]): Promise<string> {
  const io = captureIo();
  expect(await runProgram(io, ['check', path('order.mmd'), '--trace', path(trace), ...args], '0.0.0')).toBe(1);
  return io.printed();
}

beforeAll(() => {
  writeFileSync(path('order.mmd'), 'sequenceDiagram\nUser->>Shop: POST /orders\nShop->>DB: INSERT orders\n');
  const current = { 'code.function.name': 'views.create', 'code.file.path': 'views.py', 'code.line.number': '7' };
  const older = {
    'code.namespace': 'views',
    'code.function': 'create',
    'code.filepath': 'views.py',
    'code.lineno': '7',
  };
  writeFileSync(path('current.json'), spansWith(current));
  writeFileSync(path('older.json'), spansWith(older));
});

test.each(['text', 'json', 'html', 'markdown', 'junit', 'github', 'sarif'])(
  'the %s report leads from a missing message to the code, without the password',
  async (name) => {
    const isFile = !['text', 'json', 'github'].includes(name);
    const printed = await report(
      'current.json',
      ...(name === 'text' ? [] : [`--${name}`]),
      ...(isFile ? [path(name)] : []),
    );
    const text = isFile ? readFileSync(path(name), 'utf8') : printed;
    if (name === 'github') expect(text).toMatch(/^::error .*OSError/mu);
    for (const part of ['OSError', 'cannot reach', 'borrow (pool.py:12)', 'views.create (views.py:7)'])
      expect(text).toContain(part);
    expect(text).not.toContain('hunter2');
  },
);

test('the older names of the code attributes give the same location', async () => {
  expect(await report('older.json')).toContain(
    'code      at views.create (views.py:7), in span "POST /orders" of shop',
  );
});

test('the HTML report shows the lines that the code attributes and the exception name', async () => {
  const lines = (call: string): string => Array.from({ length: 20 }, (_, at) => `${call}(${at + 1})`).join('\n');
  writeFileSync(path('views.py'), lines('view'));
  writeFileSync(path('pool.py'), lines('pool'));
  const home = process.cwd();
  process.chdir(folder);
  await report('current.json', '--html', path('lines.html')).finally(() => {
    process.chdir(home);
  });
  const marked = readFileSync(path('lines.html'), 'utf8').match(/(?<=<span class="marked"><i>\d+<\/i>)[^<]*/g);
  expect(marked).toEqual(['Shop-&gt;&gt;DB: INSERT orders', 'view(7)', 'pool(12)']);
});
