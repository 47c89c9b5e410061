/** Compares the order of two sends or receipts in the trace with their order in the diagram. */
import type { Contract } from '../../contract/index.ts';
import { relationsOf } from '../algebra/ordering.ts';
import { perContract } from '../matching/per-contract.ts';
import type { VisitContext } from './count-answers.ts';
import { nameMessage, violationOf, type Finding } from './findings.ts';
import { messageAt } from './layout.ts';
import { isBefore, occurrenceOf, type End } from './visits.ts';

/** Checks that one end came before another. `why` ends the text of a violation. */
export function checkOrder(
  { contract, order }: Omit<VisitContext, 'visit'>,
  earlier: End,
  later: End,
  why: string,
): Finding[] {
  if (isBefore(order, earlier, later)) return [];
  const members = [...new Set([earlier, later].flatMap(({ of }) => [...of.cast.values()]))];
  const text = `${nameEnd(contract, later)} happened before ${nameEnd(contract, earlier)}${why || ', which must come first'}`;
  const violation = violationOf(
    contract,
    'out-of-order',
    { ...later.of, after: earlier.of.message },
    { members, text },
  );
  return [{ violation, status: isBefore(order, later, earlier) ? 'certain' : 'doubt' }];
}

const nameEnd = (contract: Contract, { of: { message, cast } }: End): string =>
  `${nameMessage(contract, message)}${cast.size === 0 ? '' : ` of ${[...cast.values()].join(' and ')}`}`;

/** The lifeline on which an end happens. */
export const lifelineOf = (contract: Contract, { of, isReceipt }: End): number | null =>
  messageAt(contract, of.message)[isReceipt ? 'to' : 'from'];

const orderingOf = perContract((contract) => relationsOf(contract));

/** Whether the ordering mode puts an occurrence before an end, given that a sequence has it first. */
export const mustPrecede = (contract: Contract, earlier: number, later: End): boolean =>
  orderingOf(contract).mustPrecede(contract.order, earlier, occurrenceOf(later));
