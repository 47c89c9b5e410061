import { contractOf } from '../../testing/transcripts/log-tables.ts';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { compileContract } from '../../sources/index.ts';
import { readBinding, type Contract } from '../../core/contract/index.ts';
import { readDocument } from '../../notations/index.ts';
import { caseCount, isDeepRun, arbitraryCase, readShorthand, SOME_PARENTS, withParents } from '../../testing/index.ts';
import { byteSourceOf, ndjsonOf, withSortedInstances } from '../../testing/generators/stream-cases.ts';
import { readTraceText } from '../../core/trace/index.ts';
import { remarksOf, type SpecVerdict } from '../../core/verdict/index.ts';
import { check, checkStream } from './entry-points.ts';
import { type StreamOptions } from './stream-options.ts';

const CASES = Number(process.env['STREAM_CASES'] ?? caseCount(40, 400));
const SEED = 20_261_215;
const SOURCE = 'trace.ndjson';

async function streamed(contract: Contract, text: string, options: StreamOptions = {}): Promise<SpecVerdict> {
  const { verdicts, summary } = await checkStream([contract], byteSourceOf(text), { complete: true, ...options });
  expect(summary.diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  return withSortedInstances(verdicts[0])!;
}

const inMemory = (contract: Contract, text: string): SpecVerdict =>
  withSortedInstances(check(contract, readTraceText(text, SOURCE).value, { complete: true }))!;

describe('a streamed verdict', () => {
  test.each([
    ['as they are', fc.constant([])],
    ['some of which have their key from a parent', SOME_PARENTS],
  ])(
    `equals that of the in-memory checker, on ${CASES} cases of seed ${SEED}, their events %s`,
    async (_what, parents) => {
      let [same, failing] = [0, 0];
      await fc.assert(
        fc.property(arbitraryCase(), fc.boolean(), parents, async ({ contract, events }, begun, picks) => {
          const text = ndjsonOf({ events: withParents(events, picks), begun, ended: true });
          if (events.length === 0) return;
          const { diagnostics } = readTraceText(text, SOURCE);
          // A mutation can put a reply before its call, which both readers reject.
          if (diagnostics.some(({ severity }) => severity === 'error')) {
            expect(await checkStream([contract], byteSourceOf(text))).toMatchObject({
              verdicts: [],
              summary: { diagnostics },
            });
            return;
          }
          const verdict = await streamed(contract, text);
          expect(verdict).toEqual(inMemory(contract, text));
          if (verdict.outcome === 'conforms') same++;
          else failing++;
        }),
        { seed: SEED, numRuns: CASES },
      );
      expect(Math.min(same, failing)).toBeGreaterThan(CASES / 10);
    },
  );
});

describe('a trace whose first events have no links', () => {
  const [diagram] = readDocument(
    'sequenceDiagram\nClient->>Shop: POST /orders\nShop->>Bank: POST /charges\nBank-->>Shop: 201\nShop-->>Client: 201\n',
    'shop.mmd',
  ).value;
  const binding = readBinding('instance: [order]\nparameters:\n  order: shop.order\n', 'shop.bindings.yaml').value;
  if (diagram === undefined) throw new Error('the test diagram did not parse');
  const contract = compileContract(diagram, binding).value;

  function orders(parentOf: (order: number) => string, replyOf: (id: string) => string): string {
    const count = 220;
    let seq = 0;
    const rows: string[] = ['{"kind":"begin"}'];
    const add = (order: number, rest: string): void => {
      rows.push(`{"seq":${++seq},${rest},"attributes":{"shop.order":"o${order}","note":"${'.'.repeat(60)}"}}`);
    };
    for (let order = 0; order < count; order++)
      add(order, `"from":"Client","to":"Shop","kind":"call","label":"POST /orders","id":"a${order}"`);
    for (let order = 0; order < count; order++) {
      add(order, `"from":"Shop","to":"Bank","kind":"call","label":"POST /charges","id":"c${order}"${parentOf(order)}`);
      add(order, `"from":"Bank","to":"Shop","kind":"reply","label":"201"${replyOf(`c${order}`)}`);
      add(order, `"from":"Shop","to":"Client","kind":"reply","label":"201"${replyOf(`a${order}`)}`);
    }
    return [...rows, '{"kind":"end"}', ''].join('\n');
  }

  const served = (last: number): string =>
    orders(
      (order) => `,"parent":"${order === 219 ? `a${last}` : `a${order}`}"`,
      (id) => `,"replyTo":"${id}"`,
    );

  test('uses parents that first appear late', async () => {
    const text = served(219).replace('"label":"POST /charges","id":"c218"', '"label":"POST /refunds","id":"c218"');
    expect(await streamed(contract, text)).toEqual(inMemory(contract, text));
  });

  test('reports a message that is nested in the call of another instance', async () => {
    const text = served(0);
    expect(await streamed(contract, text)).toEqual(inMemory(contract, text));
    const { instances } = inMemory(contract, text);
    expect(instances.flatMap(({ violations }) => violations.map((violation) => violation.text))).toEqual([
      '"POST /charges" (shop.mmd:3) is nested in the call of another instance (trace.ndjson:2)',
    ]);
  });
});

describe('a shared event that follows a finished instance', () => {
  const [diagram] = readDocument(
    'sequenceDiagram\nUser->>Api: deploy\nApi->>Node: run\nNode->>Api: done\n',
    'deploy.mmd',
  ).value;
  if (diagram === undefined) throw new Error('the test diagram did not parse');
  const contract = compileContract(
    diagram,
    readBinding('parameters:\n  pod: pod\n', 'deploy.bindings.yaml').value,
  ).value;

  const rows = (...steps: readonly string[]): string => {
    const ends: Record<string, string> = { deploy: 'User Api', run: 'Api Node', done: 'Node Api' };
    const lines = steps.map((step, index) => {
      const [label = '', pod] = step.split(' ');
      const [from, to] = (ends[label] ?? '').split(' ');
      const attributes = pod === undefined ? {} : { attributes: { pod } };
      return JSON.stringify({ seq: index + 1, from, to, kind: 'async', label, ...attributes });
    });
    return ['{"kind":"begin"}', ...lines, '{"kind":"end"}', ''].join('\n');
  };
  const text = rows('deploy', 'run a', 'done a', 'deploy', 'run b', 'done b');

  test('belongs to the next instance', async () => {
    expect(await streamed(contract, text)).toEqual(inMemory(contract, text));
    expect(inMemory(contract, text).outcome).toBe('conforms');
  });

  test('begins the next instance in the DFA too, and an anonymous run if no instance follows', async () => {
    const runsOf = async (trace: string): Promise<unknown> =>
      (await streamed(contract, trace, { partitionEventsMax: 4 })).instances.map(
        ({ key, run, outcome }) => `${key['pod'] ?? 'unnamed '}${run} ${outcome}`,
      );
    expect(await runsOf(text)).toEqual(['a1 conforms', 'b1 conforms']);
    const lone = rows('deploy', 'run a', 'done a', 'deploy');
    expect(await runsOf(lone)).toEqual(['a1 conforms', 'unnamed 1 violates']);
  });
});

describe('an event that could be several arrows', () => {
  const diagrams = {
    'branches that begin alike': 'alt ok\nA->>C: log\nA->>C: done\nelse bad\nA->>C: log\nA->>C: alarm\nend',
    'an option that looks like what follows': 'opt\nA->>B: log\nend\nA->>B: log\nA->>B: done',
    'two loops of the same': 'alt\nloop\nA->>B: log\nend\nA->>B: done\nelse\nloop\nA->>B: log\nend\nA->>B: alarm\nend',
    'what begins alike in a loop':
      'loop\nalt\nA->>B: log\nA->>B: done\nelse\nA->>B: log\nA->>B: alarm\nend\nend\nA->>B: log',
  };
  const logs = (count: number, last: string): string[] => [...Array.from({ length: count }, () => 'log'), last];
  const runs = [
    ...[1, 2, 120, ...(isDeepRun ? [300, 700] : [])].flatMap((count) => [logs(count, 'done'), logs(count, 'alarm')]),
    ['log'],
    ['log', 'alarm', 'log', 'done', 'log'],
    ['log', 'done', 'log', 'alarm', 'log', 'alarm', 'log'],
  ];

  test.each(Object.entries(diagrams))(
    'counts for the same arrow as in the in-memory checker: %s',
    async (_name, text) => {
      const [diagram] = readDocument(`sequenceDiagram\n${text}\n`, 'alike.mmd').value;
      if (diagram === undefined) throw new Error('the test diagram did not parse');
      const binding = readBinding('parameters:\n  job: job\n', 'alike.bindings.yaml').value;
      const contract = compileContract(diagram, binding).value;
      const to = text.includes('A->>C') ? 'C' : 'B';
      // Interleave all instances, one event of each in turn.
      const rows = Array.from({ length: 701 }, (_, step) =>
        runs.flatMap((run, job) => (run[step] === undefined ? [] : [{ label: run[step], job }])),
      ).flat();
      const lines = rows.map(({ label, job }, index) =>
        JSON.stringify({
          seq: index + 1,
          from: 'A',
          to,
          kind: 'async',
          label,
          attributes: { job: `j${job}` },
          time: index,
          receivedTime: index + job,
        }),
      );
      const trace = ['{"kind":"begin"}', ...lines, '{"kind":"end"}', ''].join('\n');
      const verdict = await streamed(contract, trace);
      expect(verdict).toEqual(inMemory(contract, trace));
      // The long keys go through the DFA, if all their runs conform.
      const failing = verdict.instances.filter(({ outcome }) => outcome !== 'conforms').map(({ key }) => key['job']);
      const accepted = ({ instances }: SpecVerdict) =>
        instances.filter(({ outcome, key }) => outcome === 'conforms' && !failing.includes(key['job']));
      const limited = await streamed(contract, trace, { partitionEventsMax: 100 });
      expect(accepted(limited)).toEqual(accepted(verdict));
      for (const { events, latencyMs } of verdict.arrows) expect(latencyMs !== undefined).toBe(events > 0);
      const taken = verdict.instances.filter(({ outcome }) => outcome === 'conforms').map((one) => one.taken);
      expect(new Set(taken.map((one) => Object.keys(one).join())).size).toBeGreaterThan(1);
    },
  );
});

test('a reply with another status than its solid reply arrow names is a wrong-status violation that quotes the reply', async () => {
  const [diagram] = readDocument('sequenceDiagram\nA->>B: put\nB->>A: 201\n', 'solid.mmd').value;
  if (diagram === undefined) throw new Error('the test diagram did not parse');
  const contract = compileContract(
    diagram,
    readBinding('parameters:\n  job: job\n', 'solid.bindings.yaml').value,
  ).value;
  const lines = [201, 500, 201].flatMap((status, job) => [
    { seq: 2 * job + 1, from: 'A', to: 'B', kind: 'call', label: 'put', id: `${job}`, attributes: { job: `j${job}` } },
    { seq: 2 * job + 2, from: 'B', to: 'A', kind: 'reply', label: 'told', replyTo: `${job}`, status },
  ]);
  const trace = ['{"kind":"begin"}', ...lines.map((line) => JSON.stringify(line)), '{"kind":"end"}', ''].join('\n');
  const verdict = await streamed(contract, trace);
  expect(verdict).toEqual(inMemory(contract, trace));
  const texts = verdict.instances.map(({ violations }) => violations.map(({ text }) => text).join());
  expect(texts).toEqual([
    '',
    '"put" (solid.mmd:2) got a reply with status 500 (event in line 5), where "201" (solid.mmd:3) is drawn',
    '',
  ]);
});

test('error replies and times that go backwards get the same notes as from the in-memory checker', async () => {
  const [diagram] = readDocument('sequenceDiagram\nA->>B: put\nB-->>A:\n', 'blank.mmd').value;
  if (diagram === undefined) throw new Error('the test diagram did not parse');
  const binding = readBinding('parameters:\n  job: job\n', 'blank.bindings.yaml').value;
  const contract = compileContract(diagram, binding).value;
  const lines = [200, 503, undefined, 500, 503].flatMap((status, job) => [
    {
      seq: 2 * job + 1,
      from: 'A',
      to: 'B',
      kind: 'call',
      label: 'put',
      id: `${job}`,
      time: 100 * job,
      receivedTime: 101 * job - 2,
      attributes: { job: `j${job}` },
    },
    { seq: 2 * job + 2, from: 'B', to: 'A', kind: 'reply', label: 'told', replyTo: `${job}`, status },
  ]);
  const trace = ['{"kind":"begin"}', ...lines.map((line) => JSON.stringify(line)), '{"kind":"end"}', ''].join('\n');
  const verdict = await streamed(contract, trace);
  expect(verdict).toEqual(inMemory(contract, trace));
  expect(remarksOf(verdict)).toEqual([
    'line 2 "put" got an error reply 3 times (503, 500); its reply (line 3) has no label',
    'some events have a receive time before their send time: "put" (blank.mmd:2); their latency is not reported, so check the clocks',
  ]);
  expect(verdict.arrows.map(({ latencyMs }) => latencyMs)).toEqual([{ p50: 1, p95: 2, max: 2 }, undefined]);
});

describe('a second write in a trace without parents', () => {
  const [diagram] = readDocument(
    'sequenceDiagram\nU->>A: order\nA->>D: write\nA-->>U: ok\nK->>A: ping\n',
    'a.mmd',
  ).value;
  if (diagram === undefined) throw new Error('the test diagram did not parse');
  const contract = compileContract(diagram, readBinding('parameters: {order: order}', 'a.bindings.yaml').value).value;
  const begun = ['begin', 'U -> A order call=1 order=1', 'A -> D write order=1', 'A -> U 200 reply=1'];
  const textOf = (...rest: string[]): string => ndjsonOf(readShorthand([...begun, ...rest].join('\n')));
  const ping = 'K -> A ping call=2 order=1';

  test('is nested in a call that is answered later', async () => {
    const text = textOf(ping, 'A -> D write order=1', 'A -> K 200 reply=2');
    expect((await streamed(contract, text)).outcome).toBe('conforms');
  });

  test.each([
    ['after a call that is never answered', [ping, 'A -> D write order=1']],
    ['where it has no key', ['A -> D write', ping]],
  ])('violates %s', async (_where, rest) => {
    expect((await streamed(contract, textOf(...rest))).outcome).toBe('violates');
    expect(inMemory(contract, textOf(...rest)).outcome).toBe('violates');
  });
});

test('names in Windows-1252 do not pass', async () => {
  const text = ndjsonOf(readShorthand('begin\nA -> B go name=Müller\nend'));
  const outcomeOf = async (encoding: BufferEncoding) =>
    (await checkStream([contractOf('A->>B: go')], byteSourceOf(Buffer.from(text, encoding)))).verdicts[0]?.outcome;
  expect([await outcomeOf('utf8'), await outcomeOf('latin1')]).toEqual(['conforms', 'inconclusive']);
});
