/** Counts starts and ends of runs. That needs no assignment of events, so it can show that a log began during some. */
import { childrenOf, outerMessages, type Contract, type Node } from '../../contract/index.ts';
import { perContract } from '../matching/per-contract.ts';

/** The lowest messages of which a run has at most one event. */
function closingMessages(node: Node): number[] {
  if (node.kind === 'message') return [node.message];
  if (node.kind === 'alt') return node.optional ? [] : node.operands.flatMap(closingMessages);
  if (node.kind !== 'seq' && node.kind !== 'par') return [];
  const children = childrenOf(node);
  const closing = children.map(closingMessages);
  const end = closing.findLastIndex(({ length }) => length > 0) + 1;
  const breaks = children.slice(0, end).filter((child) => child.kind === 'break');
  return [...closing.slice(0, end).slice(-1).flat(), ...breaks.flatMap(({ body }) => closingMessages(body))];
}

const endsOf = perContract(({ term }) => ({
  opening: new Set(outerMessages(term, 'first').messages),
  closing: new Set(closingMessages(term)),
}));

/** For an event with these candidate messages: 1 if it may start a run, -1 if it certainly ends one, and otherwise 0. */
export function changeOfOpenRuns(contract: Contract, messages: readonly number[]): number {
  const { opening, closing } = endsOf(contract);
  if (messages.some((message) => opening.has(message))) return 1;
  return messages.length > 0 && messages.every((message) => closing.has(message)) ? -1 : 0;
}

/** If this many runs have two ends each, that is a fault and no coincidence. */
const DOUBLED_RUNS_MIN = 5;

/** Whether, at some point after the first start, more runs have ended than started. */
export function endsMoreThanStart(changes: readonly number[]): boolean {
  const countOf = (change: number): number => changes.filter((one) => one === change).length;
  if (countOf(1) >= DOUBLED_RUNS_MIN && countOf(-1) === 2 * countOf(1)) return false;
  let open = 0;
  for (const change of changes.slice(changes.indexOf(1))) {
    open += change;
    if (open < 0) return true;
  }
  return false;
}
