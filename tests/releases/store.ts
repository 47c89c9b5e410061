// Lets a built release write a project, and saves it with that release's results. See README.md.
// Usage: node tests/releases/store.ts CHECKOUT FOLDER_NAME
import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type * as Library from '../../harness/index.ts';
import { manualNamesOf } from './manual-names.ts';
import { saveSpecs } from './shipped-specs.ts';
import { saveProject } from './stored-project.ts';

const [checkout, folderName] = process.argv.slice(2);
assert.ok(checkout !== undefined && folderName !== undefined, 'usage: store.ts CHECKOUT FOLDER_NAME');
const root = resolve(checkout);
const CLI = join(root, 'dist/asdrawn.js');
const target = join(import.meta.dirname, folderName);
assert.ok(!fs.existsSync(target), `${target} exists, and a release's files are never written again`);
const project = fs.mkdtempSync(join(tmpdir(), 'asdrawn-release-'));
fs.cpSync(join(import.meta.dirname, '.sample'), project, { recursive: true });
process.chdir(project);
fs.mkdirSync('verdicts');
fs.mkdirSync('node_modules');
fs.symlinkSync(root, 'node_modules/asdrawn');

function run(line: string, BUG = ''): { status: number | null; stdout: string; stderr: string } {
  const args = line.split(' ').map((word) => word.replace('$ROOT', root));
  return spawnSync(process.execPath, [CLI, ...args], { encoding: 'utf8', env: { ...process.env, BUG } });
}

/** Runs a command for the files that it writes. */
function write(line: string, BUG = ''): void {
  const { status, stdout, stderr } = run(line, BUG);
  assert.ok(status === 0 || status === 1, `${line}\n${stdout}${stderr}`);
}

const runs: Record<string, { line: string; exitCode: number }> = {};

/** Runs a command that reads stored files. Every later release must give the same result. */
function keep(name: string, exitCode: number, line: string): void {
  const { status, stdout, stderr } = run(line);
  assert.equal(status, exitCode, `${line}\n${stdout}${stderr}`);
  fs.writeFileSync(`verdicts/${name}.json`, `${JSON.stringify(JSON.parse(stdout))}\n`);
  runs[name] = { line, exitCode };
}

/** Starts a server, and returns the first URL that it prints. */
async function serve(...args: string[]): Promise<[ChildProcess, string]> {
  const child = spawn(process.execPath, args);
  let text = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data: Buffer) => (text += data.toString()));
  for (;;) {
    const url = /http:\/\/127\.0\.0\.1:\d+/.exec(text)?.[0];
    if (url !== undefined) return [child, url];
    assert.equal(child.exitCode, null, text);
    await delay(50);
  }
}

async function storeNativeTraces(): Promise<void> {
  const { createRecorder, toNdjson } = (await import(join(root, 'dist/index.js'))) as typeof Library;
  for (const [name, charges] of Object.entries({ good: 1, bug: 2 })) {
    const recorder = createRecorder();
    const order = recorder.message({ from: 'User', to: 'Shop', label: 'POST /orders' });
    for (let count = 0; count < charges; count++)
      recorder.reply(recorder.message({ from: 'Shop', to: 'Bank', label: 'POST /charges' }), { status: 201 });
    recorder.reply(order, { status: 201 });
    recorder.end();
    fs.writeFileSync(`${name}.ndjson`, toNdjson(recorder.trace()));
  }
  write('bind prose.mmd --trace good.ndjson --out native.yaml');
  keep('native-good', 0, 'check prose.mmd --binding native.yaml --trace good.ndjson --json');
  keep('native-bug', 1, 'check prose.mmd --binding native.yaml --trace bug.ndjson --json');
  keep('vacuous', 4, 'check calls.mmd --trace good.ndjson --json');
}

/** Plain events with receipts, as CSV, and a binding with a group. */
function storeReplicas(): void {
  const check = 'check replicas/write.mmd --trace replicas';
  keep('replicas-good', 0, `${check}/3-nodes.csv --json`);
  keep('replicas-bug', 1, `${check}/4-nodes.csv --json`);
  write(`${check}/4-nodes.csv --save-result replicas/result.json`);
  keep('replicas-merge', 1, 'merge replicas/result.json --json');
}

/** A log with values and a resend, whose fields a config names. */
function storeLog(): void {
  const check = 'check --config log/asdrawn.config.yaml';
  keep('log-good', 0, `${check} --json`);
  keep('log-bug', 1, `${check} --trace log/bug.jsonl --json`);
  write(`${check} --trace log/bug.jsonl --save-result log/result.json`);
  keep('log-merge', 1, 'merge log/result.json --config log/asdrawn.config.yaml --json');
}

