// Each kind of finding that blocks has a row, which gives one input to every entry point that can meet that kind.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { judge } from '../../../harness/checking/gate/index.ts';
import { verdictsOfShards } from '../../../harness/checking/shards/index.ts';
import type { BlockingKind } from '../../../harness/core/contract/index.ts';
import { faultRecordOf, type FaultEvent } from '../../../harness/core/trace/index.ts';
import { BLOCKING, blockingNotes } from '../../../harness/core/verdict/index.ts';
import { wantedCalls } from '../../../harness/extras/calls/checker/resolve/wanted.ts';
import { readCalls, unitsIn } from '../../../harness/extras/calls/testing/call-shorthand.ts';
import * as library from '../../../harness/index.ts';
import { createMatcher } from '../../../harness/matcher/to-conform-to.ts';
import { BUILT_CLI } from '../../../harness/testing/cli/built-cli.ts';
import { inCopyOf, runIn } from '../../../harness/testing/cli/cases.ts';
import {
  allAre,
  contractIn,
  throughShards,
  throughTheCli,
  throughTheFuzzer,
  throughTheGrid,
  throughTheLibrary,
  throughTheListener,
  type ExitCodes,
} from './entry-points.ts';
import { events, EXAMPLES, fileOf, inFolder, textOf, type Example } from './examples.ts';

const { check, judgeRun } = library;
const matcher = createMatcher(BUILT_CLI);

type Row = () => Promise<ExitCodes>;

const traceOf = (records: readonly object[], contract: library.Contract): library.Trace =>
  library.readTraceText(textOf(records), 'trace.jsonl', { contracts: [contract] }).value;

const isOtlp = ([first = {}]: readonly object[]): boolean => 'resourceSpans' in first;

/** A command that exports the spans in `trace.jsonl`, as a test with an SDK does. */
const exporter = (folder: string): string[] => [
  process.execPath,
  '-e',
  `fetch(process.env.OTEL_EXPORTER_OTLP_ENDPOINT + '/v1/traces', { method: 'POST', headers: { 'content-type': 'application/json' }, body: fs.readFileSync(${JSON.stringify(join(folder, 'trace.jsonl'))}) })`,
];

async function throughTheFaultFuzzer(folder: string, file: string): Promise<number> {
  const flags = ['--no-config', '--out', join(folder, 'out')];
  return (await runIn(folder, ['fuzz', file, ...flags, '--', ...exporter(folder)])).code;
}

/** One test or scenario sees only a part of the traffic, in which some kinds only inform. */
async function throughParts(folder: string, example: Example): Promise<ExitCodes> {
  const system = { name: 'replay', scenarios: fc.constant(1), play: () => example.faulty as never };
  const contract = contractIn(folder, example);
  const { outcome } = await library.fuzz({ contracts: [contract], system, runs: 1 });
  return {
    'library: fuzz': library.exitCodeOf(outcome),
    matcher: matcher.call({}, example.faulty, join(folder, fileOf(example))).pass ? 0 : 3,
  };
}

/** The entry points that read each kind of trace, besides `check` and `merge`. */
async function bySource(kind: BlockingKind, example: Example, folder: string): Promise<ExitCodes> {
  const { source, faulty } = example;
  const file = fileOf(example);
  if (isOtlp(faulty))
    return {
      listen: await throughTheListener(folder, file, faulty),
      'fuzz with a command': await throughTheFaultFuzzer(folder, file),
    };
  if (source === 'document') return { fuzz: await throughTheFuzzer(folder, file, '--no-config') };
  if (source !== undefined) return {};
  const contract = contractIn(folder, example);
  const ofAll = {
    ...(await throughTheLibrary(folder, example)),
    grid: await throughTheGrid([contract], traceOf(faulty, contract)),
  };
  const ofParts = {
    ...(await throughParts(folder, example)),
    fuzz: await throughTheFuzzer(folder, file, '--no-config'),
  };
  if (!('inPart' in BLOCKING[kind])) return { ...ofAll, ...ofParts };
  allAre(ofParts, 0);
  return ofAll;
}

