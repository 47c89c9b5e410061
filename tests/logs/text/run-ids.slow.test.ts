/** The ID of a log's runs is found before any check. Each correct log that must not block has a faulty neighbor. */
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { testCases } from '../../../harness/testing/cli/cases.ts';
import { checked, exitOf, isoAt, logOf, withWritten, type Files } from '../../../harness/testing/cli/written-logs.ts';

describe('cases', () => {
  testCases(join(import.meta.dirname, 'run-ids'));
});

const STEPS = ['reserve', 'capture', 'ship'];
const flowWith = (bracket: string): string => STEPS.map((name, at) => `Shop->>P${at}: ${name}${bracket}`).join('; ');
const FLOW = flowWith('');
/** `reserve 1; capture 1` with the fields that `fieldsOf` gives each number. */
const linesOf = (steps: string, fieldsOf: (id: number) => string): string[] =>
  steps.split('; ').map((step) => step.replace(/\d+/, (id) => fieldsOf(Number(id))));
const runOf = (id: number): string => STEPS.map((name) => `${name} ${id}`).join('; ');
const CORRECT = `${runOf(1)}; ${runOf(2)}`;
const OVERLAPPING = 'reserve 1; reserve 2; capture 2; capture 1; ship 1; ship 2';
const CROSSED = `${runOf(1)}; reserve 2; capture 1; ship 2`;

describe('the same runs in every form', () => {
  type Step = readonly [name: string, id: number];
  const inText = (write: (step: Step) => string) => (steps: readonly Step[]) => logOf(steps.map(write));
  const FORMS: readonly (readonly [name: string, write: (steps: readonly Step[]) => Files])[] = [
    ['id', inText(([name, id]) => `${name} id=${id}`)],
    ['order', inText(([name, id]) => `${name} order ${id}`)],
    ['orderId', inText(([name, id]) => `${name} for order #${id}`)],
    [
      'orderId',
      (steps) => ({
        'app.log': steps.map(([msg, orderId], at) =>
          JSON.stringify({ time: isoAt(at + 1), level: 'info', msg, orderId }),
        ),
      }),
    ],
  ];
  const FAULTS: Record<string, (run: readonly Step[], at: number) => readonly Step[]> = {
    doubled: (run, at) => run.toSpliced(at, 0, ...run.slice(at, at + 1)),
    dropped: (run, at) => run.toSpliced(at, 1),
    swapped: (run, at) => run.toSpliced(at % 2, 2, ...run.slice(at % 2, (at % 2) + 2).reverse()),
  };

  /** Each turn says which of the unfinished runs takes its next step. */
  function interleaved(runs: readonly (readonly Step[])[], turns: readonly number[]): Step[] {
    const left = runs.map((run) => [...run]);
    return runs.flat().flatMap((_, at) => {
      const open = left.filter(({ length }) => length > 0);
      return open[(turns[at] ?? 0) % open.length]?.splice(0, 1) ?? [];
    });
  }

  const samples = fc.record({
    ids: fc.uniqueArray(fc.integer({ min: 1, max: 99_999 }), { minLength: 2, maxLength: 4 }),
    turns: fc.array(fc.nat(3), { minLength: 13, maxLength: 13 }),
    fault: fc.constantFrom(...Object.values(FAULTS)),
    faulty: fc.nat(3),
    at: fc.nat(2),
  });

  test('the correct log passes, and a doubled, dropped or swapped step never does', () =>
    fc.assert(
      fc.property(samples, async ({ ids, turns, fault, faulty, at }) => {
        const runs = ids.map((id) => STEPS.map((name): Step => [name, id]));
        const broken = runs.map((run, index) => (index === faulty % runs.length ? fault(run, at) : run));
        const settings = FORMS.flatMap(([name, write]) =>
          [FLOW, flowWith(`(${name})`)].flatMap((flow) => [[], turns].map((order) => ({ flow, write, order }))),
        );
        for (const { flow, write, order } of settings) {
          const [good, bad] = [write(interleaved(runs, order)), write(interleaved(broken, order))];
          expect({ flow, good, code: await exitOf(flow, good) }).toEqual({ flow, good, code: 0 });
          expect({ flow, bad, code: String(await exitOf(flow, bad)) }).toEqual({
            flow,
            bad,
            code: expect.stringMatching(/^[13]$/),
          });
        }
      }),
      { numRuns: 8 },
    ));
});

const uuidOf = (id: number): string => `4be1a0c7-52d9-4e13-9a44-0c7d81f2b36${id}`;

