import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from '@jest/globals';
import { inCopyOf, runIn } from '../../../harness/testing/cli/cases.ts';

const EXAMPLE = resolve('docs/examples/nodes');
const CONFIG = 'asdrawn.config.yaml';
const LIMIT_MS = 120_000;
const HOLD = ['--replay', 'cache=2,clients=1/hold:first@invalidate=500'];
const ONCE = ['--replay', 'cache=2,clients=1', '--quiet-period', '500ms'];
const EARLY = '"Stored(write)" was sent while "Invalidate(write)" was held for cache-1';

type Edit = readonly [file: string, from: string | RegExp, to: string];

const edit = (folder: string, [file, from, to]: Edit) => {
  writeFileSync(join(folder, file), readFileSync(join(folder, file), 'utf8').replace(from, to));
};

/** Gives a test the example without its logs, after these edits. */
const withExample = (edits: readonly Edit[], use: (run: typeof runIn, folder: string) => Promise<void>) => () =>
  inCopyOf(EXAMPLE, (folder) => {
    for (const one of edits) edit(folder, one);
    return use((cwd, args) => runIn(cwd, ['conformance', '--config', CONFIG, ...args]), folder);
  });

const result = (code: number, text: string) => ({ code, output: expect.stringContaining(text) });
const SLOW: Edit = [CONFIG, 'node store.mjs', 'BUG=slow node store.mjs'];
const SECRET: Edit = ['store.mjs', 'response.end()', `response.end('{"card":"hunter2hunter2"}')`];

test(
  'passes correct nodes without a log, and says what that rests on',
  withExample([[CONFIG, '1..5', '2']], async (run, folder) => {
    const passed = await run(folder, ['--quick', '--outage', '600ms', '--fuzz', '1', '--slow', '10ms', '--verbose']);
    expect(passed).toEqual(result(0, 'held for up to 600 ms: "Invalidate(write)", "Invalidated(write)"'));
    expect(passed.output).toContain('seen on the wire: "Put(write)"');
  }),
  LIMIT_MS,
);

test(
  'an early answer is one sentence, in the terminal, the report and a check of the kept folder, without any payload',
  withExample([SLOW, SECRET], async (run, folder) => {
    const failed = await run(folder, [
      ...HOLD,
      '--html',
      join(folder, 'report.html'),
      '--save-trace',
      join(folder, 'saved.jsonl'),
    ]);
    expect(failed).toEqual(result(1, EARLY));
    expect([failed.output, existsSync(join(folder, 'saved.jsonl'))]).toEqual([
      expect.stringContaining('was not written'),
      false,
    ]);
    const html = readFileSync(join(folder, 'report.html'), 'utf8');
    expect(html).toContain('was held for cache-1');
    const [kept = ''] = globSync('.asdrawn/grid/*', { cwd: folder }).filter((one) =>
      existsSync(join(folder, one, 'wire.json')),
    );
    expect(readFileSync(join(folder, kept, 'wire.json'), 'utf8')).toContain('hunter2');
    const checked = await runIn(folder, ['check', 'put.mmd', '--trace', join(folder, kept), '--verbose']);
    expect(checked).toEqual(result(1, EARLY));
    expect(failed.output + html + checked.output).not.toContain('hunter2');
  }),
  LIMIT_MS,
);