/** The second shard has the correct trace, or events of other participants. */
const ofExample = (kind: BlockingKind, example: Example): Promise<ExitCodes> =>
  inFolder(example, textOf(example.faulty), async (folder) => {
    const other = example.source === undefined ? events('Cron>Janitor sweep') : example.correct;
    writeFileSync(join(folder, 'other.jsonl'), textOf(other));
    const shard = (trace: string): string[] => [fileOf(example), '--trace', trace];
    return {
      ...(await throughTheCli(folder, example)),
      ...(await throughShards(folder, shard('trace.jsonl'), shard('other.jsonl'))),
      ...(await bySource(kind, example, folder)),
    };
  });

/** The logs of a scenario with a fault, as the grid keeps them. `victim` is the run that the fault has hit. */
function underFault(kind: BlockingKind, victim: string): Row {
  const arrows =
    'Client->>Shop: place(orderId); Shop->>Bank: charge(orderId); Bank->>Bank: debit(orderId); Bank-->>Shop: approved(orderId); Shop-->>Client: paid(orderId); Shop-)Bank: notify(orderId)';
  const good = 'shop place; shop charge; bank debit; shop approved; shop paid; shop sent notify';
  const lines = [good, victim, good].flatMap((run, at) =>
    run.split('; ').map((line) => `${line} orderId=r${101 + at}`),
  );
  const logOf = (node: string): library.TraceText => ({
    source: `${node}.log`,
    text: lines
      .map((line, at) => `${new Date(Date.UTC(2027, 0, 1) + 10 * at).toISOString()} INFO ${line}\n`)
      .filter((line) => line.includes(`INFO ${node} `))
      .join('')
      .replaceAll(`INFO ${node} `, 'INFO '),
  });
  const strike: FaultEvent = {
    kind: 'disconnect',
    node: 'shop',
    detail: 'an arrow',
    ms: 100,
    log: 'shop.log',
    line: 1,
  };
  const record = faultRecordOf({
    nodes: { Shop: ['shop'], Bank: ['bank'] },
    groups: {},
    events: [strike, { ...strike, kind: 'heal', ms: 400 }],
    clients: (['before', 'victim', 'after'] as const).map((turn, at) => ({
      run: `r${101 + at}`,
      turn,
      exit: '0',
      ms: 500 * at,
    })),
  });
  const texts = [logOf('shop'), logOf('bank'), record];
  const example = {
    diagram: `sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`,
    faulty: [],
    correct: [],
    key: 'accept',
  };
  return () =>
    inFolder(example, textOf(events('Cron>Janitor sweep')), async (folder) => {
      for (const { source, text } of texts) writeFileSync(join(folder, source), text);
      const contract = contractIn(folder, example);
      const trace = library.readTraceTexts(texts, { contracts: [contract] }).value;
      const verdict = check(contract, trace);
      expect(blockingNotes(verdict).map((note) => note.kind)).toEqual([kind]);
      const args = ['flow.mmd', ...texts.flatMap(({ source }) => ['--trace', source])];
      return {
        library: judgeRun([verdict]).exitCode,
        grid: await throughTheGrid([contract], trace),
        check: (await runIn(folder, ['check', '--no-config', ...args])).code,
        ...(await throughShards(folder, args, ['flow.mmd', '--trace', 'trace.jsonl'])),
      };
    });
}

