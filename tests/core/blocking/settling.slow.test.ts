// A blocked run is one paste from green.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { check } from '../../../harness/checking/driver/index.ts';
import { readBinding, type Contract } from '../../../harness/core/contract/index.ts';
import { BLOCKING, blockingNotes } from '../../../harness/core/verdict/index.ts';
import { wantedCalls } from '../../../harness/extras/calls/checker/index.ts';
import { readCalls, unitsIn } from '../../../harness/extras/calls/testing/call-shorthand.ts';
import { readDocument } from '../../../harness/notations/index.ts';
import { compileContract } from '../../../harness/sources/index.ts';
import { runIn, pasteSettlement } from '../../../harness/testing/cli/cases.ts';
import { events, EXAMPLES, fileOf, inFolder, textOf, type Example } from './examples.ts';

const checkIn = (folder: string, example: Example, ...flags: string[]) =>
  runIn(folder, ['check', fileOf(example), '--trace', 'trace.jsonl', '--no-config', ...flags]);

describe.each(Object.entries(EXAMPLES))('%s', (kind, example) => {
  const { givesUp } = BLOCKING[kind as keyof typeof EXAMPLES];

  test('a faulty trace does not pass', async () => {
    const { code, output } = await inFolder(example, textOf(example.faulty), (folder) => checkIn(folder, example));
    expect([code, output]).toEqual([3, expect.stringContaining(givesUp)]);
  });

  test('a correct trace passes once the printed line is pasted', async () => {
    await inFolder(example, textOf(example.correct), async (folder) => {
      const { code, output } = await checkIn(folder, example);
      expect([code, output]).toEqual([3, expect.stringContaining(givesUp)]);
      expect(pasteSettlement(folder, output)).toContain(`${example.key}: `);
      expect(await checkIn(folder, example)).toMatchObject({ code: 0 });
    });
  });
});

/** The exit codes before and after a paste, and the pasted lines. */
const settle = (example: Example, records = example.correct) =>
  inFolder(example, textOf(records), async (folder) => {
    const before = await checkIn(folder, example);
    const lines = pasteSettlement(folder, before.output);
    return [before.code, (await checkIn(folder, example)).code, lines.trim()];
  });

test('a binding that has the key already gets `accept`', async () => {
  const example = { ...EXAMPLES['other-words'], binding: 'messages:\n  ship: ship\n' };
  expect(await settle(example)).toEqual([3, 0, 'accept: { other-words: ["granted = yes"] }']);
});

test('one paste settles several findings', async () => {
  const example = {
    ...EXAMPLES['empty-loop'],
    diagram: EXAMPLES['empty-loop'].diagram.replace('Shop-)Depot', 'Shop->>Bank: charge\nShop-)Depot'),
  };
  const [before, after, lines] = await settle(
    example,
    events('Web>Shop order; Shop>Bank charge; Bank>Shop 500; Shop>Depot ship'),
  );
  expect([before, after, String(lines).split('\n').length]).toEqual([3, 0, 2]);
});

test('a first binding keeps the placeholder that separates the runs', async () => {
  const diagram = 'sequenceDiagram\nWeb-)Shop: order {sku}\nShop->>Bank: charge {sku}\nShop-)Depot: ship {sku}\n';
  const records = events(
    'Web>Shop order a; Web>Shop order b; Shop>Bank charge b; Bank>Shop 500; Shop>Bank charge a; Shop>Depot ship b; Shop>Depot ship a',
  );
  const example = { ...EXAMPLES['undrawn-error'], diagram };
  expect(await settle(example, records)).toEqual([3, 0, 'accept: { undrawn-error: ["charge {sku}"] }']);
});

