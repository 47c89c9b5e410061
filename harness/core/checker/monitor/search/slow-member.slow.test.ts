import { expect, test } from '@jest/globals';
import { check, compileContract, readDocument, type Trace, type TraceEvent } from '../../../../index.ts';

/** The request that each answer needs. */
const REQUESTS: Readonly<Record<string, string>> = { vote: 'ask', stored: 'store' };
const ASK = 'Boss-)Peer: ask\nPeer-)Boss: vote';
const STORE = 'Boss-)Peer: store\nPeer-)Boss: stored';
const NOTE = 'Boss-)Log: note';

const answersIn = (body: string): string[] => Object.keys(REQUESTS).filter((answer) => body.includes(answer));

/** Each distinct order of all or some of the steps. */
const ordersOf = (steps: readonly string[]): string[][] => [
  [],
  ...[...new Set(steps)].flatMap((step) =>
    ordersOf(steps.toSpliced(steps.indexOf(step), 1)).map((rest) => [step, ...rest]),
  ),
];

/**
 * peer-1 answers at once. Only then does peer-2 take its steps. `ask 1` is the receipt of that round's request, and
 * without that step the request is lost.
 */
function traceOf(rounds: number, body: string, steps: readonly string[]): Trace {
  const events: TraceEvent[] = [];
  const send = (from: string, to: string, label: string, times: Partial<TraceEvent> = {}): void => {
    const { seq = 2 * events.length + 1 } = times;
    events.push({
      from,
      to,
      label,
      kind: 'async',
      seq,
      ...(times.kind !== 'lost' && { receivedSeq: seq + 1 }),
      ...times,
    });
  };
  const ask = (to: string, label: string, times: Partial<TraceEvent>): void => {
    if (body.includes(NOTE)) send('Boss', 'Log', 'note');
    send('Boss', to, label, times);
  };
  for (let round = 1; round <= rounds; round++)
    for (const answer of answersIn(body)) {
      const request = REQUESTS[answer]!;
      const at = steps.indexOf(`${request} ${round}`);
      ask('peer-1', request, {});
      ask('peer-2', request, at < 0 ? { kind: 'lost' } : { receivedSeq: 100 + 2 * at });
      send('peer-1', 'Boss', answer);
    }
  send('Boss', 'Log', 'lead');
  for (const [at, step] of steps.entries()) if (step in REQUESTS) send('peer-2', 'Boss', step, { seq: 100 + 2 * at });
  return { events: events.map((event, at) => ({ event, source: 'trace', line: at + 1 })), begun: true, ended: true };
}

const hasEarlyAnswer = (steps: readonly string[]): boolean =>
  steps.some((step, at) => {
    const count = (label: string): number => steps.slice(0, at + 1).filter((one) => one.split(' ')[0] === label).length;
    return step in REQUESTS && count(step) > count(REQUESTS[step]!);
  });

/** Checks each order of the slow member's steps. */
function checkOrders(rounds: number, body: string): { order: string; outcome: string; expected: string }[] {
  const diagram = `sequenceDiagram\nloop ${rounds} times\nloop for each peer, until 1\n${body}\nend\nend\nBoss-)Log: lead`;
  const contract = compileContract(readDocument(diagram, 'flow.mmd').value[0]!, []).value;
  const steps = Array.from({ length: rounds }, (_, at) =>
    answersIn(body).flatMap((answer) => [`${REQUESTS[answer]!} ${at + 1}`, answer]),
  );
  return ordersOf(steps.flat()).map((order) => ({
    order: order.join(', '),
    outcome: check(contract, traceOf(rounds, body, order)).outcome,
    expected: hasEarlyAnswer(order) ? 'violates' : 'conforms',
  }));
}

test.each([
  ['two rounds', 2, ASK],
  ['three rounds', 3, ASK],
  ['a first arrow without a member', 2, `${NOTE}\n${ASK}`],
  ['parallel requests', 1, `par\n${ASK}\nand\n${STORE}\nend`],
])('with %s, a slow member violates only if it answers more requests than have arrived', (_, rounds, body) => {
  expect(checkOrders(rounds, body).filter(({ outcome, expected }) => outcome !== expected)).toEqual([]);
});
