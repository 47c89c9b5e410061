// No private value of a trace or a command is in anything that a run prints or publishes.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { endless } from '../../../harness/core/base/sampling/index.ts';
import { runProgram } from '../../../harness/cli/index.ts';
import { BUILT_CLI } from '../../../harness/testing/cli/built-cli.ts';
import { captureIo, caseCount } from '../../../harness/testing/index.ts';
import { Planter } from './planter.ts';
import { ORDER, plainEvents, REQUESTS, spans, TRACES, wire, type Files } from './sources.ts';

const home = process.cwd();
const folders: string[] = [];
afterEach(() => {
  process.chdir(home);
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true });
});

const filesFor = (...names: string[]): string[] => names.map((name) => `--${name}=out/${name}.svg`);
const REPORTS = [...filesFor('html', 'junit', 'sarif', 'markdown', 'svg'), '--github'];
const RESULT = '--save-result=out/result';

function enterProject(files: Files): void {
  folders.push(mkdtempSync(join(tmpdir(), 'asdrawn-test-')));
  process.chdir(String(folders.at(-1)));
  mkdirSync('out');
  for (const [name, text] of Object.entries(files)) writeFileSync(name, text);
}

interface Outcome {
  readonly code: number | null;
  /** What was printed, and the published files. */
  readonly text: string;
}

const withFiles = (code: number | null, ...printed: string[]): Outcome => ({
  code,
  text: [...printed, ...readdirSync('out').map((name) => readFileSync(join('out', name), 'utf8'))].join('\n'),
});

async function run(...args: string[]): Promise<Outcome> {
  const io = captureIo();
  return withFiles(await runProgram(io, args, '0'), io.printed(), io.complained());
}

/** The recorders need the built CLI. */
function runBuilt(...args: string[]): Outcome {
  const { status, stdout, stderr } = spawnSync(process.execPath, [BUILT_CLI, ...args], { encoding: 'utf8' });
  return withFiles(status, stdout, stderr);
}

/** Each run must reach a verdict, so that an error cannot pass for a report without private values. */
function holds(name: string, runs: number, play: (planter: Planter) => Promise<Outcome[]> | Outcome[]): void {
  test(`nothing private is published for ${name}`, async () => {
    const codes = new Set<number | null>();
    const property = fc.property(fc.noShrink(endless(fc.noBias(fc.nat()))), async (numbers) => {
      const planter = new Planter(numbers);
      for (const { code, text } of await play(planter)) {
        codes.add(code);
        expect(code === 2 ? text : '').toBe('');
        expect(planter.foundIn(text)).toEqual([]);
      }
    });
    await fc.assert(property, { seed: 165, numRuns: caseCount(runs, runs * 15) });
    expect([...codes].filter((code) => code === 1 || code === 3)).not.toEqual([]);
  });
}

for (const [name, filesOf] of Object.entries(TRACES))
  holds(`check and merge of ${name}`, 2, async (planter) => {
    const files = filesOf(planter);
    enterProject(files);
    const check = ['check', 'flow.mmd', '--trace', String(Object.keys(files).find((file) => file.startsWith('trace')))];
    const [checked, json] = [await run(...check, ...REPORTS, RESULT), await run(...check, '--json')];
    const merged = await run('merge', 'out/result', ...REPORTS);
    expect(merged.code).toBe(checked.code);
    return [checked, json, merged];
  });

holds('check of the wire', 2, async (planter) => {
  enterProject(wire(planter));
  const check = ['check', 'flow.mmd', '--trace', 'trace.json'];
  return [await run(...check, ...REPORTS, RESULT), await run(...check, '--json')];
});