test('`accept` settles only its subject, and `--sure` still fails it', async () => {
  const example = {
    ...EXAMPLES['undrawn-error'],
    diagram: 'sequenceDiagram\nShop->>Bank: charge\nShop->>Mail: send\n',
    binding: 'accept: { undrawn-error: [send] }\n',
  };
  const failing = (party: string) => events(`Shop>Bank charge; Shop>Mail send; ${party}>Shop 500`);
  await inFolder(example, textOf(failing('Mail')), async (folder) => {
    expect([(await checkIn(folder, example)).code, (await checkIn(folder, example, '--sure')).code]).toEqual([0, 3]);
    writeFileSync(join(folder, 'trace.jsonl'), textOf(failing('Bank')));
    expect((await checkIn(folder, example)).code).toBe(3);
  });
});

test('a second `accept` is printed with what the first has', async () => {
  const shared = {
    ...EXAMPLES['shared-event'],
    binding: `${EXAMPLES['shared-event'].binding}accept: { spare-reply: all }\n`,
  };
  const { output } = await inFolder(shared, textOf(shared.correct), (folder) => checkIn(folder, shared));
  expect(output).toContain('in place of its "accept":\n    accept: { spare-reply: all, shared-event: ["charge"] }');
});

test.each(['--html', '--junit', '--markdown'])('the report of %s has the line', async (flag) => {
  const example = EXAMPLES['undrawn-error'];
  await inFolder(example, textOf(example.faulty), async (folder) => {
    await checkIn(folder, example, flag, join(folder, 'report'));
    expect(readFileSync(join(folder, 'report'), 'utf8')).toContain('errors: note');
  });
});

test.each(['undrawn-error', 'other-words', 'changed-value', 'repeated-id', 'empty-loop', 'unknown-value'] as const)(
  'bind has the line for %s only as a comment',
  async (kind) => {
    const example = EXAMPLES[kind];
    await inFolder(example, textOf(example.faulty), async (folder) => {
      const bound = await runIn(folder, ['bind', 'flow.mmd', '--trace', 'trace.jsonl']);
      expect(bound.output).not.toContain('the sample conforms');
      expect((await checkIn(folder, example)).code).toBe(3);
      const file = join(folder, 'flow.bindings.yaml');
      const text = readFileSync(file, 'utf8').replace(/(?<=uncomment the following.*\n)[^]*/, (lines) =>
        lines.replace(/^# /gm, '').replace('granted = •••', 'granted = Fehler'),
      );
      writeFileSync(file, text);
      expect(await checkIn(folder, example)).toMatchObject({ code: 0 });
    });
  },
);

test.each(['empty-loop', 'unmatched-route', 'only-first-arrow', 'unreached-arrow'] as const)(
  '%s only informs in a part of the traffic',
  async (kind) => {
    const example = EXAMPLES[kind];
    const result = await inFolder(example, textOf(example.correct), (folder) => checkIn(folder, example, '--partial'));
    expect(result).toMatchObject({ code: 0 });
  },
);

test('changed-path: a locked test that now swallows an error does not pass, until it is accepted', () => {
  const text =
    'sequenceDiagram\nactor U\nU->>Shop: buy()\nShop->>Till: charge()\nopt a gift\nShop->>Stock: wrap()\nend\n';
  const contractOf = (binding: string, lock: NonNullable<Contract['lock']>): Contract =>
    compileContract(readDocument(text, 'flow.mmd').value[0]!, readBinding(binding, 'flow.bindings.yaml').value, {
      lock,
    }).value;
  const callsWith = (end: string) => {
    const outline = `test buys\n  Shop.buy\n    Till.charge\ntest gift\n  Shop.buy\n    Till.charge${end}\n    Stock.wrap`;
    const { units, drawn, declared } = wantedCalls([contractOf('{}', {})], unitsIn(outline));
    return readCalls(outline, { units, functions: [...drawn, ...declared], tests: [], absent: [], gaps: [] });
  };
  const { entry } = check(contractOf('{}', {}), callsWith('')).paths!;
  const blocked = check(contractOf('{}', { entry }), callsWith(' !Declined'));
  expect([blocked.outcome, blockingNotes(blocked).map(({ kind }) => kind)]).toEqual(['inconclusive', ['changed-path']]);
  expect(check(contractOf(blocked.settlement!.lines.join('\n'), { entry }), callsWith(' !Declined')).outcome).toBe(
    'conforms',
  );
});
