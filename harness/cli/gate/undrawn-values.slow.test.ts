import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { caseCount, captureIo } from '../../testing/index.ts';
import { runProgram } from '../program.ts';

const home = process.cwd();
beforeEach(() => {
  process.chdir(mkdtempSync(join(tmpdir(), 'asdrawn-test-')));
  writeFileSync('flow.mmd', DIAGRAM);
});
afterEach(() => {
  const folder = process.cwd();
  process.chdir(home);
  rmSync(folder, { recursive: true });
});

const DIAGRAM = `sequenceDiagram
  Web-)Shop: order(orderId)
  Shop-)Bank: capture(orderId, amount)
  Shop-)Depot: ship(orderId)
`;
const BINDING = `messages:
  order(orderId): { line: 'got order' }
  capture(orderId, amount): { line: 'calling capture' }
  ship(orderId): { line: 'calling ship' }
`;
const ROUTES = { order: ['Web', 'Shop'], capture: ['Shop', 'Bank'], ship: ['Shop', 'Depot'], audit: ['Shop', 'Bank'] };
const FILES = ['html', 'junit', 'sarif', 'markdown', 'svg', 'save-result'].map((name) => `--${name}=out/${name}.svg`);
/** Every undrawn value has this, and no other text does. */
const HIDDEN = /.{0,60}(?:zq|98765).{0,20}/i;

type Fields = Readonly<Record<string, unknown>>;
interface Step {
  readonly label: keyof typeof ROUTES;
  readonly seq: number;
  readonly fields: Fields;
}

const wording = ({ label }: Step): string => `${label === 'order' ? 'got' : 'calling'} ${label}`;
const stamp = ({ seq }: Step): string => new Date(1.8e12 + seq * 1000).toISOString();
const ends = ({ label }: Step) => ({ from: ROUTES[label][0], to: ROUTES[label][1] });
const pairs = ({ fields }: Step, separator: string): string[] =>
  Object.entries(fields).map(([name, value]) => name + separator + JSON.stringify(value).replace(/^"(\S*)"$/, '$1'));

const EVENTS: Readonly<Record<string, (step: Step) => string>> = {
  'plain events': (step) => JSON.stringify({ ...ends(step), type: step.label, ...step.fields }),
  'native events': (step) => {
    const { label, seq, fields } = step;
    const flat = Object.entries(fields).map(([name, one]) => [name, one instanceof Object ? JSON.stringify(one) : one]);
    const attributes = Object.fromEntries(flat) as Fields;
    return JSON.stringify({ v: 1, seq, ...ends(step), kind: 'async', label, attributes, extra: `zq${seq}` });
  },
};
const LINES: typeof EVENTS = {
  'lines with name=value': (step) => [stamp(step), 'INFO shop:', wording(step), ...pairs(step, '=')].join(' '),
  'lines with name: value': (step) => `${stamp(step)} INFO ${wording(step)} ${pairs(step, ': ').join(', ')}`,
  'lines of JSON': (step) => JSON.stringify({ time: stamp(step), level: 'info', msg: wording(step), ...step.fields }),
};

/** Each makes a value that no other field has. */
const VALUES: readonly ((count: number) => unknown)[] = [
  (count) => `zq${count}`,
  (count) => `zq${String(count).replace(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)))}`,
  (count) => 987_650_000 + count,
  (count) => `zq${count}@zq.example`,
  (count) => `zq${count} zq, zq`,
  (count) => [`zq${count}`, `zq${count}b`],
  (count) => ({ city: `zq${count}`, zip: 987_650_000 + count }),
];
const STORIES: readonly (readonly Step['label'][])[] = [
  ['order', 'capture', 'ship'],
  ['order', 'ship', 'capture'],
  ['order', 'audit', 'ship'],
  ['order', 'capture'],
];
const undrawnFields = fc.dictionary(
  fc.constantFrom('card', 'masterKey', 'email', 'customer_ref', 'iban', 'note', 'patientId'),
  fc.constantFrom(...VALUES),
  { minKeys: 1 },
);
const stories = fc.array(fc.constantFrom(...STORIES), { minLength: 1, maxLength: 3 });