test.each([
  ['a field', (id: number) => `order_id=${id}`, 1],
  ['a UUID in any field', (id: number) => `ref=${uuidOf(id)}`, 1],
  ['a UUID without a name', (id: number) => `[${uuidOf(id)}]`, 1],
  ['an ID beside that of a user and a host', (id: number) => `userId=5 hostId=3 orderId=${id}`, 1],
  ['an ID beside one trace ID for all', (id: number) => `traceId=abc1 orderId=${id}`, 1],
  ['a word before a number', (id: number) => `order ${id}`, 3],
  ['a field that is no ID by its name', (id: number) => `job=${id}`, 3],
])('%s separates runs', async (_, fieldsOf, crossed) => {
  const codeOf = (steps: string): Promise<number> => exitOf(FLOW, logOf(linesOf(steps, fieldsOf)));
  expect([await codeOf(CORRECT), await codeOf(OVERLAPPING), await codeOf(CROSSED)]).toEqual([0, 0, crossed]);
});

test('the verdict names the ID, and the binding can choose another or none', async () => {
  const log = logOf(linesOf(CROSSED, (id) => `orderId=${id}`));
  expect((await checked(FLOW, logOf(linesOf(CORRECT, (id) => `orderId=${id}`)))).output).toContain(
    'separated by "orderId"',
  );
  expect(await exitOf(FLOW, log, 'instance: traceId')).toBe(0);
});

test('two IDs that split the lines differently block until the binding names one', async () => {
  const log = logOf(linesOf(CORRECT, (id) => `requestId=r${id} orderId=7`));
  const naming = (name: string): Promise<number> =>
    exitOf(FLOW, log, `{ parameters: { run: ${name} }, instance: run }`);
  const { code, output } = await checked(FLOW, log);
  expect([code, await naming('requestId'), await naming('orderId')]).toEqual([3, 0, 3]);
  expect(output).toContain('"requestId" and "orderId" split');
});

test.each([
  [FLOW, 'storeId=4', 0],
  [FLOW, 'region_id=eu1 merchantId=9', 0],
  [FLOW, 'orderId=4', 3],
  [FLOW, 'parcelId=4', 3],
  [FLOW, 'storeId=4 orderId=4', 3],
  [FLOW, 'storeId=4 orderId=#', 0],
  [FLOW, 'storeId=4 for order #', 0],
  [FLOW, 'orderId=4 paymentId=#', 3],
  [FLOW.replace('reserve', 'reserve store'), 'storeId=4', 3],
  [FLOW.replace('reserve', 'reserve store'), 'storeId=#', 0],
  [FLOW.replace('reserve', 'reserve store'), 'storeId=4 orderId=#', 0],
])('two runs of %s with %s in every line exit with %d', async (flow, fields, code) => {
  const first = String(/: ([^;]+)/.exec(flow)?.[1]);
  const lines = linesOf(CORRECT, (id) => fields.replace('#', String(id))).map((line) => line.replace('reserve', first));
  expect(await exitOf(flow, logOf(lines))).toBe(code);
});

test('a value of one line, or one that changes within runs, makes no correct log violate', async () => {
  const withField = (valueOf: (at: number) => string): Files =>
    logOf([...STEPS, ...STEPS, ...STEPS].map((name, at) => `${name} ${valueOf(at)}`));
  expect(
    await exitOf(
      FLOW,
      withField((at) => `lineId=${at}`),
    ),
  ).toBe(0);
  expect(
    await exitOf(
      FLOW,
      withField((at) => `workerId=${at % 2}`),
    ),
  ).toBe(0);
  expect(
    await exitOf(
      FLOW,
      withField((at) => `shardId=${at % 2}`),
    ),
  ).toBe(3);
});

test("a secret's value is not shown as the ID of a run", async () => {
  const { code, output } = await checked(FLOW, logOf(linesOf(CROSSED, (id) => `sessionId=hunter2x${id}`)));
  expect([code, output.includes('hunter2x')]).toEqual([1, false]);
});

test.each(['token', 'card', 'pin', 'ssn', 'phone', 'iban'])('nor is that of the field %s', async (name) => {
  const steps = `${CORRECT}; reserve 3; ship 3; capture 3`;
  const { code, output } = await checked(FLOW, logOf(linesOf(steps, (id) => `${name}=41117${id}`)));
  expect([code, output.includes('41117')]).toEqual([1, false]);
});

