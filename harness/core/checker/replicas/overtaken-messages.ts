/** Nothing may act on a message before it arrives. The monitor does not get the receipt of one that was overtaken. */
import type { Contract } from '../../contract/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import { isInFlight } from '../../trace/index.ts';
import type { VisitContext } from './count-answers.ts';
import { checkOrder, lifelineOf, mustPrecede } from './end-order.ts';
import type { Finding } from './findings.ts';
import { isCounted, isSequenced } from './layout.ts';
import { oncePerCopy, type Copy, type Rounds } from './rounds.ts';
import { byPosition, endsOf, isBefore, occurrenceOf, sendOf, type End } from './visits.ts';

type Context = Omit<VisitContext, 'visit'>;

/** In each copy, a member acts only after its request has arrived. */
export function requestsArriveFirst(context: VisitContext): Finding[] {
  const { contract, visit, order } = context;
  return [...(isCounted(visit.fanOut) ? visit.copies.values() : [])].flatMap((copy) => {
    const [request, ...later] = copy
      .flatMap((one) => endsOf(one, order))
      .filter((end) => lifelineOf(contract, end) === visit.fanOut.lifeline);
    if (request === undefined || !isArrival(request)) return [];
    const early = later.filter((end) => isBefore(order, end, request));
    // A request that was sent again may have arrived first.
    if (early.some((end) => end.of.message === request.of.message)) return [];
    return early
      .filter((end) => waitsFor(contract, end, request))
      .flatMap((end) => checkOrder(context, request, end, ''));
  });
}

/** Over all rounds, each answer needs a receipt of its own: a second vote comes after two requests have arrived. */
export function answersFitReceipts(context: Context, { fanOut, copies }: Rounds): Finding[] {
  if (copies.length === 1) return [];
  const arrows = oncePerCopy(context.contract, fanOut, copies.flat());
  return arrows.flatMap((requests) =>
    arrows.flatMap((answers) => firstEarly(context, requests, answers, copies.length)),
  );
}

function firstEarly(context: Context, requests: Copy, answers: Copy, rounds: number): Finding[] {
  const { contract, order } = context;
  const receipts = requests
    .flatMap((one) => endsOf(one, order))
    .filter(isArrival)
    .sort(byPosition);
  const kinds = groupsOf(receipts, occurrenceOf);
  const sends = answers
    .map((one) => sendOf(one, order))
    .filter((send) => kinds.every(([receipt]) => waitsFor(contract, send, receipt)))
    .sort(byPosition);
  // The first answers may be of the rounds that left the request out.
  const early = sends.slice(Math.max(0, rounds - requests.length)).flatMap((send, at) => {
    const receipt = receipts[at];
    return receipt !== undefined && isBefore(order, send, receipt) ? checkOrder(context, receipt, send, '') : [];
  });
  return early.slice(0, 1);
}

const isArrival = ({ isReceipt, of }: End): boolean => isReceipt && !isInFlight(of.event.sourced.event);

const waitsFor = (contract: Contract, end: End, receipt: End): boolean =>
  isSequenced(contract, receipt.of.message, end.of.message) && mustPrecede(contract, occurrenceOf(receipt), end);