function stepsOf(runs: typeof STORIES, undrawn: Readonly<Record<string, (typeof VALUES)[number]>>): Step[] {
  let count = 0;
  return runs
    .flatMap((labels, run) => labels.map((label) => ({ label, orderId: `A${run + 700}` })))
    .map(({ label, orderId }, at) => ({
      label,
      seq: at + 1,
      fields: {
        orderId,
        ...Object.fromEntries(Object.entries(undrawn).map(([name, valueOf]) => [name, valueOf(++count)])),
        ...(label === 'capture' && { amount: 4321 }),
      },
    }));
}

/** The exit code, and what was printed and written. */
async function run(...args: string[]) {
  const io = captureIo();
  mkdirSync('out', { recursive: true });
  const code = await runProgram(io, args, '0');
  const read = (name: string): string => readFileSync(join('out', name), 'utf8');
  // The page's script and the checksums are not made of the trace.
  const files = readdirSync('out').map((name) => read(name).replace(/<script>[^]*|sha256-[^']+|[\da-f-]{36,}/g, ''));
  // Nor is the random name of the folder.
  const all = [io.printed(), io.complained(), ...files].join('\n').replaceAll(basename(process.cwd()), '');
  return { code, printed: io.printed(), all };
}
const check = (...flags: string[]) => run('check', 'flow.mmd', '--trace', 'trace.log', ...flags);

describe.each([
  ...Object.entries(EVENTS).map(([name, write]) => [name, write, ''] as const),
  ...Object.entries(LINES).map(([name, write]) => [name, write, BINDING] as const),
  ...Object.entries(LINES).map(([name, write]) => [`${name}, unbound`, write, ''] as const),
])('%s', (name, write, binding) => {
  test('no output has the value of an undrawn field, and a result merges to the same verdict', async () => {
    if (binding !== '') writeFileSync('flow.bindings.yaml', binding);
    const property = fc.property(stories, undrawnFields, async (runs, undrawn) => {
      writeFileSync(
        'trace.log',
        `${stepsOf([STORIES[0]!, ...runs], undrawn)
          .map(write)
          .join('\n')}\n`,
      );
      const checked = await check(...FILES, '--github');
      const merged = await run('merge', 'out/save-result.svg', '--json');
      const verbose = name in EVENTS ? [await check('--verbose')] : [];
      const bound = await run('bind', 'flow.mmd', '--trace', 'trace.log', '--out', '-');
      for (const { all } of [checked, merged, await check('--json'), ...verbose, bound])
        expect(HIDDEN.exec(all)?.[0]).toBeUndefined();
      expect([checked.code === 2, merged.code]).toEqual([false, checked.code]);
      const page = readFileSync('out/html.svg', 'utf8');
      // A log whose lines are in doubt has no runs to show.
      if (!page.includes('No instance of'))
        for (const text of ['A700', '4321', Object.keys(undrawn)[0]!]) expect(page).toContain(text);
    });
    await fc.assert(property, { seed: 151, numRuns: caseCount(8, 100) });
  });
});

describe('a failing line', () => {
  const writeLog = (rest: string): void => {
    const lines = ['got order orderId=1', `calling ship orderId=1 ${rest}`, 'calling capture orderId=1 amount=5'];
    writeFileSync('trace.log', lines.map((line, at) => `2027-01-04 10:00:1${at} INFO ${line}\n`).join(''));
    writeFileSync('flow.bindings.yaml', BINDING);
  };

  test('has the names of its other fields, and is whole and masked only on the terminal with --verbose', async () => {
    writeLog('card=4111 password: sunshine');
    expect((await check()).printed).toContain('calling ship orderId=1 card=••• password: •••');
    const { printed, all } = await check('--verbose', ...FILES);
    expect(printed).toContain('calling ship orderId=1 card=4111 password: •••');
    expect(all.slice(printed.length)).not.toContain('card=4111');
  });

  test('is whole on an interactive terminal, and in every report for test data', async () => {
    writeLog('for Ann card=4111');
    expect((await check()).printed).toMatch(/for ••• card=•••[^]*mask: \{ show: all \}/);
    const io = captureIo();
    await runProgram({ ...io, ask: () => Promise.resolve('') }, ['check', 'flow.mmd', '--trace=trace.log'], '0');
    expect(io.printed()).toContain('for Ann card=4111');
    writeFileSync('asdrawn.config.yaml', 'version: 1\nmask: { show: all }\n');
    expect((await check('--json')).printed).toContain('for Ann card=4111');
  });

  test('has the fields that the config shows, unless they are secrets', async () => {
    writeLog('card=4111 user.city=Oslo user.token=abc iban=DE89');
    writeFileSync('asdrawn.config.yaml', "version: 1\nmask: { show: [card, 'user.*'] }\n");
    expect((await check()).printed).toContain('card=4111 user.city=Oslo user.token=••• iban=•••');
  });
});

test('the code frame of an error in a trace has its undrawn values only with --verbose, and never a secret', async () => {
  const line = String.raw`{"from":"Web","to":"Shop","label":"order","card":"4111","log":"\u001b[36mpassword\u001b[0m=zq1"`;
  writeFileSync('trace.jsonl', `{"from":"Web","to":"Shop","label":"order"}\n${line}`);
  const args = ['check', 'flow.mmd', '--trace=trace.jsonl'];
  const [plain, verbose] = [await run(...args), await run(...args, '--verbose')];
  expect([plain.code, HIDDEN.exec(plain.all + verbose.all)]).toEqual([2, null]);
  expect(plain.all).toContain('"label":"order","card":"••••"');
  expect(verbose.all).toContain('"label":"order","card":"4111"');
});

test('a line is masked before it is cut', async () => {
  const line = `ship ${'x '.repeat(185)}https://app:zq8Zr4kTw9xLm2Vb7q8Zr4kTw9xLm2Vb7@db/x`;
  const event = {
    v: 1,
    seq: 1,
    from: 'Shop',
    to: 'Depot',
    kind: 'async',
    label: 'ship',
    attributes: { log_line: line },
  };
  writeFileSync('trace.log', `{"kind":"begin"}\n${JSON.stringify(event)}\n`);
  const { all } = await check('--verbose', ...FILES);
  expect([HIDDEN.exec(all), all.includes('https://•••@db/x')]).toEqual([null, true]);
});

test('masking changes neither a name in the diagram nor the lines to paste', async () => {
  writeFileSync('flow.mmd', 'sequenceDiagram\n  Client->>Auth: login\n  Auth->>TokenStore: put(token=fresh)\n');
  const events = [
    { from: 'client', to: 'idp-svc2', type: 'login' },
    { from: 'idp-svc2', to: 'redis01', type: 'put' },
  ];
  writeFileSync('trace.log', events.map((event) => `${JSON.stringify(event)}\n`).join(''));
  const { printed, all } = await check(...FILES);
  expect(readFileSync('out/html.svg', 'utf8')).toMatch(/<code>[^<]*participants:\n {2}Auth: idp-svc2/);
  expect(printed).toMatch(/Auth: idp-svc2 .*\n +TokenStore: redis01/);
  expect(all).toContain('put(token=fresh)');
  expect(all).not.toContain('•');
});

test('a suggestion has no secret of the command line or of a label', async () => {
  writeFileSync('flow.mmd', 'sequenceDiagram\n  Client->>Shop: GET /orders?api_key=zq1a2b3c4d\n');
  writeFileSync('token=zq8Zr4kT.jsonl', `${JSON.stringify({ from: 'Client', to: 'Shop', type: 'GET /order' })}\n`);
  const { printed, all } = await run('check', 'flow.mmd', '--trace', 'token=zq8Zr4kT.jsonl', ...FILES.slice(0, -1));
  expect([printed.includes('asdrawn bind'), HIDDEN.exec(all)?.[0]]).toEqual([true, undefined]);
});
