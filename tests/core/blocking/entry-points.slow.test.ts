// One input has one outcome, whichever way it is checked, and whatever its size.
import { createReadStream, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { runProgram } from '../../../harness/cli/index.ts';
import * as library from '../../../harness/index.ts';
import { createMatcher } from '../../../harness/matcher/to-conform-to.ts';
import { BUILT_CLI } from '../../../harness/testing/cli/built-cli.ts';
import { runIn } from '../../../harness/testing/cli/cases.ts';
import { verdictIo } from '../../../harness/testing/index.ts';
import { events, EXAMPLES, fileOf, inFolder, textOf, type Example } from './examples.ts';

const { check, checkStream, createBatchChecker, judgeRun, verdictOfResult } = library;
const matcher = createMatcher(BUILT_CLI);

/** More events than are checked in memory. They are between other participants. */
const NOISE = events(Array.from({ length: 5_001 }, () => 'Cron>Janitor sweep').join('; '));
/** A trace cannot mix plain events with native ones. */
const NATIVE_NOISE = NOISE.map((_, at) => ({
  seq: at + 1,
  from: 'Cron',
  to: 'Janitor',
  kind: 'send',
  label: 'sweep',
  domain: 'cron',
  time: at,
}));
/** In one test or scenario, these only inform. */
const OF_ALL_TRAFFIC = ['empty-loop', 'unmatched-route', 'only-first-arrow'];

function contractIn(folder: string, example: Example): library.Contract {
  const [diagram] = library.readDocument(example.diagram, join(folder, fileOf(example))).value;
  const bindings =
    example.binding === undefined ? [] : library.readBinding(example.binding, 'flow.bindings.yaml').value;
  return library.compileContract(diagram!, bindings).value;
}

async function throughTheCli(folder: string, example: Example): Promise<Record<string, number>> {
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

async function throughTheLibrary(folder: string, example: Example): Promise<Record<string, number>> {
  const [contract, name] = [contractIn(folder, example), join(folder, 'trace.jsonl')];
  const options = { complete: true };
  const trace = library.readTraceText(readFileSync(name, 'utf8'), name, { contracts: [contract] }).value;
  const inMemory = await checkStream([contract], library.sourceOfTrace(trace, name), options);
  const indexed = await checkStream([contract], { name, bytes: () => createReadStream(name) }, options);
  const verdicts = {
    check: check(contract, trace, options),
    stream: inMemory.verdicts[0]!,
    'result of the stream': verdictOfResult(contract, inMemory.results[0]!),
    index: indexed.verdicts[0]!,
    'result of the index': verdictOfResult(contract, indexed.results[0]!),
    batch: verdictOfResult(contract, createBatchChecker([contract], options).check(trace)[0]!),
  };
  return Object.fromEntries(
    Object.entries(verdicts).map(([way, verdict]) => [`library: ${way}`, judgeRun([verdict]).exitCode]),
  );
}

const allAre = (codes: Record<string, number>, code: number): void => {
  expect(codes).toEqual(Object.fromEntries(Object.keys(codes).map((way) => [way, code])));
};

/** The example with the binding that settles its correct trace. */
async function settled(example: Example): Promise<Example> {
  return inFolder(example, '', (folder) => {
    const contract = contractIn(folder, example);
    const trace = library.readTraceText(textOf(example.correct), 'trace', { contracts: [contract] }).value;
    const { lines } = check(contract, trace, { complete: true }).settlement!;
    return Promise.resolve({ ...example, binding: `${example.binding ?? ''}${lines.join('\n')}\n` });
  });
}

describe.each(Object.entries(EXAMPLES).filter(([, { source }]) => source === undefined))('%s', (kind, example) => {
  describe.each([
    ['small', []],
    ['large', example.faulty.some((one) => 'seq' in one) ? NATIVE_NOISE : NOISE],
  ])('in a %s trace', (size, noise) => {
    const codesOf = (own: Example, records: readonly object[]) =>
      inFolder(own, textOf([...records, ...noise]), async (folder) => ({
        ...(await throughTheCli(folder, own)),
        ...(await throughTheLibrary(folder, own)),
      }));

    test('the faulty input is undecided everywhere', async () => {
      allAre(await codesOf(example, example.faulty), 3);
    });

    test('the settled input passes everywhere', async () => {
      allAre(await codesOf(await settled(example), example.correct), 0);
    });

    if (size === 'small')
      test('the matcher and the fuzzer agree', async () => {
        await inFolder(example, '', async (folder) => {
          const { pass } = matcher.call({}, example.faulty, join(folder, fileOf(example)));
          const system = {
            name: 'replay',
            scenarios: fc.constant(1),
            play: () => example.faulty as never,
          };
          const { outcome } = await library.fuzz({ contracts: [contractIn(folder, example)], system, runs: 1 });
          expect([pass, outcome]).toEqual(OF_ALL_TRAFFIC.includes(kind) ? [true, 'conforms'] : [false, 'inconclusive']);
        });
      });
  });
});

test.each(Object.entries(EXAMPLES).filter(([, { source }]) => source !== undefined))(
  '%s is undecided in its saved result',
  async (_, example) => {
    allAre(await inFolder(example, textOf(example.faulty), (folder) => throughTheCli(folder, example)), 3);
  },
);

test.each(['undrawn-error', 'other-words', 'changed-value', 'repeated-id', 'unknown-value'] as const)(
  '%s is found after thousands of correct runs',
  async (kind) => {
    const example = EXAMPLES[kind];
    const correct = {
      'undrawn-error': 'Web>Shop order; Shop>Bank charge; Bank>Shop charged; Shop>Depot ship',
      'other-words': 'Shop>Bank charge; Bank>Shop ok; Shop>Depot ship',
      'changed-value': 'Web>Shop order orderId=N amount=5; Shop>Bank charge orderId=N amount=5',
      'repeated-id': 'Web>Shop order orderId=N; Shop>Depot ship orderId=N',
      'unknown-value': 'Web>Shop order sku=sN; Shop>Depot ship sku=sN',
    }[kind];
    const runs = Array.from({ length: 3_000 }, (_, at) => events(correct.replaceAll('N', String(at + 10)))).flat();
    const codesOf = (records: readonly object[]) =>
      inFolder(example, textOf(records), async (folder) => ({
        ...(await throughTheCli(folder, example)),
        ...(await throughTheLibrary(folder, example)),
      }));
    allAre(await codesOf(runs), 0);
    allAre(await codesOf([...runs, ...example.faulty]), 3);
  },
);

test('an event without an ID may belong to a distant run, in a large trace too', async () => {
  const example = {
    ...EXAMPLES['stray-event'],
    diagram: 'sequenceDiagram\nWeb-)Shop: order\nopt gift\nShop-)Depot: wrap\nend\n',
    binding: `${EXAMPLES['stray-event'].binding}runs: once\n`,
  };
  const wrapped = Array.from(
    { length: 2_600 },
    (_, at) => `Web>Shop order order=${at + 1}; Shop>Depot wrap order=${at + 1}`,
  );
  const records = [{ kind: 'begin' }, ...events(['Web>Shop order order=0', ...wrapped, 'Shop>Depot wrap'].join('; '))];
  allAre(await inFolder(example, textOf(records), (folder) => throughTheLibrary(folder, example)), 0);
});

test('`sure` of the library fails what was assumed, as `--sure` does', async () => {
  const example = EXAMPLES['other-words'];
  const text = textOf(events('Shop>Bank charge; Bank>Shop 17; Shop>Depot ship'));
  await inFolder(example, text, async (folder) => {
    const [contract, trace] = [contractIn(folder, example), library.readTraceText(text, 'trace').value];
    const outcomes = [false, true].map((sure) => check(contract, trace, { complete: true, sure }).outcome);
    const { code } = await runIn(folder, ['check', 'flow.mmd', '--trace', 'trace.jsonl', '--sure']);
    expect([outcomes, code]).toEqual([['conforms', 'inconclusive'], 3]);
  });
});

test.each([
  ['', 3],
  ['accept: { cancelled-call: all }\n', 0],
])('listen agrees with check, with the binding %j', async (binding, expected) => {
  const example = EXAMPLES['cancelled-call'];
  await inFolder(example, textOf(example.faulty), async (folder) => {
    if (binding !== '') writeFileSync(join(folder, 'flow.bindings.yaml'), binding);
    let onUrl: (url: string) => void;
    const listening = new Promise<string>((resolve) => (onUrl = resolve));
    const print = (text: string): void => /http:\/\/127\.0\.0\.1:\d+/.exec(text)?.forEach(onUrl);
    const args = ['listen', join(folder, 'flow.mmd'), '--listen', '0', '--quiet-period', '200ms', '--no-config'];
    const exited = runProgram({ ...verdictIo(), out: print, err: print }, args, '0');
    const headers = { 'content-type': 'application/json' };
    await fetch(`${await listening}/v1/traces`, { method: 'POST', headers, body: JSON.stringify(example.faulty[0]) });
    // The listener's own handler was added last.
    process.listeners('SIGTERM').at(-1)?.('SIGTERM');
    allAre({ listen: await exited, ...(await throughTheCli(folder, example)) }, expected);
  });
});
