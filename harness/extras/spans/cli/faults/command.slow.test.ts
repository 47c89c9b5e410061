import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { XMLParser } from 'fast-xml-parser';
import type { FaultReport } from '../../faults/index.ts';
import { BUILT_CLI } from '../../../../testing/cli/built-cli.ts';
import { captureIo } from '../../../../testing/index.ts';
import { runProgram } from '../../../../cli/program.ts';
import type { FaultOptions } from './options.ts';
import { play } from './play.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-faults-test-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

// The services have no instrumentation, which keeps a run short.
const service = (handler: string): string => `import { createServer } from 'node:http';
  const charge = () => fetch(process.argv[2] + '/charges', { method: 'POST' }).then(({ ok }) => ok, () => false);
  const server = createServer(async (request, response) => response.writeHead(${handler}).end());
  server.listen(0, '127.0.0.1', () => process.send('http://127.0.0.1:' + server.address().port));
  process.on('disconnect', () => setTimeout(process.exit, 20));`;
const FILES = {
  'bank.mjs': service('201'),
  'shop.mjs': service('(await charge()) || (process.env.BUG && (await charge())) ? 201 : 502'),
  'test.mjs': `import { fork } from 'node:child_process';
    import { once } from 'node:events';
    const [bank] = await once(fork('bank.mjs'), 'message');
    const [shop] = await once(fork('shop.mjs', [bank]), 'message');
    for (let count = 0; count < 4; count++) await fetch(shop + '/buy', { method: 'POST' });
    setTimeout(process.exit, 20);`,
};
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);
const SPEC = join(folder, 'buy.mmd');
writeFileSync(
  SPEC,
  `sequenceDiagram
  actor User
  User->>Shop: POST /buy
  Shop->>Bank: POST /charges
  Bank-->>Shop: 201
  Shop-->>User: 201`,
);

const fuzz = (line: string, BUG = '') =>
  spawnSync('sh', ['-c', line.replace(/^.*?fuzz/, `"${process.execPath}" "${BUILT_CLI}" fuzz`)], {
    cwd: folder,
    env: { ...process.env, BUG },
    encoding: 'utf8',
  });

test('a retry that charges twice is found, reported and saved, and its replay passes once it is fixed', () => {
  const flags =
    '--capture --proxy DATABASE_URL=postgres://app@127.0.0.1:1/unused --quiet-period 0 --json --html r.html --junit r.xml';
  const { status, stdout, stderr } = fuzz(`fuzz buy.mmd ${flags} -- node test.mjs`, 'retry');
  expect([status, stderr]).toEqual([1, expect.stringContaining('run 2, single faults (0 of 4 done)')]);
  const { findings, tables, warnings } = JSON.parse(stdout) as FaultReport;
  expect(stderr).toMatch(/failed .*\nfuzz: saved as \S+\.json\n[^]*confirming a finding/);
  expect(readdirSync(join(folder, 'reports/fuzz/faults'))).toHaveLength(1);
  expect(warnings).toEqual([expect.stringMatching(/proxy for DATABASE_URL .* fixture/)]);
  expect(tables[0]?.rows[0]?.cells.map((cell) => cell.status)).toEqual(['held', 'held', 'held', 'violated']);
  expect(findings).toMatchObject([{ kind: 'repeated-write', isConfirmed: true, faults: [{ arrow: { line: 4 } }] }]);
  expect(readFileSync(join(folder, 'r.html'), 'utf8')).toMatch(/<svg.*reply lost.*second write/s);
  const junit = readFileSync(join(folder, 'r.xml'), 'utf8');
  expect(new XMLParser({ ignoreAttributes: false }).parse(junit)).toMatchObject({
    testsuites: { testsuite: { '@_tests': '5', '@_failures': '2' } },
  });
  const fixed = fuzz(findings[0]!.replay);
  expect([fixed.status, fixed.stdout]).toEqual([0, expect.stringContaining('no call undid "POST /charges"')]);
}, 120_000);

test.each([
  ['', 0, '◐ conforms in part'],
  ['--sure', 3, '? inconclusive'],
])(
  'with "%s", a search that left faults untried exits with %i and says "%s"',
  (flag, exitCode, head) => {
    const spec = readFileSync(SPEC, 'utf8').replace('Shop->>Bank', 'opt gift\nShop->>Bank: POST /gifts\nend\n$&');
    writeFileSync(join(folder, 'gift.mmd'), spec);
    const { status, stdout } = fuzz(
      `fuzz gift.mmd --capture --no-saved --runs 1 --quiet-period 0 ${flag} -- node test.mjs`,
    );
    expect([status, stdout]).toEqual([exitCode, expect.stringContaining(`${head}: 0 findings · 4 of 8 faults tried`)]);
  },
  60_000,
);

test.each([
  [
    [SPEC, '--', 'sh', '-c', 'echo broken; exit 3'],
    /broken\n.*without any fault, the command failed with exit code 3/s,
  ],
  [[SPEC, '--', 'true'], /no spans were received/],
  [['--', 'true'], /no diagram was given/],
  [[SPEC, '--'], /no command follows --/],
  [[SPEC, '--jobs', '2', '--', 'true'], /--jobs cannot be used with -- COMMAND/],
  [[SPEC, '--capture'], /--capture needs -- COMMAND/],
  [[SPEC, '--replay', SPEC, '--', 'true'], /buy.mmd: .*JSON.*\nhint: correct this file/s],
])('fuzz %j is an error', async (args, message) => {
  const io = captureIo();
  expect(await runProgram(io, ['fuzz', '--out', folder, '--quiet-period', '0', ...args], '0')).toBe(2);
  expect(io.complained()).toMatch(message);
});

test.each([
  ['true', true],
  ['sleep 60 &', false],
])('after "%s", later runs may wait less for late spans: %s', async (line, isPrompt) => {
  const options = { command: ['sh', '-c', line], quietPeriod: 0 } as Partial<FaultOptions> as FaultOptions;
  expect(await play(captureIo(), options, [], join(folder, 'run.log'))).toMatchObject({ failure: null, isPrompt });
});
