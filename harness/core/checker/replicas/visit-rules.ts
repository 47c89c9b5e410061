/** The rules that compare the copies of a fan-out with each other. The monitor sees only one member at a time. */
import type { AnswerCount } from '../../contract/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import { checkCount, isInBranch, type VisitContext } from './count-answers.ts';
import { checkOrder, lifelineOf, mustPrecede } from './end-order.ts';
import { absenceText, nameMessage, violationOf, type Finding } from './findings.ts';
import type { Step } from './followers.ts';
import { isCounted, messageAt } from './layout.ts';
import { nothingFollowsLoss } from './lost-requests.ts';
import { requestsArriveFirst } from './overtaken-messages.ts';
import { breakingArrows, sparesMembers } from './run-group.ts';
import { byPosition, endsOf, occurrenceOf } from './visits.ts';

type Rule = (context: VisitContext, followers: readonly Step[]) => Finding[];

/** Checks one visit, given the steps that follow it. */
export const checkVisit: Rule = (context, followers) =>
  [
    everyCopyBegins,
    nothingFollowsLoss,
    requestsArriveFirst,
    copiesTakeTurns,
    breakEndsTurns,
    followersWait,
    followersCount,
  ].flatMap((rule) => rule(context, followers));

/** Also catches a run in which members took different branches. */
const everyCopyBegins: Rule = (context) => {
  const { contract, visit } = context;
  const { fanOut, copies } = visit;
  const members = visit.members.filter((member) => !copies.has(member));
  if (members.length === 0 || fanOut.mayBeEmpty || sparesMembers(contract, fanOut)) return [];
  if (breakingCopy(context) >= 0) return [];
  const { message } = visit.start.of;
  const text = absenceText(contract, message, fanOut.lifeline, members);
  return [{ violation: violationOf(contract, 'missing', { message }, { members, text }), status: 'pending' }];
};

const copiesTakeTurns: Rule = (context) => {
  const { contract, visit, order } = context;
  if (!visit.fanOut.isInTurn) return [];
  const copies = [...visit.copies.values()].map((copy) =>
    copy
      .flatMap((one) => endsOf(one, order))
      .filter((end) => lifelineOf(contract, end) === visit.fanOut.hub)
      .sort(byPosition),
  );
  return copies.slice(1).flatMap(([first], at) => {
    const last = copies[at]?.at(-1);
    return first === undefined || last === undefined
      ? []
      : checkOrder(context, last, first, ', but the members take turns');
  });
};

const breakEndsTurns: Rule = (context) => {
  const { contract, visit } = context;
  const [next] = [...visit.copies].slice(breakingCopy(context) + 1 || Infinity);
  const [member = '', [event] = []] = next ?? [];
  if (event === undefined) return [];
  const text = `${nameMessage(contract, event.message)} happened for ${member}, although a break had ended the loop`;
  return [{ violation: violationOf(contract, 'unexpected', event, { members: [member], text }), status: 'certain' }];
};

/** The position of the first copy that ended the fan-out with a `break`, or -1. */
function breakingCopy({ contract, visit }: VisitContext): number {
  const breaks = breakingArrows(contract, visit.fanOut);
  return [...visit.copies.values()].findIndex((copy) =>
    copy.some(({ message }) => breaks.includes(messageAt(contract, message).drawn)),
  );
}

/** The monitor has checked the arrows outside the fan-outs against each copy. That leaves those of other fan-outs. */
const followersWait: Rule = (context, followers) => {
  const { contract, visit, order } = context;
  const { fanOut } = visit;
  const steps = followers.filter((step) => isCounted(fanOut) || step.visit !== undefined);
  if (steps.length === 0) return [];
  // Of a counted fan-out, only the beginning precedes everything below it.
  const ends = isCounted(fanOut)
    ? [visit.start]
    : [...visit.copies.values()].flat().flatMap((one) => endsOf(one, order));
  const isShared = (lifeline: number | null): boolean =>
    lifeline === fanOut.hub || contract.lifelines[lifeline ?? -1]?.members === undefined;
  const latest = groupsOf(
    ends
      .filter((end) => isShared(lifelineOf(contract, end)))
      .sort(byPosition)
      .reverse(),
    occurrenceOf,
  ).map(([last]) => last);
  return steps.flatMap((step) =>
    latest
      .filter((end) => mustPrecede(contract, occurrenceOf(end), step))
      .flatMap((end) => checkOrder(context, end, step, '')),
  );
};

const followersCount: Rule = (context, followers) =>
  context.visit.fanOut.counts.flatMap((count) => {
    const step = followers.find((one) => waitsFor(context, count, one));
    return step === undefined && count.branch !== undefined ? [] : checkCount(context, count, step);
  });

function waitsFor({ contract, visit }: VisitContext, { branch, messages, end }: AnswerCount, step: Step): boolean {
  if (branch === undefined)
    return [occurrenceOf(visit.start), ...messages.map((message) => 2 * message + Number(end === 'receipt'))].some(
      (earlier) => mustPrecede(contract, earlier, step),
    );
  return isInBranch(contract, branch, step.of.message);
}