/** Each test is a shard. `locked` are the tests as the lock has them. */
function ofCalls(kind: BlockingKind, arrows: string, tests: readonly string[], locked?: readonly string[]): Row {
  const [diagram] = library.readDocument(
    `sequenceDiagram\nactor U\n${arrows.replaceAll('; ', '\n')}\n`,
    'flow.mmd',
  ).value;
  const contractOf = (lock?: library.Contract['lock']): library.Contract =>
    lock === undefined
      ? library.compileContract(diagram!, []).value
      : library.compileContract(diagram!, library.readBinding('{}', 'flow.bindings.yaml').value, { lock }).value;
  const callsOf = (some: readonly string[]): library.Trace => {
    const outline = some.map((one) => `test ${one.replace('; ', '\n  ').replaceAll('; ', '\n    ')}`).join('\n');
    const { units, drawn, declared } = wantedCalls([contractOf()], unitsIn(outline));
    return readCalls(outline, { units, functions: [...drawn, ...declared], tests: [], absent: [], gaps: [] });
  };
  return async () => {
    const contract = contractOf(locked && { entry: check(contractOf({}), callsOf(locked)).paths!.entry });
    const streamed = (some: readonly string[]) =>
      library.checkStream([contract], library.sourceOfTrace(callsOf(some), 'calls'));
    const verdict = check(contract, callsOf(tests));
    expect(blockingNotes(verdict).map((note) => note.kind)).toEqual([kind]);
    const parts = await Promise.all(tests.map((one) => streamed([one])));
    const shards = parts.map(({ results }) => ({ results: results.map((partition) => ({ partition, skipped: [] })) }));
    return {
      library: judgeRun([verdict]).exitCode,
      stream: judgeRun((await streamed(tests)).verdicts).exitCode,
      'two shards': judge({ contracts: [contract] }, verdictsOfShards([contract], shards)).run.exitCode,
    };
  };
}

/** Only a grid can meet these. The same system passes once the binding has the lines of the verdict. */
const ofGrid =
  (traits: Parameters<typeof throughTheGrid>[2]): Row =>
  () => {
    const example = { ...EXAMPLES['likely-typo'], binding: 'accept: { unmatched-route: all }' };
    return inFolder(example, '', async (folder) => {
      const contract = contractIn(folder, example);
      const trace = traceOf(events('Web>Shop order; Shop>Depot ship'), contract);
      expect(await throughTheGrid([contract], trace)).toBe(0);
      return { grid: await throughTheGrid([contract], trace, traits) };
    });
  };

/** Its spans pass. */
const SPANS = { ...EXAMPLES['cancelled-call'], binding: 'accept: { cancelled-call: all }\n' };

/** The fuzzer stops such a process itself. */
const withSurvivor: Row = () =>
  inFolder(SPANS, textOf(SPANS.faulty), async (folder) => {
    const pids = join(folder, 'pids');
    const command = ['sh', '-c', `sleep 60 & echo $! >>'${pids}'; exec "$@"`, 'sh', ...exporter(folder)];
    const args = ['flow.mmd', '--max-wait', '200ms', '--', ...command];
    try {
      return {
        check: (await runIn(folder, ['check', '--no-config', ...args])).code,
        ...(await throughShards(folder, args, ['flow.mmd', '--trace', 'trace.jsonl'])),
      };
    } finally {
      for (const pid of readFileSync(pids, 'utf8').trim().split('\n')) process.kill(Number(pid));
    }
  });

const BUY = 'U->>Shop: buy(); Shop->>Till: charge(); opt a gift; Shop->>Stock: wrap(); end';
const [BUYS, GIFT] = ['buys; Shop.buy; Till.charge', 'gift; Shop.buy; Till.charge; Stock.wrap'];

