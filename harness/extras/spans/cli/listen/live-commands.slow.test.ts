import { afterAll, describe, expect, test } from '@jest/globals';
import { BUILT_CLI } from '../../../../testing/cli/built-cli.ts';
import { spawn, type ChildProcess } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import type { Span } from '../../../../sources/span-files/index.ts';
import { verdictIo } from '../../../../testing/index.ts';
import { recordedSpans, recordingPath, toOtlpJson } from '../../testing/otlp.ts';
import type { RunVerdict } from '../../../../core/verdict/index.ts';
import { runProgram } from '../../../../cli/program.ts';

const folder = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
const path = (name: string) => join(folder, name);
const children: ChildProcess[] = [];
afterAll(() => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(folder, { recursive: true });
});

function write(name: string, text: string): string {
  mkdirSync(dirname(path(name)), { recursive: true });
  writeFileSync(path(name), text);
  return path(name);
}

async function run(...args: string[]) {
  const io = verdictIo();
  return { code: await runProgram(io, args, '0'), out: io.printed(), err: io.complained() };
}

type Launch = (
  args: string[],
  print: (text: unknown) => void,
) => { exited: Promise<unknown>; terminate: (signal: NodeJS.Signals) => void };

const asProcess: Launch = (args, print) => {
  const child = spawn(process.execPath, [BUILT_CLI, ...args], { cwd: folder });
  children.push(child);
  for (const stream of [child.stdout, child.stderr]) stream.on('data', print);
  return { exited: once(child, 'close').then(() => child.exitCode), terminate: (signal) => child.kill(signal) };
};

const inProcess: Launch = (args, print) => ({
  exited: runProgram({ ...verdictIo(), out: print, err: print }, args, '0'),
  // Calls the listener's own handler, which was added last.
  terminate: () => process.listeners('SIGTERM').at(-1)?.('SIGTERM'),
});

async function startListener(launch: Launch, ...args: string[]) {
  const events = new EventEmitter();
  let output = '';
  const { exited, terminate } = launch(['listen', '--listen', '0', ...args], (text) =>
    events.emit('output', (output += String(text))),
  );
  const printed = async (pattern: RegExp) => {
    while (!pattern.test(output) && (await Promise.race([once(events, 'output'), exited.then(() => false)])));
    expect(output).toMatch(pattern);
    return pattern.exec(output)![1]!;
  };
  const url = await printed(/listening for OTLP on (\S+)\n/);
  return {
    printed,
    get: async (page: string) => (await fetch(url + page)).text(),
    send: async (spans: readonly Span[], type = 'application/json') =>
      (
        await fetch(`${url}/v1/traces`, {
          method: 'POST',
          headers: { 'content-type': type },
          body: toOtlpJson(spans),
        })
      ).status,
    stop: async (signal: NodeJS.Signals = 'SIGTERM') => {
      terminate(signal);
      return { code: await exited, output };
    },
  };
}

const spec = recordingPath('quotes/technical.mmd');
const good = recordedSpans('quotes/good');
const shardOf = (spans: readonly Span[], shard: number, of: number) =>
  spans.filter(({ traceId }) => parseInt(traceId.slice(-4), 16) % of === shard);

function countsOf({ code, out }: { code: number; out: string }) {
  const { outcome, counts, coverage, instances, arrows } = (JSON.parse(out) as RunVerdict).specs[0]!;
  return {
    code,
    outcome,
    counts,
    coverage,
    instances: instances.map((one) => JSON.stringify([one.key, one.outcome])).sort(),
    arrows: arrows.map((arrow) => [arrow.status, arrow.events, arrow.instances, arrow.violations]),
  };
}