describe('a large log', () => {
  const runsOf = (length: number): string => Array.from({ length }, (_, at) => runOf(at + 10)).join('; ');
  const [some, many] = [runsOf(1000), runsOf(15_000)];
  const codeOf = (last: string, fieldsOf: (id: number) => string, first = many): Promise<number> =>
    exitOf(FLOW, logOf(linesOf(`${first}; ${last}`, fieldsOf)));

  test.each([
    [OVERLAPPING, 0],
    [CROSSED, 1],
    [runOf(10), 3],
    ['reserve; capture; ship', 0],
  ])('that ends with "%s" exits with %d', async (last, code) => {
    expect(await codeOf(last, (id) => `orderId=${id}`)).toBe(code);
  });

  test('has two IDs that differ only at its end', async () => {
    const withOrder = (orderOf: (id: number) => number): Promise<number> =>
      codeOf(CORRECT, (id) => `paymentId=p${id} orderId=${orderOf(id)}`);
    expect([await withOrder((id) => id), await withOrder((id) => Math.max(id, 2))]).toEqual([0, 3]);
  });

  test('takes the ID that its last lines still have', async () => {
    const fieldsOf = (id: number): string => (id < 10 ? `requestId=r${id}` : `requestId=r${id} orderId=${id}`);
    expect([await codeOf(OVERLAPPING, fieldsOf, some), await codeOf(CROSSED, fieldsOf, some)]).toEqual([0, 1]);
  });

  test('lists IDs only at its end', async () => {
    const lines = [...linesOf(some, (id) => `orderId=${id}`), 'reserve orderIds=[1,2]', 'capture orderId=1'];
    expect(await exitOf(FLOW, logOf([...lines, 'ship orderId=1']))).toBe(3);
  });

  test('has no value twice in its first lines', async () => {
    const ids = Array.from({ length: 3000 }, (_, at) => at);
    const linesFor = (name: string, own: readonly number[]): string[] => own.map((id) => `${name} orderId=${id}`);
    const codes = [
      await exitOf('A->>B: capture', logOf(linesFor('capture', ids))),
      await exitOf('A->>B: capture', logOf(linesFor('capture', [...ids, 2500]))),
      await exitOf(FLOW, logOf(STEPS.flatMap((name) => linesFor(name, ids)))),
    ];
    expect(codes).toEqual([0, 3, 0]);
  });

  test('has its IDs in words too', async () => {
    expect(await codeOf(OVERLAPPING, (id) => `for order ${id}`)).toBe(0);
  });

  test('has a label in another form only at its end', async () => {
    const lines = [...Array.from({ length: 45_000 }, () => 'idle'), 'reserve', 'sent receipt'];
    expect(await exitOf('A->>B: reserve; A->>C: send receipt', logOf(lines))).toBe(0);
  });
});

test.each([
  [flowWith('(orderId)'), 3],
  [FLOW, 3],
])('a list of IDs in one line leaves the runs of %s in doubt', async (flow, code) => {
  const lines = ['reserve orderIds=[1,2]', ...linesOf('capture 1; capture 2; ship 1; ship 2', (id) => `orderId=${id}`)];
  expect(await exitOf(flow, logOf(lines))).toBe(code);
});

test.each([
  [FLOW, ['reserve orders 1, 2', 'capture order 1', 'capture order 2', 'ship order 1', 'ship order 2'], 3],
  [flowWith('(id)'), ['reserve id=[1,2]', 'capture id=1', 'capture id=2', 'ship id=1', 'ship id=2'], 3],
  ['A->>B: reserve; loop each; A->>B: ship; end', ['reserve itemIds=[1,2]', 'ship itemId=1', 'ship itemId=2'], 0],
  [FLOW, linesOf(CORRECT, (id) => `simulated ${id}`), 3],
  [FLOW, linesOf(CORRECT, (id) => `pending ${id}`), 3],
  [FLOW, linesOf(CORRECT, (id) => `for booking ${id}`), 0],
  [flowWith('(amount)'), linesOf(CORRECT, (id) => `amount=5 orderId=${id}`), 0],
  [flowWith('(amount)'), linesOf(CROSSED, (id) => `amount=5 orderId=${id}`), 1],
])('%s with %j exits with %d', async (flow, lines, code) => {
  expect(await exitOf(flow, logOf(lines))).toBe(code);
});

test.each(['order_id=', 'req.orderID=', 'for order '])('"%s" is another spelling of "orderId="', async (other) => {
  const codeOf = (steps: string): Promise<number> =>
    exitOf(
      FLOW,
      logOf(
        linesOf(steps, (id) => `orderId=${id}`).map((line) => line.replace('capture orderId=', `capture ${other}`)),
      ),
    );
  expect([await codeOf(OVERLAPPING), await codeOf(CROSSED)]).toEqual([0, 1]);
});

