import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { captureIo } from '../../testing/cli/capture-io.ts';
import { runProgram } from '../program.ts';

type Files = Readonly<Record<string, string | Buffer>>;

const root = mkdtempSync(join(tmpdir(), 'encodings-'));
afterAll(() => {
  rmSync(root, { recursive: true });
});

const latin1 = (text: string): Buffer => Buffer.from(text, 'latin1');
const FLOW = 'sequenceDiagram\n  A-)B: order (name)\n  B-)C: capture (name)\n';
const event = (from: string, to: string, label: string, name: string): string =>
  `${JSON.stringify({ from, to, kind: 'async', label, attributes: { name } })}\n`;
const events = (one: string, other = one): string => event('A', 'B', 'order', one) + event('B', 'C', 'capture', other);
const log = (one: string, other = one): string =>
  `10:01:02.117 INFO order name=${one}\n10:01:02.217 INFO capture name=${other}\n`;
const BINDING = 'messages:\n  order (name): { line: order }\n  capture (name): { line: capture }\n';

/** Runs a command in which `@` stands for a new folder, and checks that none of its files changes. */
async function run(command: string, own: Files): Promise<string> {
  const folder = mkdtempSync(join(root, 'case-'));
  const files = Object.entries<string | Buffer>({ 'docs/flow.mmd': FLOW, trace: events('Ann'), ...own });
  for (const [name, content] of files) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  const io = captureIo();
  const args = command.split(' ').map((word) => word.replace('@', folder));
  const code = await runProgram(io, args, '0');
  for (const [name, content] of files) expect(readFileSync(join(folder, name))).toEqual(Buffer.from(content));
  return `exit ${code}\n${io.complained()}${io.printed()}`;
}

const CHECK = 'check @/docs --trace @/trace';

describe('a file that people write is refused, and left as it is, unless it is valid text', () => {
  const diagram = { 'docs/flow.mmd': latin1(`${FLOW}  C-)D: café\n`) };
  const binding = { 'docs/flow.bindings.yaml': latin1('\n\n\n# café\n') };

  test.each<[string, string, Files]>([
    ['a diagram in a folder', CHECK, diagram],
    ['a page with a diagram', CHECK, { 'docs/page.md': latin1(`\n\n\ncafé\n\n~~~mermaid\n${FLOW}~~~\n`) }],
    ['a diagram', 'update @/docs/flow.mmd --trace @/trace', diagram],
    ['a binding', CHECK, binding],
    ['a binding for update', 'update @/docs/flow.mmd --trace @/trace', binding],
    ['a binding for bind', 'bind @/docs/flow.mmd --trace @/trace', { ...binding, trace: log('Ann') }],
    ['a binding for review', 'review @/docs/flow.mmd --trace @/trace', binding],
    ['a config', `${CHECK} --config @/c.yaml`, { 'c.yaml': latin1('\n\n\n# café\n') }],
  ])('%s', async (_, command, files) => {
    expect(await run(command, files)).toMatch(/^exit 2.*:4:\d.*CLI112.*not valid UTF-8.*save/s);
  });

  test('an included file', async () => {
    const files = { 'docs/p.puml': '@startuml\n!include part.inc\n@enduml\n', 'docs/part.inc': latin1('A -> B: café') };
    expect(await run(CHECK, files)).toMatch(/^exit 3.*line 1 is not valid UTF-8/s);
    expect(await run('check @/docs/p.puml --trace @/trace', files)).toMatch(
      /^exit 2.*part\.inc.*line 1 is not valid UTF-8/s,
    );
  });

  test('half a character in UTF-16', async () => {
    const files = { 'docs/flow.mmd': Buffer.from(`\ufeff${FLOW}%% \ud800\n`, 'utf16le') };
    expect(await run(CHECK, files)).toMatch(/^exit 2.*CLI112.*not valid UTF-16LE/s);
  });

  test.each(['notes.txt', 'notes.md'])('but %s without a diagram is no obstacle', async (name) => {
    const text = await run(CHECK, { [`docs/${name}`]: latin1('Café\n\n1. Grind it\n2. Brew it\n3. Drink it\n') });
    expect(text).toMatch(/^exit 0(?!.*CLI112)/s);
  });
});

describe('a trace that is not UTF-8', () => {
  const attributes = [{ key: 'service.name', value: { stringValue: 'Müller' } }];
  const span = { traceId: '1'.repeat(32), spanId: '1'.repeat(16), startTimeUnixNano: '1', endTimeUnixNano: '2' };
  const spans = { resourceSpans: [{ resource: { attributes }, scopeSpans: [{ spans: [{ ...span, name: 'x' }] }] }] };

  test.each([
    ['a log', log('Müller', 'Möller'), { 'docs/flow.bindings.yaml': BINDING }],
    ['events', events('Müller', 'Möller'), {}],
    ['a table', 'from,to,message,name\nA,B,order,Müller\nB,C,capture,Möller\n', {}],
  ])('does not pass with two IDs that lost their difference, in %s', async (_, text, files) => {
    expect(await run(CHECK, { ...files, trace: latin1(text) })).toMatch(/^exit 3.*TRC127.*UTF-8/s);
  });

  test('does not miss an arrow because its label lost an accent', async () => {
    const files = {
      'docs/flow.mmd': 'sequenceDiagram\n  A-)B: order\n  B-)C: réserver\n  B-)C: capture\n',
      trace: latin1(log('Ann').replace('\n', '\n10:01:02.200 INFO réserver\n')),
    };
    expect(await run(CHECK, files)).toMatch(/^exit 3.*trace:2.*TRC127/s);
  });

  test('passes with a warning if the line cannot be an arrow', async () => {
    const files = { 'docs/flow.bindings.yaml': BINDING, trace: latin1(`${log('Ann')}10:01:03.000 INFO café\n`) };
    expect(await run(CHECK, files)).toMatch(/^exit 0.*trace:3.*TRC127/s);
  });

  test('is named in a span file', async () => {
    expect(await run(CHECK, { trace: latin1(JSON.stringify(spans)) })).toMatch(/^exit 4.*SPN405.*not valid UTF-8/s);
  });
});