/** The kinds that have no example, because they need a system, its faults or recorded calls. */
const OTHER_ROWS: Record<Exclude<BlockingKind, keyof typeof EXAMPLES>, Row> = {
  'stopped-run': underFault('stopped-run', 'shop place; shop charge'),
  'lost-arrow': underFault('lost-arrow', 'shop place; shop charge; bank debit; shop approved; shop paid'),
  'early-arrow': underFault(
    'early-arrow',
    'shop place; shop charge; shop approved; bank debit; shop paid; shop sent notify',
  ),
  'changed-path': ofCalls('changed-path', BUY, [BUYS, GIFT.replace('charge', 'charge !Declined')], [BUYS, GIFT]),
  'early-return': ofCalls(
    'early-return',
    'U->>Editor: save(); Editor->>Disk: write(); opt write fails; Editor->>Alerts: report(); end; Editor->>Locks: release()',
    ['saves; Editor.save; Disk.write; Locks.release', 'fails; Editor.save; Disk.write !Full; Alerts.report'],
  ),
  'guessed-call': ofCalls('guessed-call', 'U->>Desk: close(id); Desk->>Accounts: Archives the account', [
    'closes; Desk.close; Accounts.destroy',
    'closes again; Desk.close; Accounts.destroy',
  ]),
  'refused-operation': ofGrid({ notPlayed: () => ['packing (the server returned 404)'] }),
  'unplayed-scenario': ofGrid({
    fixedTiming: () => 'it has no route for delays',
    fixedTimingKind: 'unplayed-scenario',
  }),
  'running-process': withSurvivor,
};

const ROWS = new Map<string, Row>([
  ...Object.entries(EXAMPLES).map(([kind, one]) => [kind, () => ofExample(kind as BlockingKind, one)] as const),
  ...Object.entries(OTHER_ROWS),
]);

test.each(Object.keys(BLOCKING))('%s has the exit code 3 at every entry point', async (kind) => {
  expect([...ROWS.keys()]).toContain(kind);
  allAre(await ROWS.get(kind)!(), 3);
});

describe('with spans', () => {
  const document = `\`\`\`mermaid\n${SPANS.diagram}\`\`\`\n\n\`\`\`sequence\nWeb->Shop: cancel\n\`\`\`\n`;

  test.each([
    ['a skipped diagram', { ...SPANS, file: 'flow.md', diagram: document }],
    [
      'an unread rule',
      { ...SPANS, diagram: `${SPANS.diagram}Note over Shop,Bank: never more than a few charges within a while\n` },
    ],
  ])('%s blocks every entry point', async (_, example) => {
    allAre(await ofExample('skipped-file', example), 3);
  });

  test('a field that only one trace has blocks the listener, whichever comes first', async () => {
    const request = (trace: string, attributes: string): object =>
      JSON.parse(
        JSON.stringify(SPANS.faulty[0])
          .replaceAll('a'.repeat(32), trace.repeat(32))
          .replaceAll('"attributes":[{"key":"http.', `"attributes":[${attributes}{"key":"http.`),
      ) as object;
    const amount = '{"key":"amount","value":{"intValue":"5"}},';
    const example = { ...SPANS, diagram: SPANS.diagram.replace(/POST \S+/g, '$& (amount)') };
    const codeOf = (...requests: object[]): Promise<number> =>
      inFolder(example, '', (folder) => throughTheListener(folder, 'flow.mmd', requests));
    expect(await codeOf(request('a', amount), request('b', ''))).toBe(3);
    expect(await codeOf(request('a', ''), request('b', amount))).toBe(3);
    expect(await codeOf(request('a', amount), request('b', amount))).toBe(0);
  });

  test('what the binding accepts passes the listener too', async () => {
    await inFolder(SPANS, textOf(SPANS.faulty), async (folder) => {
      const listen = await throughTheListener(folder, 'flow.mmd', SPANS.faulty);
      allAre({ listen, ...(await throughTheCli(folder, SPANS)) }, 0);
    });
  });
});

