// One input has one outcome, whatever its size.
import { describe, expect, test } from '@jest/globals';
import * as library from '../../../harness/index.ts';
import { runIn } from '../../../harness/testing/cli/cases.ts';
import { allAre, contractIn, throughTheCli, throughTheLibrary } from './entry-points.ts';
import { events, EXAMPLES, inFolder, textOf, type Example } from './examples.ts';

const { check } = library;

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

/** The example with the binding that settles its correct trace. */
async function settled(example: Example): Promise<Example> {
  return inFolder(example, '', (folder) => {
    const contract = contractIn(folder, example);
    const trace = library.readTraceText(textOf(example.correct), 'trace', { contracts: [contract] }).value;
    const { lines } = check(contract, trace, { complete: true }).settlement!;
    return Promise.resolve({ ...example, binding: `${example.binding ?? ''}${lines.join('\n')}\n` });
  });
}

describe.each(Object.entries(EXAMPLES).filter(([, { source }]) => source === undefined))('%s', (_, example) => {
  describe.each([
    ['small', []],
    ['large', example.faulty.some((one) => 'seq' in one) ? NATIVE_NOISE : NOISE],
  ])('in a %s trace', (_size, noise) => {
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
  });
});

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