test('`instance` may name a drawn field without declaring it', async () => {
  const codeOf = (steps: string): Promise<number> =>
    exitOf(flowWith('(order)'), logOf(linesOf(steps, (id) => `order ${id}`)), 'instance: order');
  expect([await codeOf(OVERLAPPING), await codeOf(CROSSED)]).toEqual([0, 1]);
});

test.each([
  ['no backlog, capture', 0],
  ['no capture; going on', 3],
  ['capture; no response', 3],
  ['no funds; capture skipped', 3],
  ['capture [failure_code] => [amount] => 5', 0],
  ['capture {\n    [failure_code] => \n    [amount] => 5', 0],
  ['capture {\n    [failure_code] => card_declined\n    [amount] => 5', 3],
])('the line %j exits with %d', async (line, code) => {
  expect(await exitOf(FLOW, logOf(['reserve', line, 'ship']))).toBe(code);
});

test.each([
  ['try', 'tried', 0],
  ['withhold', 'withheld', 0],
  ['sync', 'synced', 0],
  ['cancel', 'canceled', 0],
  ['cancel', 'cancelling', 0],
  ['stores', 'stored', 0],
  ['strip', 'striped', 3],
  ['stored', 'storing', 3],
])('the label "%s disk" and the line "%s disk" exit with %d', async (label, word, code) => {
  expect(await exitOf(`A->>B: open; A->>B: ${label} disk`, logOf(['open', `${word} disk`]))).toBe(code);
});

test('numbered receivers are distinguished in every line of a shape', async () => {
  const flow = 'C->>Node1: prepare; C->>Node2: prepare';
  const codeOf = (nodes: string): Promise<number> =>
    exitOf(flow, logOf(Array.from(nodes, (node) => `sending prepare to Node${node}`)));
  expect([await codeOf('1212121212'), await codeOf('1212121211')]).toEqual([0, 1]);
});

test('the next token of get-log-events names the command that has none', async () => {
  const events = STEPS.map((message, at) => ({ timestamp: Date.parse(isoAt(at)), message, ingestionTime: 1 }));
  const { code, output } = await checked(FLOW, { 'app.json': [JSON.stringify({ events, nextForwardToken: 'f/1' })] });
  expect([code, output]).toEqual([3, expect.stringContaining('filter-log-events')]);
});

describe('review', () => {
  const log = logOf(
    [1, 3, 5].flatMap((id) => [
      ...[`begin job ${id}`, `begin job ${id + 1}`],
      ...[`state of ${id + 1} restored`, `state of ${id} restored`],
      ...[`end job ${id}`, `end job ${id + 1}`],
    ]),
  );
  const flow = 'A->>B: begin; B->>C: load; B->>A: end';
  const bindingAfter = (...rounds: readonly string[][]): Promise<string> =>
    withWritten(flow, log, async ({ run, binding }) => {
      for (const answers of rounds) await run('review', ...answers.flatMap((one) => ['--answer', one]));
      return `${binding()}exit ${(await run('check')).code}`;
    });

  test.each([
    [[['2=1', '3=3', '4=5', 'run=5']]],
    [[['2=1', '4=5', 'run=5'], ['3=3']]],
    [[['2=1', '4=5', 'run=5'], ['3=restored']]],
  ])('writes the chosen ID into every phrase after %j', async (rounds) => {
    expect(await bindingAfter(...rounds)).toMatch(/load: \{ line: '[^']*\{\w+\}[^]*exit 0$/);
  });

  test('run=none also keeps check from finding an ID', () =>
    withWritten(FLOW, logOf(linesOf(CROSSED, (id) => `orderId=${id}`)), async ({ run }) => {
      await run('review', '--answer', 'all', '--answer', 'run=none');
      expect((await run('check')).code).toBe(0);
    }));

  test('`all` keeps the ID that bind has proposed', () => {
    const lines = [31, 52, 73].flatMap((id) => [
      ...[`assigned partition=${id}`, `assigned partition=${id + 7}`],
      ...[`checkpoint of p-${id + 7} was loaded`, `checkpoint of p-${id} was loaded`],
      ...[`revoked partition=${id}`, `revoked partition=${id + 7}`],
    ]);
    const drawn = 'K->>C: assigned (partition); C->>S: load checkpoint (partition); K->>C: revoked (partition)';
    return withWritten(drawn, logOf(lines), async ({ run, binding }) => {
      await run('bind');
      const proposed = /# +(\{ line: '.*\{\w+\}.*' \})/.exec(binding())?.[1];
      await run('review', '--answer', 'all');
      expect([binding(), (await run('check')).code]).toEqual([expect.stringContaining(`(partition): ${proposed}`), 0]);
    });
  });
});
