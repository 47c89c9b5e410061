// Records of the wire in which a node recovers with other messages, or sends a request again.
import { describe, expect, test } from '@jest/globals';
import { faultRecordOf, readRecordOf, wireRecordOf, type WireMessage } from '../../../harness/core/trace/index.ts';
import { check, compileContract, readDocument, readTraceTexts } from '../../../harness/index.ts';

const ARROWS = 'Client->>Primary: SET\nPrimary->>Replica: SET\nReplica-->>Primary: ACK\nPrimary-->>Client: OK';
const contract = compileContract(readDocument(`sequenceDiagram\n${ARROWS}`, 'set.mmd').value[0]!, []).value;
const nodes = { Primary: ['primary'], Replica: ['replica'] };
const RUNS = ['r100001482', 'r100002482'] as const;
const NAMES: Record<string, string> = { c: 'client', p: 'primary', r: 'replica' };

/** Each step is a sender, a receiver, a connection and a text, 10 ms after the last. `!` is never delivered, and `wait` takes 300 ms. */
function messagesOf(steps: string, at: number): WireMessage[] {
  const run = String(RUNS[at]);
  let readMs = 1000 * at;
  return steps.split('; ').flatMap((step) => {
    readMs += step === 'wait' ? 300 : 10;
    const [, from = '', to = '', connection, text = '', isLost] = /^(\w)(\w)(\d) ([^!]+)(!?)$/.exec(step) ?? [];
    const message = {
      ...{ id: readMs, from: String(NAMES[from]), to: String(NAMES[to]), connection: Number(connection), readMs },
      ...{ text: `${text.replace('ID', run)}\n`, runs: text.includes('ID') ? [run] : undefined },
    };
    return step === 'wait' ? [] : { ...message, form: 'text', deliveredMs: isLost ? undefined : readMs + 2 };
  });
}

const wireOf = (steps: string, isDisturbed: boolean) =>
  wireRecordOf({
    ...{ nodes, groups: {}, originMs: 0, first: 0 },
    scenarios: RUNS.map((id, at) => ({
      startMs: 1000 * at,
      clients: [{ id, exit: '0' }],
      isDisturbed: isDisturbed && at > 0,
    })),
    messages: ['cp1 SET ID; pr2 SET ID; rp2 ACK; pc1 OK', steps].flatMap(messagesOf),
  });

const FAULTS = faultRecordOf({
  ...{ nodes, groups: {} },
  events: [{ kind: 'disconnect', node: 'replica', detail: 'SET', ms: 20, log: 'wire.json', line: 7 }],
  clients: RUNS.map((run, at) => ({ run, turn: at === 0 ? 'before' : 'victim', exit: '0', ms: 100 * at })),
});

const readsOf = (copies: number) =>
  readRecordOf({
    ...{ nodes, usualArrows: ['OK'], isEventual: false },
    clients: [{ run: RUNS[1], exit: '0', ms: 100 }],
    reads: [{ run: RUNS[1], member: 'replica', ms: 200, copies }],
  });

const verdictOf = (...texts: { source: string; text: string }[]) =>
  check(contract, readTraceTexts(texts, { contracts: [contract] }).value);

describe.each([
  ['catches up in another kind of message', 'cp3 SET ID; pr2 SET ID!; pr4 CONTINUE ID; rp4 ACK; pc3 OK'],
  ['answers on a new connection', 'cp3 SET ID; pr2 SET ID; rp2 ACK!; rp4 ACK; pc3 OK'],
])('after a fault, a member that %s', (_, steps) => {
  const wire = wireOf(steps, true);

  test('blocks, and asks for a read', () => {
    expect(verdictOf(wire, FAULTS)).toMatchObject({
      outcome: 'inconclusive',
      reason: expect.stringContaining('add "read"'),
    });
  });

  test('is decided by its read', () => {
    expect([1, 0].map((copies) => verdictOf(wire, FAULTS, readsOf(copies)).outcome)).toEqual(['conforms', 'violates']);
  });
});

test.each([
  ['never catches up', 'cp3 SET ID; pr2 SET ID!; pc3 OK'],
  ['catches up only after the answer', 'cp3 SET ID; pr2 SET ID!; pc3 OK; pr4 CONTINUE ID; rp4 ACK'],
  ['answers on a new connection only after the answer', 'cp3 SET ID; pr2 SET ID; rp2 ACK!; pc3 OK; rp4 ACK'],
])('a confirmed run violates if its member %s, whatever is read', (_, steps) => {
  expect(verdictOf(wireOf(steps, true), FAULTS, readsOf(1)).outcome).toBe('violates');
});

test('without a delay of ours, a request may be sent again only after a slow reply', () => {
  const outcomeWith = (pause: string) =>
    verdictOf(wireOf(`cp3 SET ID; pr2 SET ID; ${pause}rp2 ACK; pr4 SET ID; rp4 ACK; pc3 OK`, false)).outcome;
  expect([outcomeWith('wait; '), outcomeWith('')]).toEqual(['conforms', 'violates']);
});

test.each([
  ['its sender was slow before and after it', 'wait; ', 'wait; ', 'conforms'],
  ['its sender was slow only before it', 'wait; ', '', 'violates'],
  ['its sender was slow only after the reply', '', 'wait; ', 'violates'],
])('a request with a quick reply is sent again, and %s', (_, before, after, outcome) => {
  const steps = `cp3 SET ID; ${before}pr2 SET ID; rp2 ACK; ${after}pr4 SET ID; rp4 ACK; pc3 OK`;
  expect(verdictOf(wireOf(steps, false)).outcome).toBe(outcome);
});