test('a write that another diagram draws blocks no entry point, and one that none draws blocks each', async () => {
  const codesOf = (diagrams: string): Promise<ExitCodes> =>
    inCopyOf(join(import.meta.dirname, 'testdata/two-writes'), async (folder) => {
      const writes =
        'Client>Shop POST /orders traceId=t; Shop>Db INSERT orders traceId=t; Shop>Db UPDATE stock traceId=t';
      writeFileSync(join(folder, 'trace.jsonl'), textOf(events(writes)));
      const args = [diagrams, '--trace', 'trace.jsonl'];
      return {
        check: (await runIn(folder, ['check', '--no-config', ...args])).code,
        ...(await throughShards(folder, args, args)),
        fuzz: await throughTheFuzzer(folder, diagrams, '--no-config'),
        grid: (await runIn(folder, ['conformance', diagrams, '--quick', '--config', 'asdrawn.config.yaml'])).code,
      };
    });
  allAre(await codesOf('d'), 0);
  allAre(await codesOf('d/order.mmd'), 3);
});

describe('a project', () => {
  const ORDER = 'Web>Shop order; Shop>Depot ship';
  const example = {
    diagram: 'sequenceDiagram\nWeb-)Shop: order\nShop-)Depot: ship\n',
    faulty: [],
    correct: [],
    key: '',
  };
  const SKIPPED = '```sequence\nWeb->Shop: cancel\n```\n';

  const codesWith = (files: Record<string, string>, flags: string[] = []): Promise<ExitCodes> =>
    inFolder(example, textOf(events(ORDER)), async (folder) => {
      for (const [name, text] of Object.entries({ 'asdrawn.config.yaml': 'version: 1', ...files }))
        writeFileSync(join(folder, name), text);
      const config = ['--config', join(folder, 'asdrawn.config.yaml')];
      const result = join(folder, 'result.json');
      const args = ['check', folder, '--trace', 'trace.jsonl', ...config, ...flags, '--save-result', result];
      return {
        check: (await runIn(folder, args)).code,
        merge: (await runIn(folder, ['merge', result, ...config])).code,
        fuzz: await throughTheFuzzer(folder, folder, ...config, ...flags),
      };
    });

  test('is blocked by a binding with a wrong file name', async () => {
    allAre(await codesWith({ 'flow.binding.yaml': 'forbid: ["Web->Shop: cancel"]' }), 3);
  });

  test('is blocked by a skipped diagram, until the config accepts or excludes it', async () => {
    allAre(await codesWith({ 'old.md': SKIPPED }), 3);
    for (const line of ['accept: { skipped-file: [old.md] }', 'exclude: [old.md]'])
      allAre(await codesWith({ 'old.md': SKIPPED, 'asdrawn.config.yaml': `version: 1\n${line}` }), 0);
  });

  test('has the same diagrams in the workers of the fuzzer', async () => {
    await inFolder(example, textOf(events(ORDER)), async (folder) => {
      writeFileSync(join(folder, 'a-draft.mmd'), 'sequenceDiagram\nWeb-)Shop: order\nShop-)Bank: charge\n');
      writeFileSync(join(folder, 'asdrawn.config.yaml'), 'version: 1\nexclude: [a-draft.mmd]');
      expect(await throughTheFuzzer(folder, folder, '--config', 'asdrawn.config.yaml')).toBe(0);
      const args = [BUILT_CLI, 'fuzz', '.', '--system', 'system.cjs', '--runs', '2', '--jobs', '2'];
      expect(spawnSync(process.execPath, args, { cwd: folder }).status).toBe(0);
    });
  });

  test('is not blocked by a skipped diagram if another was asked for', async () => {
    allAre(
      await codesWith({ 'old.md': `${SKIPPED}\n# Order\n\n\`\`\`mermaid\n${example.diagram}\`\`\`\n` }, [
        '--diagram',
        'Order',
      ]),
      0,
    );
  });

  test('is blocked by a skipped diagram beside an expected failure', async () => {
    const { check: code, merge } = await codesWith({
      'old.md': SKIPPED,
      'wrong.mmd': 'sequenceDiagram\nWeb-)Shop: order\nShop-)Bank: charge\n',
      'asdrawn.config.yaml': 'version: 1\nexpectedFailures: [{ diagram: wrong.mmd, reason: not built yet }]',
    });
    expect([code, merge]).toEqual([3, 3]);
  });
});