describe('listen', () => {
  test('three processes fed by trace ID, then merged, give the counts and exit code of one check', async () => {
    const spans = [
      ...good,
      ...recordedSpans('quotes/bug-early-publish'),
      ...recordedSpans('quotes/bug-no-cache-write'),
    ];
    await Promise.all(
      [0, 1, 2].map(async (shard) => {
        const listener = await startListener(
          asProcess,
          spec,
          '--quiet-period',
          '10ms',
          '--save-result',
          `listeners/${shard}.json`,
          '--junit',
          `${shard}.xml`,
        );
        expect(await listener.send(shardOf(spans, shard, 3))).toBe(200);
        await listener.printed(/violates {2}technical.mmd {2}trace=(\w{32})/);
        expect(await listener.get('/metrics')).toMatch(/^asdrawn_instances_total\{.*"violates"\} [1-9]/m);
        expect(JSON.parse(await listener.get('/report.json')).outcome).toBe('violates');
        expect(await listener.get('/report')).toMatch(/^<!doctype html>/);
        expect(await listener.get('/healthz')).toBe('ok\n');
        expect((await run('merge', write(`current-${shard}.json`, await listener.get('/result.json')))).code).toBe(1);
        expect((await listener.stop()).code).toBe(1);
        expect(readFileSync(path(`${shard}.xml`), 'utf8')).toContain('<failure');
      }),
    );
    const merged = countsOf(await run('merge', path('listeners'), '--json'));
    expect(merged).toMatchObject({ code: 1, instances: { length: 36 } });
    expect(merged).toEqual(
      countsOf(await run('check', spec, '--trace', write('all.json', toOtlpJson(spans)), '--json')),
    );
  });

  test('under overload, every acknowledged span is checked or dropped, and the run does not pass', async () => {
    const listener = await startListener(
      inProcess,
      spec,
      '--quiet-period',
      '500ms',
      '--max-spans',
      '60',
      '--save-result',
      path('overload.json'),
    );
    const batches = Array.from({ length: 20 }, (_, batch) => good.filter((_span, at) => at % 20 === batch));
    const statuses = await Promise.all(batches.map((batch) => listener.send(batch)));
    expect(new Set(statuses)).toEqual(new Set([200, 503]));
    const { code, output } = await listener.stop();
    const [accepted, checked, dropped] = /(\d+) accepted, (\d+) checked, (\d+) dropped/
      .exec(output)!
      .slice(1)
      .map(Number);
    const acknowledged = batches.filter((_, at) => statuses[at] === 200).flat().length;
    expect([code, accepted, checked! + dropped!]).toEqual([3, acknowledged, acknowledged]);
    expect(await run('merge', path('overload.json'))).toMatchObject({
      code: 3,
      out: expect.stringContaining('not sent again'),
    });
  });

  test('a killed listener keeps its violations, and a restart does not erase them', async () => {
    const args = [spec, '--quiet-period', '10ms', '--save-result', path('killed.json')];
    const killed = await startListener(asProcess, ...args);
    expect((await run('merge', path('killed.json'))).code).toBe(3);
    await killed.send(recordedSpans('quotes/bug-early-publish'));
    while (!readFileSync(path('killed.json'), 'utf8').includes('"violates"')) await delay(50);
    await killed.stop('SIGKILL');
    const copy = write('killed-copy.json', readFileSync(path('killed.json'), 'utf8'));
    const before = countsOf(await run('merge', copy, '--json'));
    const restarted = await startListener(inProcess, ...args);
    await restarted.send(good);
    expect((await restarted.stop()).code).toBe(0);
    const after = await run('merge', path('killed.json'), '--json');
    expect(after).toMatchObject({ code: 1, out: expect.stringContaining('this result is unfinished') });
    expect(countsOf(after).instances).toEqual(expect.arrayContaining(before.instances));
    expect(countsOf(after).instances.length).toBeGreaterThan(before.instances.length);
    expect((await run('merge', path('killed.json'), copy)).err).toContain('CLI423');
  });

  test('a listener that cannot start prevents a pass until the next start, and other diagrams move its result aside', async () => {
    const saving = ['--quiet-period', '0', '--save-result', path('restarts/1.json')];
    const first = await startListener(inProcess, spec, ...saving);
    await first.send(good);
    await first.stop();
    const finished = await run('merge', path('restarts'));
    expect((await run('listen', path('absent.mmd'), ...saving)).code).toBe(2);
    expect(await run('merge', path('restarts'))).toMatchObject({ code: 2, err: expect.stringContaining('CLI425') });
    await (await startListener(inProcess, spec, ...saving)).stop();
    expect(await run('merge', path('restarts'))).toEqual({ ...finished, code: 0 });
    await (await startListener(inProcess, recordingPath('shop/technical.mmd'), ...saving)).stop();
    expect(await run('merge', path(`restarts/${readdirSync(path('restarts')).sort()[0]!}`))).toEqual(finished);
  });

  test('a stray request and a retry change no trace, and a late second charge raises the metric', async () => {
    const spans = recordedSpans('shop/good');
    const charge = spans.find(
      ({ kind, attributes }) => kind === 'client' && /charges/.test(JSON.stringify(attributes)),
    )!;
    const handler = spans.find(({ parentSpanId }) => parentSpanId === charge.spanId)!;
    const again = [
      { ...charge, spanId: 'a'.repeat(16) },
      { ...handler, spanId: 'b'.repeat(16), parentSpanId: 'a'.repeat(16) },
    ];
    const listener = await startListener(inProcess, recordingPath('shop/technical.mmd'), '--quiet-period', '0');
    await listener.send(spans);
    while (!(await listener.get('/metrics')).includes('"conforms"} 20')) await delay(50);
    expect([await listener.send(spans), await listener.send(again), await listener.send([], 'text/plain')]).toEqual([
      200, 200, 415,
    ]);
    await listener.printed(/(violates \(corrected by late spans\))/);
    expect(await listener.get('/metrics')).toContain('"violates"} 1\n');
    expect(await listener.stop()).toMatchObject({ code: 1, output: expect.stringContaining('0 dropped') });
  });

  test('applies the alternatives of a config to each trace', async () => {
    const text = readFileSync(spec, 'utf8');
    write('alternatives/once.mmd', text);
    write('alternatives/never.mmd', text.replace(/.*Mailer.*\n/g, ''));
    const config = write(
      'alternatives/config.yaml',
      'version: 1\nspecs: ["*.mmd"]\nalternatives:\n  - [once.mmd, never.mmd]\n',
    );
    const listener = await startListener(inProcess, '--config', config, '--quiet-period', '0');
    await listener.send([...good, ...recordedSpans('quotes/bug-no-email')]);
    expect(await listener.stop()).toMatchObject({ code: 0, output: expect.not.stringMatching(/violates|pending/) });
  });

  test('refuses to start off loopback without a token and TLS', async () => {
    expect(await run('listen', spec, '--listen', '0.0.0.0:0')).toMatchObject({
      code: 2,
      err: expect.stringContaining('CLI410'),
    });
  });
});

