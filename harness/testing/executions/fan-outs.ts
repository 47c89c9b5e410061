/** The constructs that contact every member of a group. */
import * as fc from 'fast-check';
import { answersNeeded, type Amount, type Arrow, type Count, type FanOut, type Group } from './diagram.ts';
import { branch } from './fragments.ts';
import { TIMEOUT, ask, callStep, either, oneWays, postStep } from './messages.ts';
import { construct, sequence, weighted, type Bodies, type Plan, type Plans, type Scope } from './plan.ts';
import { NEVER, type Step, type Thread } from './thread.ts';

/** Every kind of fan-out over a group. `work` is what a member does before it answers. */
export function fanOuts(group: Group, work: Bodies): Plans {
  const asks = weighted([4, callsToMember(group, work)], [1, oneWayAnswers(group)]);
  const opening = construct('fan-out that opens without a member', fc.tuple(oneWays), sequence);
  const answered = weighted<readonly Plan[]>(
    [8, fc.tuple(asks)],
    [1, fc.tuple(asks, asks)],
    [1, fc.tuple(opening, asks)],
  );
  const bodies = weighted([3, answered], [1, fc.tuple(messagesToMember(group))]);
  const decisions = weighted([3, oneWays], [2, toAll(group, bodies)], [1, untilAmount(group, answered)]);
  return weighted(
    [2, toAll(group, bodies)],
    [1, inTurn(group, bodies)],
    [3, untilAmount(group, answered)],
    [3, votes(group, work, decisions)],
  );
}

const callsToMember = (group: Group, work: Bodies): Plans =>
  construct('call to a member', work, (scope, plans) =>
    callStep(scope.texts.exchange(scope.from, group), sequence({ ...scope, from: group }, plans)),
  );

const oneWayAnswers = (group: Group): Plans =>
  construct('one-way answer', fc.constant('-)'), ({ from, texts }, line) =>
    callStep({ request: texts.arrow(from, line, group), reply: texts.arrow(group, line, from) }),
  );

const messagesToMember = (group: Group): Plans =>
  construct('one-way message to a member', fc.constantFrom('-)', '-x'), ({ from, texts }, line) =>
    postStep(texts.arrow(from, line, group)),
  );

const toAll = (group: Group, bodies: Bodies): Plans =>
  construct('fan-out to all', bodies, (scope, plans) => {
    const body = sequence(scope, plans);
    return {
      items: [draw({ group, copies: 'awaited', body: body.items })],
      run(thread) {
        const copies = startCopies(thread, scope, group).map((copy) => copy.run([body]));
        thread.join(copies, copies.length - Number(thread.hasBug('short quorum')));
      },
    };
  });

const inTurn = (group: Group, bodies: Bodies): Plans =>
  construct('fan-out in turn', bodies, (scope, plans) => {
    const body = sequence(scope, plans);
    return {
      items: [draw({ group, copies: 'in turn', body: body.items })],
      run(thread) {
        const overlaps = thread.hasBug('overlap turns');
        for (const copy of startCopies(thread, scope, group)) {
          if (!overlaps) copy.now = thread.now;
          thread.join([copy.run([body])], 1);
        }
      },
    };
  });

/** The amounts that labels use. */
export const AMOUNTS: readonly Amount[] = ['a majority', 'all', 'a majority including itself', 1, 2];

const amounts = fc.constantFrom(...AMOUNTS, 'a majority');

const untilAmount = (group: Group, bodies: Bodies): Plans =>
  construct('fan-out with until', fc.tuple(bodies, amounts), (scope, [plans, amount]) => {
    const body = sequence(scope, plans);
    const answers = body.items.filter((item) => item.kind === 'arrow').slice(-1);
    const until = countOf(scope, group, amount, answers);
    return {
      items: [draw({ group, copies: 'counted', body: body.items, until })],
      run(thread) {
        const needed = neededFor(thread, scope, until);
        const copies = asCounted(startCopies(thread, scope, group), needed).map((copy) => copy.run([body]));
        thread.join(copies, needed);
      },
    };
  });