/** A log without senders and receivers, and a binding with its phrases. */
function storeTextLog(): void {
  const check = 'check text-log/order.mmd --trace text-log';
  keep('text-log-good', 0, `${check}/good.log --sure --json`);
  keep('text-log-bug', 1, `${check}/bug.log --json`);
  write(`${check}/bug.log --save-result text-log/result.json`);
  keep('text-log-merge', 1, 'merge text-log/result.json --json');
}

/** A config with a server, which `--system` replaces, and a scenario with a slow component. */
function storeServerConfig(): void {
  const system = '--system $ROOT/reference-impl/simulation/index.ts';
  keep(
    'server-config',
    0,
    `conformance --config plane/asdrawn.config.yaml ${system} --scenario plane/slow.json --json`,
  );
}

/** Results with the marks of a rule between runs, from a binding with `since`, `accept` and a forbidden line. */
function storeRules(): void {
  const config = '--config rules/asdrawn.config.yaml';
  keep('rules-good', 0, `check ${config} --json`);
  for (const name of ['first', 'second'])
    write(`check ${config} --trace rules/${name}.log --save-result rules/${name}.json`);
  keep('rules-merge', 1, `merge rules/first.json rules/second.json ${config} --json`);
}

/** A config with nodes, the replay ID of a slow link, and the trace that the grid saves. */
function storeNodes(): void {
  const replay = 'conformance --config nodes/asdrawn.config.yaml --replay peer=2,clients=1/hub:peer-2=800';
  keep('nodes-replay', 1, `${replay} --json`);
  write(`${replay} --save-trace nodes/slow.ndjson`);
  keep('nodes-trace', 1, 'check nodes/ping.mmd --trace nodes/slow.ndjson --no-config --json');
  drop('nodes/.asdrawn');
}

/** A config with faults and the keys for real servers, replay IDs with a fault or earlier requests, and a fault's logs. */
function storeNodeFaults(): void {
  const replay = 'conformance --config faults/asdrawn.config.yaml --replay';
  const pause = `${replay} peer=2,clients=1/pause:peer@poll=2500`;
  keep('faults-replay', 1, `${pause} --json`);
  fs.renameSync('faults/.asdrawn/grid/peer=2,clients=1_pause_peer_poll=2500', 'faults/logs');
  keep('faults-logs', 1, 'check nodes/ping.mmd --trace faults/logs --no-config --json');
  keep('nodes-after', 1, `${replay} peer=2,clients=1,after=1/hub:peer-2=800 --json`);
  keep('nodes-history', 1, `${replay} peer=2,clients=1+peer=2,clients=1/hub:peer-2=800 --json`);
  drop('faults/.asdrawn');
}

/** Replay IDs with a held arrow and with a fault on the wire, and the messages that the grid keeps. */
function storeWire(): void {
  const replay = 'conformance --config wire/asdrawn.config.yaml --replay peer=1,clients=1';
  keep('wire-fault', 1, `${replay}/pause:peer-1@poll:before=2500 --json`);
  keep('wire-hold', 1, `${replay}/hold:first@poll=500 --json`);
  fs.renameSync('wire/.asdrawn/grid/peer=1,clients=1_hold_first_poll=500', 'wire/logs');
  keep('wire-logs', 1, 'check nodes/ping.mmd --trace wire/logs --no-config --json');
  drop('wire/.asdrawn');
}

/** A config with `read` and `setup`, and the reads that show a lost write. */
function storeReads(): void {
  const replay = 'conformance --config kept/asdrawn.config.yaml --replay clients=1/crash:store@put:before=300';
  keep('kept-replay', 1, `${replay} --json`);
  fs.renameSync('kept/.asdrawn/grid/clients=1_crash_store_put_before=300', 'kept/logs');
  keep('kept-logs', 1, 'check kept/put.mmd --trace kept/logs --no-config --json');
  drop('kept/.asdrawn');
}

/** A result that only a broken invariant fails. */
function storeInvariant(): void {
  const system = '--system $ROOT/reference-impl/simulation/index.ts';
  // The result's checksum covers this path, so it must not be rewritten.
  const spec = 'node_modules/asdrawn/specs/create-pod';
  write(`fuzz ${spec} ${system} --mutant create-one-too-many --out surplus`);
  write(`check ${spec} --trace surplus/trace.ndjson --save-result invariant.json`);
  drop('surplus');
  keep('invariant-merge', 1, 'merge invariant.json --json');
}

