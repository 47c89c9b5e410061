/** Random programs in which `Api` serves one request of `Client`. This file says how the constructs nest, and how often. */
import * as fc from 'fast-check';
import type { Arrow, Members } from './diagram.ts';
import { fanOuts } from './fan-outs.ts';
import { alts, altsOfReplies, breaks, loops, opts, pars, retries } from './fragments.ts';
import * as messages from './messages.ts';
import { Texts, construct, sequence, weighted, type Bodies, type Plan, type Plans } from './plan.ts';
import type { Step } from './thread.ts';

export interface Program extends Step {
  readonly members: Members;
}

const SOLD_OUT: Arrow = { kind: 'arrow', line: '-->>', from: 'Api', to: 'Client', text: 'sold out' };

const some = (plans: Plans, maxLength = 2): Bodies => fc.array(plans, { minLength: 1, maxLength });

const simpleSteps = weighted(
  [4, messages.oneWays],
  [10, messages.plainCalls],
  [2, messages.repeatedCalls],
  [2, messages.selfMessages],
  [1, messages.callsWithoutReplyArrow],
  [1, messages.repliesInOpt],
  [1, messages.repliesBelowAlt],
  [1, messages.crossedArrows],
  [1, messages.incomingMessages],
);

const compoundSteps = (inner: Plans): Plans =>
  weighted(
    [2, messages.nestedCalls(some(inner))],
    [1, altsOfReplies(some(inner))],
    [1, alts(some(inner))],
    [1, opts(some(inner))],
    [1, pars('par', some(inner))],
    [1, loops('loop', some(inner))],
    [1, loops('loop', fc.tuple(inner, breaks('break in a loop', []), simpleSteps))],
    [1, retries],
  );

const shallowSteps = weighted([7, simpleSteps], [3, compoundSteps(simpleSteps)]);
const deepSteps = weighted([1, simpleSteps], [2, compoundSteps(shallowSteps)]);
const earlyReplies = breaks('break with an early reply', [SOLD_OUT]);

const memberSteps = weighted([1, messages.oneWays], [1, messages.selfMessages], [2, messages.plainCalls]);
const shardWork = weighted<readonly Plan[]>([7, fc.constant([])], [1, fc.tuple(memberSteps)]);
const replicaWork = weighted<readonly Plan[]>(
  [9, fc.constant([])],
  [4, fc.tuple(memberSteps)],
  [1, fc.tuple(pars('par in a fan-out', fc.tuple(messages.plainCalls)))],
  [2, fc.tuple(construct('nested fan-out', fc.tuple(fanOuts('Shard', shardWork)), sequence))],
);

/** Puts a step among up to two others. */
const surrounded = (plans: Plans, others: Plans): Bodies =>
  fc
    .tuple(fc.array(others, { maxLength: 1 }), plans, fc.array(others, { maxLength: 1 }))
    .map(([before, plan, after]) => [...before, plan, ...after]);

const rounds = fanOuts('Replica', replicaWork);
const groupSteps = weighted(
  [6, rounds],
  [3, loops('loop around a fan-out', surrounded(rounds, weighted([5, simpleSteps], [1, rounds])))],
  [1, opts(fc.tuple(rounds))],
  [1, alts(fc.tuple(rounds))],
);

const nodes = (name: string, max: number): fc.Arbitrary<string[]> =>
  fc.integer({ min: 1, max }).map((length) => Array.from({ length }, (_, at) => `${name}-${at + 1}`));

/** True one time in three. It shrinks to false. */
export const sometimes: fc.Arbitrary<boolean> = fc.nat(2).map((value) => value === 2);

function programsOf(bodies: Bodies): fc.Arbitrary<Program> {
  const groups = fc.record({ Replica: nodes('replica', 5), Shard: nodes('shard', 3) });
  return fc.tuple(groups, bodies, sometimes).map(([members, plans, saysOk]): Program => {
    const texts = new Texts({ saysOk });
    const { request, reply } = texts.exchange('Client', 'Api');
    const body = sequence({ from: 'Api', members, texts }, plans);
    return {
      members,
      items: [request, ...body.items, reply],
      run(thread) {
        messages.call(thread, request, (api) => (api.run([body]).isStopped ? SOLD_OUT : reply));
      },
    };
  });
}

export const programsWithoutFanOuts = programsOf(some(weighted([10, deepSteps], [1, earlyReplies]), 4));

export const programsWithFanOuts = programsOf(
  surrounded(groupSteps, weighted([8, shallowSteps], [2, groupSteps], [1, earlyReplies])),
);