describe('two shards have the exit code of one check', () => {
  const PAY = 'Web-)Shop: order(orderId, amount); Shop-)Bank: charge(orderId, amount)';
  const paid = (id: number, order: string, charge = order): string =>
    `Web>Shop order orderId=${id} ${order}; Shop>Bank charge orderId=${id} ${charge}`.replaceAll(' ;', ';').trim();
  const GIFTS =
    'Web-)Shop: order(orderId, card); opt gift; Shop-)Depot: wrap(orderId, card); end; Shop-)Depot: ship(orderId)';
  const gift = 'Web>Shop order orderId=1 card=a; Shop>Depot wrap orderId=1 card=a; Shop>Depot ship orderId=1';
  const CHECKED =
    'Web-)Shop: order(orderId, amount); opt amount > 100; Shop-)Risk: review(orderId); end; Shop-)Depot: ship(orderId)';

  test.each([
    ['a field is misspelt in one', 3, PAY, paid(1, 'amount=5'), paid(2, 'amout=5', 'amout=6')],
    ['a field is absent from one', 3, PAY, paid(1, 'amount=5'), paid(2, '')],
    ['one arrow lacks a field in one', 3, PAY, paid(1, 'amount=5'), paid(2, 'amount=5', '')],
    [
      'the field of a condition is absent from one',
      3,
      CHECKED,
      'Web>Shop order orderId=1 amount=5; Shop>Depot ship orderId=1',
      'Web>Shop order orderId=2; Shop>Depot ship orderId=2',
    ],
    [
      'the field of a constant is absent from one',
      3,
      PAY.replace('amount)', 'tries=1)').replace(', amount', ''),
      paid(1, 'tries=1', ''),
      paid(2, ''),
    ],
    ['both have the same ID', 3, PAY, paid(1, 'amount=5'), paid(1, 'amount=5')],
    ['both have the field', 0, PAY, paid(1, 'amount=5'), paid(2, 'amount=6')],
    ['neither has the field', 0, PAY, paid(1, ''), paid(2, '')],
    ['an absent field is drawn only once', 0, PAY.replace(', amount', ''), paid(1, '', 'amount=5'), paid(2, '')],
    [
      'the binding lets a field be absent',
      0,
      PAY,
      paid(1, 'amount=5'),
      paid(2, ''),
      'parameters: { amount: { same: false } }',
    ],
    ['only one takes a branch', 0, GIFTS, gift, 'Web>Shop order orderId=2 card=b; Shop>Depot ship orderId=2'],
    [
      'only one takes a branch that needs a field',
      0,
      GIFTS,
      gift,
      'Web>Shop order orderId=2; Shop>Depot ship orderId=2',
    ],
    [
      'only one takes a loop',
      0,
      'Web-)Shop: order; loop for each item; Shop-)Stock: reserve; end; Shop-)Depot: ship',
      'Web>Shop order; Shop>Depot ship',
      'Web>Shop order; Shop>Stock reserve; Shop>Depot ship',
    ],
  ] as [string, number, string, string, string, string?][])(
    'if %s',
    async (...[, code, arrows, first, second, binding]) => {
      const diagram = `sequenceDiagram\n${arrows.replaceAll('; ', '\n')}\n`;
      const example = { diagram, faulty: [], correct: [], key: '', ...(binding !== undefined && { binding }) };
      await inFolder(example, textOf(events(`${first}; ${second}`)), async (folder) => {
        const shard = (name: string, text: string): string[] => {
          writeFileSync(join(folder, name), textOf(events(text)));
          return ['flow.mmd', '--trace', name];
        };
        const shards = await throughShards(folder, shard('first.jsonl', first), shard('second.jsonl', second));
        allAre({ ...(await throughTheCli(folder, example)), ...shards }, code);
      });
    },
  );
});