const ballots = fc.constantFrom({ yes: 'vote yes', no: 'vote no' }, { yes: 'Ballot(yes)', no: 'Ballot(no)' });

function votes(group: Group, work: Bodies, decisions: Plans): Plans {
  const turnout = weighted<Amount | undefined>([3, fc.constant(undefined)], [1, amounts]);
  const choices = fc.record({ work, won: decisions, lost: decisions, amount: amounts, turnout, ballot: ballots });
  return construct('counted branch', choices, (scope, chosen): Step => {
    const { request, reply: back } = scope.texts.exchange(scope.from, group);
    const reply = { ...back, text: chosen.ballot.yes };
    const refusal = { ...back, text: chosen.ballot.no };
    const inside = sequence({ ...scope, from: group }, chosen.work);
    const won = chosen.won(scope);
    const lost = chosen.lost(scope);
    const count = countOf(scope, group, chosen.amount, [reply]);
    const until = chosen.turnout === undefined ? undefined : countOf(scope, group, chosen.turnout, [reply, refusal]);
    return {
      items: [
        draw({ group, copies: 'counted', body: [request, ...inside.items, either([reply], [refusal])], until }),
        { ...either(won.items, lost.items), label: `${count.amount} sent ${reply.text}`, count },
      ],
      run(thread) {
        const awaited = until === undefined ? 0 : neededFor(thread, scope, until);
        const voters = asCounted(startCopies(thread, scope, group), awaited);
        const inFavor = voters.filter((voter) => ask(voter, { request, reply, refusal }, 0.75, inside));
        thread.join(voters, awaited);
        const wins = awaitResult(thread, voters, inFavor, neededFor(thread, scope, count));
        branch(thread, [won, lost], wins ? won : lost);
      },
    };
  });
}

/** Waits until the result of a vote is certain, or gives up on lost votes. Returns whether the vote is won. */
function awaitResult(thread: Thread, voters: readonly Thread[], inFavor: readonly Thread[], needed: number): boolean {
  const heard = voters.filter(({ now }) => now !== NEVER);
  const yes = heard.filter((voter) => inFavor.includes(voter));
  const no = heard.filter((voter) => !inFavor.includes(voter));
  const blocking = voters.length - needed + 1;
  if (yes.length >= needed) thread.join(yes, needed);
  else if (no.length >= blocking) thread.join(no, blocking);
  else thread.now += 2 * TIMEOUT;
  return yes.length >= needed;
}

function draw(fanOut: Omit<FanOut, 'kind' | 'label'>): FanOut {
  const words = [`for each ${fanOut.group.toLowerCase()}`];
  if (fanOut.copies === 'in turn') words.push('one at a time');
  if (fanOut.until !== undefined) words.push(`until ${fanOut.until.amount}`);
  return { kind: 'fan-out', label: words.join(', '), ...fanOut };
}

/** A number is lowered to the size of the group, so that it can be reached. */
function countOf({ from, members }: Scope, group: Group, wanted: Amount, answers: readonly Arrow[]): Count {
  const amount = typeof wanted === 'number' ? Math.min(wanted, members[group].length) : wanted;
  return { at: from, group, amount, answers };
}

function neededFor(thread: Thread, { members }: Scope, { amount, group }: Count): number {
  thread.note(`count of ${amount}`);
  return answersNeeded(amount, members[group].length) - Number(thread.hasBug('short quorum'));
}

/** Starts a thread for each member, from a random first one. */
function startCopies(thread: Thread, { members }: Scope, group: Group): Thread[] {
  const all = members[group];
  const first = thread.below(all.length);
  const order = [...all.slice(first), ...all.slice(0, first)];
  const contacted = thread.hasBug('forget member') ? order.slice(1) : order;
  return contacted.map((member) => thread.fork({ copy: { ...thread.context.copy, [group]: member } }));
}

/** Lets copies begin late, and lets all but the `needed` ones lose messages. */
const asCounted = (copies: readonly Thread[], needed: number): Thread[] =>
  copies.map((copy, at) => {
    const counted = copy.fork({ isCounted: true, isSpare: at >= needed });
    if (counted.chance(0.1)) counted.now += TIMEOUT;
    return counted;
  });
