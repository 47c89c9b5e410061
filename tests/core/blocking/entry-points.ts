/** Each way to get an exit code for the example in a folder. The commands run in this process. */
import { createReadStream, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { runProgram } from '../../../harness/cli/index.ts';
import { playWorkload, PLAIN, type Recording, type Workload } from '../../../harness/grid/index.ts';
import * as library from '../../../harness/index.ts';
import { runIn } from '../../../harness/testing/cli/cases.ts';
import { verdictIo } from '../../../harness/testing/index.ts';
import { fileOf, type Example } from './examples.ts';

const { check, checkStream, createBatchChecker, judgeRun, verdictOfResult } = library;

/** By entry point. */
export type ExitCodes = Record<string, number>;

function only<Item>([item]: readonly Item[]): Item {
  if (item === undefined) throw new Error('each example has one diagram');
  return item;
}

export const allAre = (codes: ExitCodes, code: number): void => {
  expect(codes).toEqual(Object.fromEntries(Object.keys(codes).map((way) => [way, code])));
};

export function contractIn(folder: string, example: Example): library.Contract {
  const diagrams = library.readDocument(example.diagram, join(folder, fileOf(example))).value;
  const bindings =
    example.binding === undefined ? [] : library.readBinding(example.binding, 'flow.bindings.yaml').value;
  return library.compileContract(only(diagrams), bindings).value;
}

export async function throughTheCli(folder: string, example: Example): Promise<ExitCodes> {
  const result = join(folder, 'result.json');
  const checked = await runIn(folder, [
    'check',
    fileOf(example),
    '--trace',
    'trace.jsonl',
    '--no-config',
    '--save-result',
    result,
  ]);
  return { check: checked.code, merge: (await runIn(folder, ['merge', result, '--no-config'])).code };
}

export async function throughTheLibrary(folder: string, example: Example): Promise<ExitCodes> {
  const [contract, name] = [contractIn(folder, example), join(folder, 'trace.jsonl')];
  const options = { complete: true };
  const trace = library.readTraceText(readFileSync(name, 'utf8'), name, { contracts: [contract] }).value;
  const inMemory = await checkStream([contract], library.sourceOfTrace(trace, name), options);
  const indexed = await checkStream([contract], { name, bytes: () => createReadStream(name) }, options);
  const verdicts = {
    check: check(contract, trace, options),
    stream: only(inMemory.verdicts),
    'result of the stream': verdictOfResult(contract, only(inMemory.results)),
    index: only(indexed.verdicts),
    'result of the index': verdictOfResult(contract, only(indexed.results)),
    batch: verdictOfResult(contract, only(createBatchChecker([contract], options).check(trace))),
  };
  return Object.fromEntries(
    Object.entries(verdicts).map(([way, verdict]) => [`library: ${way}`, judgeRun([verdict]).exitCode]),
  );
}

/** Checks two shards, each with its own arguments, and merges their results in both orders. */
export async function throughShards(folder: string, first: string[], second: string[]): Promise<ExitCodes> {
  const results = ['first.json', 'second.json'].map((name) => join(folder, name));
  for (const [at, args] of [first, second].entries())
    await runIn(folder, ['check', '--no-config', '--save-result', String(results[at]), ...args]);
  const merged = async (files: string[]): Promise<number> =>
    (await runIn(folder, ['merge', ...files, '--no-config'])).code;
  return { 'two shards': await merged(results), 'two shards, reversed': await merged(results.toReversed()) };
}

/** Fuzzes a system whose every scenario has the events of `trace.jsonl`. */
export async function throughTheFuzzer(folder: string, diagrams: string, ...flags: string[]): Promise<number> {
  const events = readFileSync(join(folder, 'trace.jsonl'), 'utf8').trim().replaceAll('\n', ',');
  const system = `module.exports = { name: 'replay', scenarios: (fc) => fc.constant(1), play: () => [${events}] };`;
  writeFileSync(join(folder, 'system.cjs'), system);
  const options = ['--system', 'system.cjs', '--runs', '1', '--out', join(folder, 'out'), ...flags];
  return (await runIn(folder, ['fuzz', diagrams, ...options])).code;
}

/** Sends these OTLP requests to a listener, one trace after the other, and stops it. */
export async function throughTheListener(folder: string, file: string, requests: readonly object[]): Promise<number> {
  const { promise: listening, resolve } = Promise.withResolvers<string>();
  const print = (text: string): void => /http:\/\/127\.0\.0\.1:\d+/.exec(text)?.forEach(resolve);
  const args = ['listen', join(folder, file), '--listen', '0', '--quiet-period', '100ms', '--no-config'];
  const exited = runProgram({ ...verdictIo(), out: print, err: print }, args, '0');
  const [url, headers] = [await listening, { 'content-type': 'application/json' }];
  for (const [at, request] of requests.entries()) {
    await fetch(`${url}/v1/traces`, { method: 'POST', headers, body: JSON.stringify(request) });
    if (at < requests.length - 1) await untilChecked(url);
  }
  // The listener's own handler was added last.
  process.listeners('SIGTERM').at(-1)?.('SIGTERM');
  return exited;
}

async function untilChecked(url: string): Promise<void> {
  for (;;) {
    const { result } = (await (await fetch(`${url}/result.json`)).json()) as { result: { counts: ExitCodes } };
    if (result.counts['checked'] === result.counts['accepted']) return;
  }
}

/** Plays a grid whose one scenario has this trace. `traits` say what else its system is like. */
export async function throughTheGrid(
  contracts: readonly library.Contract[],
  trace: library.Trace,
  traits: Partial<Workload<null, Recording>> = {},
): Promise<number> {
  const recording = { scenario: { name: 'replay' }, played: { trace, stuck: null, broken: [] } };
  const play = { square: null, recordingFor: () => recording };
  const workload: Workload<null, Recording> = {
    isDeterministic: true,
    confirmsEachStage: false,
    placeOf: () => ({
      id: 'replay',
      operation: 'replay',
      replicas: '1',
      schedule: PLAIN,
      size: { steps: 1, replicas: 1 },
    }),
    async *play(squares) {
      yield* await Promise.resolve(squares.map(() => play));
    },
    playAlone: () => Promise.resolve([play]),
    stagesFor: () => Promise.resolve([{ name: 'replay', squaresFor: () => [null] }]),
    variationsFor: () => undefined,
    replay: () => Promise.resolve(),
    finish: () => Promise.resolve(),
    fixedTiming: () => undefined,
    close: () => Promise.resolve({ notes: [] }),
    ...traits,
  };
  return library.exitCodeOf((await playWorkload(workload, { contracts })).outcome);
}