holds('listen', 1, async (planter) => {
  enterProject({ 'flow.mmd': REQUESTS });
  const printed: string[] = [];
  let onUrl: (url: string) => void;
  const listening = new Promise<string>((resolve) => (onUrl = resolve));
  const print = (text: string): void => {
    printed.push(text);
    /http:\/\/127\.0\.0\.1:\d+/.exec(text)?.forEach(onUrl);
  };
  const args = ['listen', 'flow.mmd', '--listen', '0', '--quiet-period', '100ms', ...REPORTS, RESULT];
  const exited = runProgram({ ...captureIo(), out: print, err: print }, args, '0');
  const [headers, body] = [{ 'content-type': 'application/json' }, JSON.stringify(spans(planter))];
  await fetch(`${await listening}/v1/traces`, { method: 'POST', headers, body });
  // The listener's own handler was added last.
  process.listeners('SIGTERM').at(-1)?.('SIGTERM');
  return [withFiles(await exited, ...printed)];
});

holds('fuzz', 2, async (planter) => {
  const play = `play: () => ${JSON.stringify(plainEvents(planter))}`;
  const system = `export default { name: 'shop', scenarios: (fc) => fc.constant(1), ${play} };`;
  enterProject({ 'flow.mmd': ORDER, 'system.mjs': system });
  const fuzz = ['fuzz', 'flow.mmd', '--system', 'system.mjs', '--runs', '1', '--no-saved'];
  return [await run(...fuzz, ...filesFor('html', 'junit')), await run(...fuzz, '--json')];
});

holds('conformance', 1, (planter) => {
  const steps = [
    ['recv', 'client', 'Ask'],
    ['send', 'client', planter.text('the text of an event')],
    ['send', 'client', 'Answer'],
    ['send', 'client', 'Greet'],
  ];
  const events = steps.map(([event, peer, msg]) => ({ node: 'front', event, peer, msg, ...planter.fields('a field') }));
  const node = `import { createServer } from 'node:http';
    createServer(({ url }, response) => {
      for (const event of ${JSON.stringify(events)}) console.log(JSON.stringify({ ...event, job: url.slice(1) }));
      response.end();
    }).listen(process.argv[2], '127.0.0.1');`;
  const client = { command: `node client.mjs {Front.url}/{run} ${planter.word('an argument')}`, count: 1 };
  const conformance = { nodes: { Front: `node node.mjs {port} ${planter.word('an argument')}` }, client };
  enterProject({
    'flow.mmd': 'sequenceDiagram\nClient-)Front: Ask(job)\nFront-)Client: Greet(job)\nFront-)Client: Answer(job)\n',
    'node.mjs': node,
    'client.mjs': "import { get } from 'node:http'; get(process.argv[2], { agent: false }, (reply) => reply.resume());",
    'asdrawn.config.yaml': JSON.stringify({ version: 1, specs: 'flow.mmd', conformance }),
  });
  return [runBuilt('conformance', '--replay', 'clients=1', '--quiet-period', '200ms', ...REPORTS)];
});

holds('a command whose calls are recorded', 1, (planter) => {
  const [first, second] = [planter.word('an argument of a call'), planter.word('an argument of a call')];
  enterProject({
    'flow.mmd': 'sequenceDiagram\nactor User\nUser->>Desk: enrol()\nDesk->>Vault: open()\nDesk->>Vault: store()\n',
    'package.json': '{"type":"module"}',
    'desk.js': `export class Desk {\nenrol(vault, name) {\nvault.store('${first}');\nvault.open('${second}');\nvault.tag(name);\n}\n}`,
    'vault.js': 'export class Vault {\nopen() {}\nstore() {}\ntag(text) { throw new Error(text); }\n}',
    'main.js': `import { Desk } from './desk.js';\nimport { Vault } from './vault.js';\ntry { new Desk().enrol(new Vault(), process.env.TEXT); } catch {}`,
  });
  const word = (): string => planter.word('the command');
  const command = ['env', `TEXT=${planter.text('a variable')}`, 'node', 'main.js', word(), '--holder', word()];
  const recorded = ['--calls', '--save-trace=out/trace', '--', ...command, `--card=${word()}`];
  return [runBuilt('check', 'flow.mmd', ...REPORTS, RESULT, ...recorded)];
});