test.each<[string, readonly Edit[], number, string]>([
  ['a forgotten member', [['store.mjs', "BUG === 'count' ? 3 : undefined", '1']], 1, 'cache-2 never got'],
  ['a fan-out without its loop', [['put.mmd', /^ {2}(?:par.*|end)\n/gm, '']], 3, '"loop for each cache"'],
  [
    'an arrow that no proxy sees',
    [['put.mmd', '  par ', '  Store-)Audit: Note(write)\n  par ']],
    3,
    'Audit is not under "nodes"',
  ],
  [
    'an arrow inside a silent node',
    [['put.mmd', '  par ', '  Store->>Store: write journal\n  par ']],
    3,
    'it stays inside Store',
  ],
  [
    'an arrow inside a node that logs it',
    [
      ['put.mmd', '  par ', '  Store->>Store: write journal\n  par '],
      ['store.mjs', "  log('recv', 'client'", "  console.log(`write journal ${write}`);\n  log('recv', 'client'"],
    ],
    0,
    '5 of 5 arrows checked',
  ],
  [
    'a client that asks nobody',
    [[CONFIG, /client: .*/, 'client: exit 0']],
    4,
    'no proxy saw a message from Client to Store',
  ],
  ['a reply with an empty error', [['cache.mjs', 'response.end()', `response.end('{"error":""}')`]], 0, '4 of 4'],
  ['a reply with an error', [['cache.mjs', 'response.end()', `response.end('{"error":"full"}')`]], 1, 'Invalidated'],
  [
    'a client that asks twice, as after a time-out',
    [[CONFIG, /client: (.*)/, 'client: mkdir once && $1; $1']],
    3,
    '"Put(write)" was sent again',
  ],
  ['a client that always asks twice', [[CONFIG, /client: (.*)/, 'client: $1; $1']], 0, 'ran 4 times'],
  ['a setup that fails', [[CONFIG, '  client:', '  setup: exit 7\n  client:']], 2, 'setup'],
  [
    'a setup that uses the nodes',
    [[CONFIG, '  client:', '  setup: node client.mjs {Store.url} first\n  client:']],
    0,
    'ran 2 times',
  ],
])(
  '%s',
  (_, edits, code, text) =>
    withExample(edits, async (run, folder) => {
      expect(await run(folder, ONCE)).toEqual(result(code, text));
    })(),
  LIMIT_MS,
);

// The short report has no room for this note at times.
test(
  'an error that the client ignores',
  withExample([['cache.mjs', 'response.end', 'response.writeHead(503).end']], async (run, folder) => {
    expect(await run(folder, [...ONCE, '--verbose'])).toEqual(result(1, 'got an error reply (503)'));
  }),
  LIMIT_MS,
);

/** The replica connects to the primary, and confirms each write only if `ACK` is set. */
const PULLED = {
  'put.mmd':
    'sequenceDiagram\nClient->>Primary: put\nPrimary->>Replica: events\nReplica-->>Primary: ack\nPrimary-->>Client: OK',
  'replica.mjs': `import { connect } from 'node:net';
    const socket = connect(process.argv[2], '127.0.0.1').on('data', () => process.env.ACK && socket.write('ack\\n'));
    socket.once('data', () => console.log('joined'));`,
  'primary.mjs': `import { createServer } from 'node:http';
    import * as net from 'node:net';
    let replica;
    net.createServer((socket) => (replica = socket).on('error', () => {}).write('hello\\n')).listen(process.argv[3], '127.0.0.1');
    createServer((request, response) => {
      replica.write(request.url + '\\n');
      if (process.env.ACK) replica.once('data', () => response.end());
      else response.end();
    }).listen(process.argv[2], '127.0.0.1');`,
};

test.each([
  ['', 1, '"OK" was sent while "events" was held'],
  ['1', 0, '4 of 4 arrows checked'],
])(
  'a replica that has connected by itself, with ACK=%s',
  (ack, code, text) =>
    withExample([], async (run, folder) => {
      const nodes = {
        Primary: `ACK=${ack} node primary.mjs {port} {port2}`,
        Replica: { command: `ACK=${ack} node replica.mjs {Primary.port2}`, ready: 'joined' },
      };
      const conformance = { nodes, client: 'node client.mjs {Primary.url} {run}' };
      const files = { ...PULLED, [CONFIG]: JSON.stringify({ version: 1, specs: 'put.mmd', conformance }) };
      for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
      expect(await run(folder, ['--replay', 'clients=1/hold:first@events=500', '--quiet-period', '500ms'])).toEqual(
        result(code, text),
      );
    })(),
  LIMIT_MS,
);
