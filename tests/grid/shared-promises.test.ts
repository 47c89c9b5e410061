// The grid of nodes and `fuzz -- COMMAND` each have their own check of a fault. Here both get the same simulated shops.
import { describe, expect, test } from '@jest/globals';
import { faultRecordOf, type FaultEvent } from '../../harness/core/trace/index.ts';
import { readBaseline, searchFaults, type SearchOptions } from '../../harness/extras/spans/faults/index.ts';
import { INJECTED } from '../../harness/extras/spans/inject/index.ts';
import { simulateRun, type Handler, type Suite } from '../../harness/extras/spans/testing/faulty-system.ts';
import { check, compileContract, readBinding, readDocument, readTraceTexts } from '../../harness/index.ts';

/** The calls of a shop return whether they succeeded. The receiver makes one write for all attempts with the same key. */
interface Calls {
  readonly charge: (key?: string) => boolean;
  readonly book: (key?: string) => boolean;
  readonly crash: () => never;
}

/** Handles one order, and returns whether it confirms it. */
type Shop = (calls: Calls) => boolean;

interface Case {
  readonly shop: Shop;
  /** Whether the diagram draws the failure of each call, and `once per` on the charge. */
  readonly draws?: 'failures' | 'once';
  /** The outcome of both, unless `grid` says otherwise. */
  readonly outcome: 'conforms' | 'violates';
  /** The grid blocks on a recovery that is not drawn, where `fuzz` decides. It never gives the opposite outcome. */
  readonly grid?: 'inconclusive';
}

const again = (attempt: () => boolean): boolean => attempt() || attempt();
const inOrder: Shop = ({ charge, book }) => charge() && book();
const withoutKey: Shop = ({ charge, book }) => again(() => charge()) && again(() => book('k'));

const CASES: Readonly<Record<string, Case>> = {
  'retries with the same key': {
    shop: ({ charge, book }) => again(() => charge('k')) && again(() => book('k')),
    outcome: 'conforms',
  },
  'reports a failure that is drawn': { shop: inOrder, draws: 'failures', outcome: 'conforms' },
  'reports a failure that is not drawn': { shop: inOrder, outcome: 'conforms', grid: 'inconclusive' },
  'retries without a key': { shop: withoutKey, outcome: 'violates', grid: 'inconclusive' },
  'retries without a key, against "once per"': { shop: withoutKey, draws: 'once', outcome: 'violates' },
  'confirms although its last call failed': {
    shop: ({ charge, book }) => again(() => charge('k')) && (book(), true),
    outcome: 'violates',
  },
  'confirms although a failure is drawn': {
    shop: ({ charge, book }) => charge() && (book(), true),
    draws: 'failures',
    outcome: 'violates',
  },
  'books a charge that failed, and confirms': { shop: ({ charge, book }) => (charge(), book()), outcome: 'violates' },
  'books a charge that failed, and reports the failure': {
    shop: ({ charge, book }) => [charge(), book()].every(Boolean),
    outcome: 'violates',
    grid: 'inconclusive',
  },
  'crashes on a failure': { shop: (calls) => inOrder(calls) || calls.crash(), outcome: 'violates' },
};

function contractOf(arrows: readonly string[], binding?: string) {
  const [diagram] = readDocument(
    ['sequenceDiagram', 'actor User', ...arrows].join('\n').replaceAll('; ', '\n'),
    'buy.mmd',
  ).value;
  return compileContract(diagram!, binding === undefined ? [] : readBinding(binding, 'buy.bindings.yaml').value).value;
}

async function outcomeOfFuzz({ shop, draws }: Case): Promise<string> {
  const call = (to: string, path: string): string =>
    `Shop->>${to}: POST ${path}; ${draws === 'failures' ? 'break error; Shop-->>User: 502; end; ' : ''}${to}-->>Shop: 200`;
  const arrows = ['User->>Shop: POST /buy', call('Bank', '/charges'), call('Ledger', '/entries'), 'Shop-->>User: 201'];
  const handler: Handler = (service) => {
    const calling = (text: string) => (key?: string) => service.ok(text, key === undefined ? {} : { key });
    const [charge, book] = [calling('bank POST /charges'), calling('ledger POST /entries')];
    return shop({ charge, book, crash: () => service.crash() }) ? 201 : 502;
  };
  const suite: Suite = { requests: Array.from({ length: 8 }, () => ['shop POST /buy', handler]) };
  const baselines = readBaseline([contractOf(arrows)], simulateRun(suite, []));
  const play: SearchOptions['play'] = (plans) => {
    const { trace, injection } = simulateRun(suite, plans);
    const crashes = injection.crashes.map((crash) => ({ ...crash, message: INJECTED }));
    return Promise.resolve({ trace, injection: { ...injection, crashes } });
  };
  return (await searchFaults({ baselines, seed: 1, play })).outcome;
}