/** A scenario with a held reply, and with the faults that occur at their step. */
function storeWindows(): void {
  const system = '--system $ROOT/reference-impl/simulation/index.ts';
  keep('windows', 0, `conformance pod ${system} --scenario plane/windows.json --json`);
}

/** A binding with `skew` and hexadecimal values, and results with a minimum wait and an order between runs. */
function storeClocks(): void {
  for (const name of ['first', 'second'])
    write(`check clocks/flush.mmd --trace clocks/${name}.log --save-result clocks/${name}.json`);
  keep('clocks-merge', 3, 'merge clocks/first.json clocks/second.json --json');
  keep('clocks-good', 0, 'merge clocks/first.json --json');
  keep('clocks-bug', 1, 'check clocks/flush.mmd --trace clocks/first.log --trace clocks/second.log --json');
}

function storeOperator(): void {
  const check = 'check operator/flow.mmd --trace operator';
  keep('operator-good', 0, `${check}/good.jsonl --json`);
  write(`${check}/bug.jsonl --save-result operator/result.json`);
  keep('operator-waived', 0, 'check operator/waived.mmd --trace operator/good.jsonl --sure --json');
  keep('operator-merge', 1, 'merge operator/result.json --json');
}

function storeScenario(): void {
  for (const file of ['diagram.txt', 'diagram.bindings.yaml'])
    fs.cpSync(join(root, 'specs/create-pod', file), join('pod', file));
  keep('scenario', 0, 'conformance pod --system $ROOT/reference-impl/system.ts --scenario scenario.json --json');
  keep(
    'grid-replay',
    0,
    'conformance pod --grid --system $ROOT/reference-impl/simulation/index.ts --replay pod --json',
  );
}

function storeFuzzFailure(): void {
  const fuzz = 'fuzz pod --system $ROOT/reference-impl/simulation/index.ts --mutant bind-twice';
  write(`${fuzz} --out reports`);
  fs.cpSync('reports/failures', 'fuzz/failures', { recursive: true });
  fs.cpSync('reports/scenario.json', 'failure.json');
  keep('fuzz-replay', 1, `${fuzz} --replay failure.json --out reports --json`);
  keep('fuzz-saved', 1, `${fuzz} --runs 0 --out fuzz --json`);
  for (const name of fs.readdirSync('fuzz')) if (name !== 'failures') fs.rmSync(`fuzz/${name}`, { recursive: true });
}

/** Saves a correct and a faulty recording, and the results of checking them. */
function storeRecordings(kind: string, spec: string, source: string): void {
  for (const [name, bug] of Object.entries({ good: '', bug: '1' })) {
    const stem = `${kind}-${name}`;
    write(`check ${spec} --save-trace ${stem}.jsonl --save-result ${stem}.result.json ${source}`, bug);
    keep(stem, Number(bug), `check ${spec} --trace ${stem}.jsonl --json`);
  }
  keep(`${kind}-merge`, 1, `merge ${kind}-good.result.json ${kind}-bug.result.json --json`);
}

