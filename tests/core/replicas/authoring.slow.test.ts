import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { firstBinding } from '../../../harness/authoring/bind/index.ts';
import { recordDiagrams } from '../../../harness/authoring/record/index.ts';
import { updateDiagram } from '../../../harness/authoring/update/index.ts';
import {
  check,
  compileContract,
  explainContract,
  fuzz,
  readBinding,
  readDocument,
  readTraceText,
} from '../../../harness/index.ts';
import { actualSteps } from '../../../harness/report/html/actual-steps.ts';
import { drawSteps } from '../../../harness/report/html/instance-view.ts';
import { PROTOCOLS, simulate } from '../../../harness/testing/replicas/known-protocols.ts';

const textOf = (name: string) => readFileSync(join(import.meta.dirname, 'protocols', `${name}.mmd`), 'utf8');
const diagramOf = (text: string) => readDocument(text, 'flow.mmd').value[0]!;
const contractOf = (text: string, binding = '{}') =>
  compileContract(diagramOf(text), readBinding(binding, 'flow.bindings.yaml').value).value;

/** `name` replaces the stem of the members' names. */
function traceOf(protocol: string, size: number, bug?: string, name = '$1') {
  const text = JSON.stringify(simulate(PROTOCOLS[protocol]!, size, bug)).replace(
    /(follower|cohort|worker|acceptor)(?=-)/g,
    name,
  );
  return { ...readTraceText(text, 'trace.json').value, ended: true };
}

describe('bind', () => {
  test.each(['$1', 'db'])('keeps the count of a fan-out over nodes named %s', (name) => {
    const { text } = firstBinding(diagramOf(textOf('replication')), traceOf('replication', 4, undefined, name));
    const contract = contractOf(textOf('replication'), text);
    expect(check(contract, traceOf('replication', 6, undefined, name)).outcome).toBe('conforms');
    expect(check(contract, traceOf('replication', 6, 'one answer too few', name)).outcome).toBe('violates');
  });

  test('offers to read numbered lifelines as examples', () => {
    const arrows = [
      'Client->>Leader: Write',
      'Leader->>Follower1: Append',
      'Leader->>Follower2: Append',
      'Follower1-->>Leader: Stored',
      'Follower2-->>Leader: Stored',
    ];
    const { text } = firstBinding(diagramOf(['sequenceDiagram', ...arrows].join('\n')), traceOf('replication', 2));
    expect(text).toContain('# groups: { Follower: { examples: ["Follower1", "Follower2"] } }');
  });
});

describe('record', () => {
  /** Each request asks every shard, and replies once all but `late` have answered. */
  function scatter(size: number, late: number) {
    const shards = Array.from({ length: size }, (_, at) => `shard-${at + 1}`);
    const events = ['a', 'b', 'c'].flatMap((traceId) => {
      const replies = shards.map((from) => ({
        from,
        to: 'router',
        kind: 'reply',
        label: '200',
        replyTo: traceId + from,
      }));
      return [
        { from: 'client', to: 'router', kind: 'call', label: 'search', id: traceId },
        ...shards.map((to) => ({
          from: 'router',
          to,
          kind: 'call',
          label: 'query',
          id: traceId + to,
          parent: traceId,
        })),
        ...replies.slice(late),
        { from: 'router', to: 'client', kind: 'reply', label: '200', replyTo: traceId },
        ...replies.slice(0, late),
      ].map((event) => ({ ...event, traceId }));
    });
    const lines = events.map((event, at) => JSON.stringify({ seq: at + 1, ...event }));
    return { ...readTraceText(lines.join('\n'), 'trace.ndjson').value, ended: true };
  }

  test('draws a fan-out that holds at another size, and catches an early reply', () => {
    const { text } = recordDiagrams(scatter(3, 0)).diagrams[0]!;
    expect(text).toContain('loop for each shard\n');
    expect(check(contractOf(text), scatter(5, 0)).outcome).toBe('conforms');
    expect(check(contractOf(text), scatter(5, 1)).outcome).toBe('violates');
  });
});

describe('update', () => {
  const updated = (document: string, trace: ReturnType<typeof traceOf>) =>
    updateDiagram(
      { file: 'flow.mmd', name: 'flow.mmd', bindingFile: 'flow.bindings.yaml' },
      { document, binding: null },
      trace,
    );
  const withoutLoops = textOf('paxos').replace(/^ *(loop|end).*\n/gm, '');

  test.each([
    ['does not weaken a fan-out', textOf('paxos'), traceOf('paxos', 3, 'too few promises'), 'a majority is 2'],
    ['does not make one member stand for its group', withoutLoops, traceOf('paxos', 3), 'loop for each acceptor'],
    [
      'does not make a loop over members parallel',
      textOf('paxos').replace(/loop .*/g, 'loop für alle Akzeptoren'),
      traceOf('paxos', 3),
      'only its author can say',
    ],
    [
      'does not rename a participant to one of several nodes',
      withoutLoops,
      traceOf('paxos', 3, undefined, 'db'),
      'loop for each acceptor',
    ],
  ])('%s', (_, document, trace, advice) => {
    const update = updated(document, trace);
    expect(update.kind).toBe('refused');
    expect(JSON.stringify(update)).toContain(advice);
  });
});

test('explain says how each label was read', () => {
  const text = explainContract(contractOf(textOf('two-phase-commit')));
  expect(text).toContain('line 3: once for each member of Cohort, overlapping');
  expect(text).toContain('line 11: this branch waits until "Vote yes" is received from every member');
});

test('the report has a lifeline for each member, and marks the answers that had arrived', () => {
  const diagram = diagramOf(textOf('replication'));
  const spec = check(contractOf(textOf('replication')), traceOf('replication', 4, 'one answer too few'), {
    timelines: true,
  });
  const failed = spec.instances.find(({ outcome }) => outcome === 'violates')!;
  const steps = actualSteps({ spec, diagram, messages: diagram.messages }, failed, { hasAttributes: false });
  expect(steps.filter(({ mark }) => mark?.text === 'had arrived').map(({ from }) => from)).toEqual(
    failed.violations[0]!.members,
  );
  const svg = drawSteps(diagram, steps).markup;
  expect([...new Set(svg.match(/(?<=>)(Follower|follower-\d)(?=<)/g))]).toEqual([
    'follower-1',
    'follower-2',
    'follower-3',
    'follower-4',
  ]);
});

test('fuzz says which sizes it tried, and the smallest that fails', async () => {
  const { groups, outcome } = await fuzz<number>({
    contracts: [contractOf(textOf('replication'))],
    examples: [1, 2, 6],
    system: {
      name: 'store',
      scenarios: (fc) => fc.integer({ min: 1, max: 6 }),
      play: (size) => simulate(PROTOCOLS['replication']!, size, size > 3 ? 'one answer too few' : undefined),
    },
  });
  expect(outcome).toBe('violates');
  expect(groups).toEqual([
    { participant: 'Follower', sizes: expect.arrayContaining([1, 2, 4, 6]), smallestFailing: 4 },
  ]);
});