describe('merge', () => {
  const CHOICE = 'sequenceDiagram\nalt\nA-)B: left\nelse\nA-)B: right\nend\n';

  /** Checks a native trace of these labels, in a folder of its own. */
  async function shard(name: string, diagram: string, labels: string[], attributes = {}) {
    const events = labels.map((label, seq) =>
      JSON.stringify({ seq, from: 'A', to: 'B', kind: 'async', label, traceId: name + label, attributes }),
    );
    const trace = write(`${name}/trace.ndjson`, ['{"kind":"begin"}', ...events].join('\n'));
    await run('check', write(`${name}/flow.mmd`, diagram), '--trace', trace, '--save-result', path(`${name}.json`));
    return path(`${name}.json`);
  }

  test('decides coverage and vacuity after merging', async () => {
    const [none, left, right] = [
      await shard('none', CHOICE, ['heartbeat']),
      await shard('left', CHOICE, ['left']),
      await shard('right', CHOICE, ['right']),
    ];
    expect((await run('merge', none)).code).toBe(4);
    expect((await run('merge', none, left, '--min-coverage', '100')).code).toBe(1);
    expect((await run('merge', none, left, right, '--min-coverage', '100', '--html', path('merged.html'))).code).toBe(
      0,
    );
  });

  test('flags a key that spans traces, and does not report a split instance as a violation', async () => {
    const flow = 'sequenceDiagram\nA-)B: PUT /carts/{id}\nA-)B: DELETE /carts/{id}\n';
    const complete = await shard('k1', flow, ['PUT /carts/1', 'DELETE /carts/1']);
    const other = await shard('k2', flow, ['PUT /carts/2', 'DELETE /carts/2']);
    const [start, end] = [await shard('k3', flow, ['PUT /carts/3']), await shard('k4', flow, ['DELETE /carts/3'])];
    expect(await run('merge', complete, other)).toMatchObject({
      code: 0,
      out: expect.stringContaining('(id) spans traces'),
    });
    expect((await run('merge', complete, other, '--sure')).code).toBe(3);
    expect((await run('merge', complete, start)).code).toBe(1);
    expect((await run('merge', complete, start, end)).code).toBe(3);
  });

  test('a forbidden message is a violation even if its instance spans two shards', async () => {
    const flow = 'sequenceDiagram\nA-)B: PUT /carts/{id}\nA-)B: DELETE /carts/{id}\n';
    for (const name of ['f1', 'f2'])
      write(`${name}/flow.bindings.yaml`, 'forbid:\n  refund: "A -> B: POST /refunds/{id}"\n');
    const start = await shard('f1', flow, ['PUT /carts/3', 'POST /refunds/3']);
    const merged = await run('merge', start, await shard('f2', flow, ['DELETE /carts/3']), '--json');
    expect(merged).toMatchObject({ code: 1, out: expect.stringContaining('"forbidden"') });
  });

  test('refuses other files, other versions, damage, repeats and different specs', async () => {
    const first = await shard('first', CHOICE, ['left']);
    const text = readFileSync(first, 'utf8');
    const cases = [
      ['CLI420', write('verdict.json', (await run('merge', first, '--json')).out)],
      ['CLI421', write('newer.json', text.replace(/"v":\d+/, '"v":999'))],
      ['CLI422', write('cut.json', text.slice(0, -9))],
      ['CLI422', write('edited.json', text.replace('conforms', 'violates'))],
      ['CLI423', write('copy.json', text)],
      ['CLI424', await shard('changed', CHOICE.replace('right', 'wrong'), ['left'])],
    ] as const;
    for (const [code, file] of cases)
      expect(await run('merge', first, file)).toMatchObject({ code: 2, err: expect.stringContaining(code) });
  });

  test('does not accept an old result from a shard that failed', async () => {
    expect((await run('merge', await shard('stale', CHOICE, ['left']))).code).toBe(0);
    expect((await run('merge', await shard('stale', CHOICE, []))).code).toBe(2);
  });

  test('does not pass if a shard failed before it had a result, or is absent', async () => {
    const first = write('lost/1.json', readFileSync(await shard('present', CHOICE, ['left']), 'utf8'));
    expect((await run('merge', path('lost'), '--shards', '1')).code).toBe(0);
    expect(await run('merge', path('lost'), '--shards', '2')).toMatchObject({
      code: 2,
      err: expect.stringContaining('CLI426'),
    });
    const failing = ['--quiet-period', '0', '--', process.execPath, '-e', 'process.exit(1)'];
    await run('check', path('present/flow.mmd'), '--save-result', path('lost/0.json'), ...failing);
    const merged = await run('merge', dirname(first), '--json');
    expect(merged).toMatchObject({ code: 2, err: expect.stringMatching(/0\.json.*CLI425/) });
    expect(countsOf(merged)).toMatchObject({ outcome: 'inconclusive', instances: { length: 1 } });
  });

  test('merges the result files of the previous release', async () => {
    const files = ['check', 'listen'].map((name) =>
      write(
        `released/${name}.json`,
        gunzipSync(readFileSync(new URL(`testdata/released/${name}.json.gz`, import.meta.url))).toString(),
      ),
    );
    const merged = await run('merge', ...files, '--json');
    expect(merged.err).toContain('1507 accepted, 1507 checked');
    expect(countsOf(merged)).toMatchObject({
      code: 1,
      counts: { events: 1482, taken: 534 },
      instances: { length: 40 },
    });
    expect((await run('merge', files[0]!)).code).toBe(0);
  });

  test('result files hold no secrets from the trace', async () => {
    const file = await shard('secret', CHOICE, ['left', 'GET /?token=q8Zr7Lm2Xc9Vb4'], { password: 'hunter2' });
    expect(readFileSync(file, 'utf8')).not.toMatch(/hunter2|q8Zr7Lm2Xc9Vb4/);
  });
});