/** The first attempt of this call loses its request or its reply. */
type Loss = readonly [call: 'charge' | 'book', lost: 'request' | 'reply'];
const LOSSES = (['charge', 'book'] as const).flatMap((call): Loss[] => [
  [call, 'request'],
  [call, 'reply'],
]);

/** The lines of one order, each with its writer. The shop has crashed if it gives no answer. */
function linesOf(shop: Shop, loss?: Loss): readonly (readonly [string, string])[] {
  const lines: [string, string][] = [['shop', 'buy']];
  const [tried, keys] = [new Set<string>(), new Set<string>()];
  const calling = (call: Loss[0], node: string, write: string, reply: string) => (key?: string) => {
    const lost = loss?.[0] === call && !tried.has(call) ? loss[1] : undefined;
    tried.add(call);
    lines.push(['shop', call]);
    if (lost === 'request') return false;
    if (key === undefined || !keys.has(call + key)) lines.push([node, write]);
    keys.add(call + String(key));
    if (lost === undefined) lines.push(['shop', reply]);
    return lost === undefined;
  };
  const crash = (): never => {
    throw new Error('crash');
  };
  const [charge, book] = [calling('charge', 'bank', 'debit', 'approved'), calling('book', 'ledger', 'append', 'noted')];
  try {
    lines.push(['shop', shop({ charge, book, crash }) ? 'paid' : 'failed']);
  } catch {
    lines.push(['shop', 'exit']);
  }
  return lines;
}

function outcomeOfScenario({ shop, draws }: Case, loss: Loss): string {
  const failure = draws === 'failures' ? ['break error; Shop-->>User: failed(id); end'] : [];
  const once = draws === 'once' ? ['Note over Bank: once per id'] : [];
  const contract = contractOf(
    [
      ...['User->>Shop: buy(id); Shop->>Bank: charge(id)', ...failure, 'Bank->>Bank: debit(id)', ...once, ...failure],
      ...['Bank-->>Shop: approved(id); Shop->>Ledger: book(id)', ...failure, 'Ledger->>Ledger: append(id)', ...failure],
      'Ledger-->>Shop: noted(id); Shop-->>User: paid(id)',
    ],
    draws === 'failures' ? 'messages: { failed: { line: failed } }' : undefined,
  );
  const lines = [linesOf(shop), linesOf(shop, loss), linesOf(shop)]
    .flatMap((run, at) => run.map(([node, word]) => ({ node, text: `${word} id=r${101 + at}` })))
    .map(({ node, text }, at) => ({ node, text: `${new Date(1.8e12 + 10 * at + 1).toISOString()} INFO ${text}\n` }));
  const logs = [...Map.groupBy(lines, ({ node }) => node)].map(([node, own]) => ({
    source: `${node}.log`,
    text: own.map(({ text }) => text).join(''),
  }));
  const strike: FaultEvent = { kind: 'disconnect', node: 'shop', detail: loss[0], ms: 100, log: 'shop.log', line: 1 };
  const exits = lines.filter(({ text }) => text.includes('exit')).map((): FaultEvent => ({ ...strike, kind: 'exit' }));
  const record = faultRecordOf({
    nodes: { Shop: ['shop'], Bank: ['bank'], Ledger: ['ledger'] },
    groups: {},
    events: [strike, { ...strike, kind: 'heal', ms: 150 }, ...exits],
    clients: (['before', 'victim', 'after'] as const).map((turn, at) => ({
      run: `r${101 + at}`,
      turn,
      exit: '0',
      ms: 200 * at,
    })),
  });
  return check(contract, readTraceTexts([...logs, record], { contracts: [contract] }).value).outcome;
}

function outcomeOfGrid(one: Case): string | undefined {
  const outcomes = LOSSES.map((loss) => outcomeOfScenario(one, loss));
  return outcomes.includes('violates') ? 'violates' : (outcomes.find((each) => each !== 'conforms') ?? 'conforms');
}

describe.each(Object.entries(CASES))('a shop that %s', (_, one) => {
  test(`gets "${one.outcome}" from fuzz`, async () => {
    expect(await outcomeOfFuzz(one)).toBe(one.outcome);
  });

  test(`gets "${one.grid ?? one.outcome}" from the grid`, () => {
    expect(outcomeOfGrid(one)).toBe(one.grid ?? one.outcome);
  });
});
