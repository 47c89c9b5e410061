/** The constructs that choose, repeat or interleave other steps. */
import * as fc from 'fast-check';
import type { Item } from './diagram.ts';
import { ask, callees, either, exchangeOf, oneWays } from './messages.ts';
import { construct, sequence, type Bodies, type Plans } from './plan.ts';
import type { Step, Thread } from './thread.ts';

/** Runs the chosen one of two branches. */
export function branch(thread: Thread, branches: readonly [Step, Step], chosen: Step): void {
  for (const step of thread.hasBug('both branches') ? branches : [chosen]) step.run(thread);
}

export const alts = (bodies: Bodies): Plans =>
  construct('alt', fc.tuple(bodies, bodies), (scope, plans) => {
    const first = sequence(scope, plans[0]);
    const second = sequence(scope, plans[1]);
    return {
      items: [either(first.items, second.items)],
      run(thread) {
        branch(thread, [first, second], thread.chance(0.5) ? first : second);
      },
    };
  });

export function altsOfReplies(bodies: Bodies): Plans {
  const rest = fc.oneof({ withCrossShrink: true }, fc.constant([]), bodies);
  return construct('alt of replies', fc.tuple(callees, rest, rest), (scope, [callee, ...plans]) => {
    const exchange = exchangeOf(scope, callee);
    const good = sequence(scope, plans[0]);
    const bad = sequence(scope, plans[1]);
    return {
      items: [exchange.request, either([exchange.reply, ...good.items], [exchange.refusal, ...bad.items])],
      run(thread) {
        branch(thread, [good, bad], ask(thread, exchange, 0.6) ? good : bad);
      },
    };
  });
}

export const opts = (bodies: Bodies): Plans =>
  construct('opt', bodies, (scope, plans) => {
    const body = sequence(scope, plans);
    return {
      items: [{ kind: 'opt', label: 'wanted', body: body.items }],
      run(thread) {
        if (thread.chance(0.6)) body.run(thread);
      },
    };
  });

export const pars = (name: string, bodies: Bodies): Plans =>
  construct(name, fc.tuple(bodies, bodies), (scope, plans) => {
    const first = sequence(scope, plans[0]);
    const second = sequence(scope, plans[1]);
    return {
      items: [{ kind: 'par', label: 'one part', body: first.items, other: second.items }],
      run(thread) {
        const children = [first, second].map((step) => thread.fork().run([step]));
        thread.join(children, thread.hasBug('do not wait') ? 1 : 2);
      },
    };
  });

const loopBounds = fc.constantFrom(
  { label: '2 times', min: 2, max: 2 },
  { label: 'while there is work', min: 0, max: Infinity },
);

export const loops = (name: string, bodies: Bodies): Plans =>
  construct(name, fc.tuple(bodies, loopBounds), (scope, [plans, bounds]) => {
    const body = sequence(scope, plans);
    return {
      items: [{ kind: 'loop', ...bounds, body: body.items }],
      run(thread) {
        const times = bounds.max === Infinity ? thread.below(4) : bounds.max + Number(thread.hasBug('extra iteration'));
        for (let done = 0; done < times; done++) body.run(thread);
        thread.isStopped = false;
      },
    };
  });

/** `ending` is drawn at the end of the `break`, and is sent by the step that the `break` ends. */
export const breaks = (name: string, ending: readonly Item[]): Plans =>
  construct(name, oneWays, (scope, plan) => {
    const body = plan(scope);
    return {
      items: [{ kind: 'break', label: 'nothing left', body: [...body.items, ...ending] }],
      run(thread) {
        if (thread.chance(0.65)) return;
        body.run(thread);
        thread.isStopped = !thread.hasBug('go on after break');
      },
    };
  });

export const retries: Plans = construct('retry', fc.tuple(callees, fc.boolean()), (scope, [callee, hasBreak]) => {
  const exchange = exchangeOf(scope, callee);
  const { request, reply, refusal } = exchange;
  const results: Item[] = hasBreak
    ? [{ kind: 'break', label: 'available', body: [reply] }, refusal]
    : [either([reply], [refusal])];
  return {
    items: [{ kind: 'loop', label: 'up to 3 attempts', min: 0, max: 3, body: [request, ...results] }],
    run(thread) {
      for (let done = 0; done < 3 || thread.hasBug('extra iteration'); done++)
        if (ask(thread, exchange, 0.4) && !thread.hasBug('go on after break')) break;
    },
  };
});
