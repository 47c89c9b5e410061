/** The constructs that send messages: calls with their replies, and one-way messages. */
import * as fc from 'fast-check';
import type { Arrow, Branches, Item } from './diagram.ts';
import { construct, cyclic, sequence, type Bodies, type Exchange, type Plans, type Scope } from './plan.ts';
import type { Step, Thread } from './thread.ts';

const CALLEES: Readonly<Record<string, readonly string[]>> = {
  Api: ['Orders', 'Billing', 'Cache'],
  Orders: ['Db'],
  Billing: ['Bank'],
  Cache: ['Origin'],
  Replica: ['Disk', 'Index'],
  Shard: ['Volume'],
};

const LISTENERS: Readonly<Record<string, string>> = { Api: 'Audit', Orders: 'Bus', Replica: 'Journal', Shard: 'Meter' };

/** How long a caller waits for a reply that does not come. */
export const TIMEOUT = 50;

/** Chooses among the participants that a sender calls. */
export const callees: fc.Arbitrary<number> = fc.nat(2);

/** A new call from the scope's participant. */
export const exchangeOf = ({ from, texts }: Scope, callee: number): Exchange =>
  texts.exchange(from, cyclic(CALLEES[from], callee));

/** Draws an `alt`. */
export const either = (body: readonly Item[], other: readonly Item[]): Branches => ({
  kind: 'alt',
  label: 'available',
  body,
  other,
});

/** Sends a request and waits. `serve` runs at the receiver, and returns its reply, if any. */
export function call(thread: Thread, request: Arrow, serve: (callee: Thread) => Arrow | undefined): void {
  const handling = thread.send(request);
  const callee = thread.fork({ handling });
  callee.now = handling.received;
  const end = answer(callee, serve(callee));
  if (!thread.hasBug('do not wait')) thread.now = end;
}

/** Returns the time at which the caller goes on. */
function answer(callee: Thread, reply: Arrow | undefined): number {
  if (reply === undefined || callee.hasBug('drop reply')) return callee.now + TIMEOUT;
  const { received } = callee.send(callee.hasBug('undrawn reply') ? { ...reply, text: 'no thanks' } : reply);
  if (callee.hasBug('double reply')) callee.send(reply);
  return received;
}

/** Calls for one of two replies, and returns whether the caller takes it for the good one. */
export function ask(thread: Thread, { request, reply, refusal }: Exchange, odds: number, inside?: Step): boolean {
  const isGood = thread.chance(odds);
  call(thread, request, (callee) => {
    inside?.run(callee);
    return isGood === callee.hasBug('reply of other branch') ? refusal : reply;
  });
  return isGood;
}

/** A call, the steps of its receiver, and its reply. */
export const callStep = ({ request, reply }: Pick<Exchange, 'request' | 'reply'>, inside?: Step): Step => ({
  items: [request, ...(inside?.items ?? []), reply],
  run(thread) {
    call(thread, request, (callee) => {
      inside?.run(callee);
      return reply;
    });
  },
});

/** A message that nothing waits for. */
export const postStep = (arrow: Arrow): Step => ({
  items: [arrow],
  run(thread) {
    thread.post(arrow);
  },
});

export const plainCalls: Plans = construct('call', callees, (scope, callee) => {
  const exchange = exchangeOf(scope, callee);
  scope.texts.calls.push(exchange);
  return callStep(exchange);
});

export const repeatedCalls: Plans = construct('same call twice', fc.nat(3), (scope, which) => {
  const earlier = scope.texts.calls.filter(({ request }) => request.from === scope.from);
  if (earlier.length > 0) return callStep(cyclic(earlier, which));
  const step = callStep(exchangeOf(scope, which));
  return sequence(scope, [() => step, () => step]);
});

export const nestedCalls = (bodies: Bodies): Plans =>
  construct('nested call', fc.tuple(callees, bodies), (scope, [callee, body]) => {
    const exchange = exchangeOf(scope, callee);
    const from = exchange.request.to;
    return callStep(exchange, sequence({ ...scope, from }, from in CALLEES ? body : []));
  });

export const callsWithoutReplyArrow: Plans = construct('call without reply arrow', callees, (scope, callee) => {
  const { request, reply } = exchangeOf(scope, callee);
  return { ...callStep({ request, reply: { ...reply, text: 'finished' } }), items: [request] };
});

export const repliesInOpt: Plans = construct('reply in opt', callees, (scope, callee) => {
  const { request, reply } = exchangeOf(scope, callee);
  return {
    items: [request, { kind: 'opt', label: 'in time', body: [reply] }],
    run(thread) {
      call(thread, request, () => (thread.chance(0.7) ? reply : undefined));
    },
  };
});

export const repliesBelowAlt: Plans = construct('reply below alt', callees, (scope, callee) => {
  const { request, reply } = exchangeOf(scope, callee);
  const other = exchangeOf(scope, callee).request;
  return {
    items: [either([request], [other]), reply],
    run(thread) {
      call(thread, thread.chance(0.5) ? request : other, () => reply);
    },
  };
});

const toListener = ({ from, texts }: Scope, line: Arrow['line']): Step =>
  postStep(texts.arrow(from, line, LISTENERS[from] ?? 'Mail'));

export const oneWays: Plans = construct('one-way message', fc.constant('-)'), toListener);

export const crossedArrows: Plans = construct('crossed arrow', fc.constant('-x'), toListener);

export const selfMessages: Plans = construct('self-message', fc.constant('->>'), ({ from, texts }, line) => {
  const arrow = texts.arrow(from, line, from);
  return {
    items: [arrow],
    run(thread) {
      thread.act(arrow);
    },
  };
});

export const incomingMessages: Plans = construct('incoming message', fc.constant('-)'), ({ from, texts }, line) => {
  const arrow = texts.arrow('Timer', line, from);
  return {
    items: [arrow],
    run(thread) {
      thread.now = thread.fork({ handling: undefined }).send(arrow).received;
    },
  };
});