/** Confirms each guess that `init` left, and says which calls the arrows of calls.mmd mean. */
function answerReview(): void {
  for (const file of fs.readdirSync('.').filter((name) => name.endsWith('.bindings.yaml')))
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(/needs review +# guess: /g, ''));
  if (!fs.existsSync('calls.bindings.yaml')) return;
  fs.appendFileSync('calls.bindings.yaml', '  reserve(): reserve\n  charge(): charge\n');
  write('review --update-lock');
}

/** Runs `init` in a folder of its own, so that its config and bindings do not apply to the other commands. */
function storeGate(kind: string, files: readonly string[], source: string): void {
  const folder = `${kind}-gate`;
  for (const file of files) fs.cpSync(file, join(folder, file));
  process.chdir(folder);
  write(`init ${source}`);
  answerReview();
  fs.rmSync('reports', { recursive: true, force: true });
  process.chdir(project);
  keep(folder, 0, `check --config ${folder}/asdrawn.config.yaml --json`);
  keep(`${folder}-bug`, 1, `check --config ${folder}/asdrawn.config.yaml --trace ${kind}-bug.jsonl --json`);
  for (const name of ['reports', '.asdrawn']) fs.rmSync(join(folder, name), { recursive: true, force: true });
}

/** A gate over named tests. Its lock has a test that stops early, an accepted path, a mock and a title with a UUID. */
function storeSuiteGate(): void {
  process.chdir('suite-gate');
  write('init -- node --test');
  fs.appendFileSync('docs/dispatch.bindings.yaml', '  Find the weight: findWeight\n');
  write('check --update-lock');
  process.chdir(project);
  const line = (bug: string): string =>
    `check --config suite-gate/asdrawn.config.yaml --json -- env BUG=${bug} node --test suite-gate/test/dispatch.test.js`;
  keep('suite-gate', 0, line(''));
  keep('suite-gate-double', 1, line('double'));
  // Only the lock knows that this test used to make the last call.
  keep('suite-gate-early', 1, line('early'));
  // It also knows the writes that are not drawn.
  keep('suite-gate-silent', 1, line('silent'));
  drop('suite-gate/reports', 'suite-gate/.asdrawn');
}

async function storeCluster(): Promise<void> {
  const [cluster, url] = await serve(`${root}/reference-impl/main.ts`, '--port=0', '--data-dir=cluster');
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
  const deployments = `${url}/apis/apps/v1/namespaces/default/deployments`;
  for (const name of ['kept', 'deleted']) {
    const body = JSON.stringify({
      metadata: { name },
      spec: { replicas: 0, selector: { matchLabels: labels }, template },
    });
    assert.ok((await fetch(deployments, { method: 'POST', headers: { 'content-type': 'application/json' }, body })).ok);
  }
  await fetch(`${deployments}/deleted`, { method: 'DELETE' });
  fs.writeFileSync('deployments.json', await (await fetch(deployments)).text());
  cluster.kill();
  await once(cluster, 'exit');
}

async function storeCheckpoint(): Promise<void> {
  const flags = ['--listen=127.0.0.1:0', '--quiet-period=10ms', '--save-result=checkpoint.json'];
  const [listener, url] = await serve(CLI, 'listen', 'order.mmd', ...flags);
  execFileSync(process.execPath, ['spans.mjs'], { env: { BUG: '1', OTEL_EXPORTER_OTLP_ENDPOINT: url } });
  while (!fs.readFileSync('checkpoint.json', 'utf8').includes('"violates"')) await delay(50);
  listener.kill('SIGKILL');
  await once(listener, 'exit');
  keep('checkpoint', 1, 'merge checkpoint.json --json');
}

function storeFaultFinding(): void {
  const fuzz = 'fuzz order.mmd --capture --quiet-period 0';
  const { findings } = JSON.parse(run(`${fuzz} --out reports --json -- node http.mjs`).stdout) as {
    findings: { replay: string }[];
  };
  fs.cpSync(/--replay (\S+)/.exec(findings[0]?.replay ?? '')?.[1] ?? '', 'finding.json');
  keep('fault-replay', 1, `${fuzz} --replay finding.json --out reports --json -- node http.mjs`);
}

const drop = (...files: string[]): void => {
  for (const file of files) fs.rmSync(file, { recursive: true, force: true });
};

fs.writeFileSync('package.json', '{ "type": "module" }\n');
await storeNativeTraces();
storeScenario();
storeRecordings('spans', 'order.mmd', '-- node spans.mjs');
storeGate('spans', ['prose.mmd', 'spans-good.jsonl'], '--trace spans-good.jsonl');
storeFuzzFailure();
await storeCluster();
storeRecordings('http', 'order.mmd', '--capture -- node http.mjs');
storeFaultFinding();
await storeCheckpoint();
storeRecordings('calls', 'calls.mmd', '--calls -- node orders.cjs');
storeGate('calls', ['calls.mmd', 'orders.cjs'], '-- node orders.cjs');
storeSuiteGate();
storeReplicas();
storeLog();
storeOperator();
storeTextLog();
storeServerConfig();
storeRules();
storeNodes();
storeNodeFaults();
storeWire();
storeReads();
storeInvariant();
storeWindows();
storeClocks();
drop('node_modules', 'reports', '.asdrawn', 'spans.mjs');

for (const file of fs.readdirSync('.', { recursive: true, encoding: 'utf8' })) {
  if (!fs.statSync(file).isFile()) continue;
  const text = fs.readFileSync(file, 'latin1');
  const portable = text.replaceAll(root, '$ROOT').replaceAll(project, '.');
  assert.doesNotMatch(portable, new RegExp(`${tmpdir()}/|\\b${hostname()}\\b`), `${file} names this machine`);
  if (portable !== text) fs.writeFileSync(file, portable, 'latin1');
}
saveProject(folderName, project);
saveSpecs(folderName, join(root, 'specs'));
fs.writeFileSync(join(target, 'release.json'), `${JSON.stringify({ runs }, null, 2)}\n`);
const names = manualNamesOf(root, (...args) => run(args.join(' ')).stdout);
fs.writeFileSync(join(import.meta.dirname, 'manual.json'), `${JSON.stringify(names, null, 2)}\n`);
fs.rmSync(project, { recursive: true });
