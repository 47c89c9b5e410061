/** A log without a begin marker may start inside a fan-out or a `par`, after some branches have had their first message. */
import { flatItems, messagesIn, nodesOf, type Contract, type Node } from '../../../contract/index.ts';
import { isReceipt } from '../../algebra/occurrence.ts';
import { lastMessagesOf } from '../last-messages.ts';
import { scopeOf } from '../members/layout.ts';
import type { Cast } from '../members/nodes.ts';
import type { InstanceContext } from '../trace-facts.ts';
import type { Groups } from './groups.ts';
import type { PlacedRun } from './placed-runs.ts';
import type { Step } from './steps.ts';

interface Send {
  readonly step: Step;
  readonly message: number;
  readonly cast: Cast;
}

/** Whether a run begins in one branch, and lacks a concurrent send that could precede the trace. */
export function beginsInsideBranches({ machine, facts }: InstanceContext, run: PlacedRun, groups: Groups): boolean {
  const sends = run.placements.flatMap(({ step, candidate, cast }) =>
    candidate === undefined || isReceipt(candidate.occurrence) ? [] : { step, message: candidate.message, cast },
  );
  const [first] = sends;
  if (facts.begun || first === undefined || facts.search === undefined) return false;
  const { contract } = machine;
  if (!facts.search.isFirstEvent(first.step.event.index) && !hasEnded(contract, run)) return false;
  const seen = { first, sends };
  return lacksMember(contract, seen, groups) || lacksOperand(contract, seen);
}

/** The sends of a run. */
interface Seen {
  readonly first: Send;
  readonly sends: readonly Send[];
}

/** A later run must end, or it may wait for a branch that is really lost. */
function hasEnded(contract: Contract, { placements }: PlacedRun): boolean {
  const lasts = lastMessagesOf(contract);
  return placements.some(({ step }) => step.messages.some((one) => lasts.includes(one)));
}

function lacksMember(contract: Contract, { first, sends }: Seen, groups: Groups): boolean {
  const alike = sends.filter(({ message }) => message === first.message);
  const { from, to } = first.step.event.sourced.event;
  return scopeOf(contract, first.message).some(({ lifeline, hub }) => {
    const { names, memberOn } = groups(lifeline);
    const reached = new Set([
      ...alike.map(({ cast }) => cast.get(lifeline)),
      ...[from, to].map((node) => memberOn(hub, node)),
    ]);
    return names.some((name) => !reached.has(name));
  });
}

function lacksOperand({ term }: Contract, { first, sends }: Seen): boolean {
  const sent = new Set(sends.map(({ message }) => message));
  return nodesOf(term)
    .filter((node) => node.kind === 'par' && messagesIn(node).includes(first.message))
    .flatMap(requiredStartsOf)
    .some((message) => !sent.has(message));
}

/** The arrows with which a node must begin. A choice or a loop has none. */
function requiredStartsOf(node: Node): number[] {
  if (node.kind === 'par') return node.operands.flatMap(requiredStartsOf);
  if (node.kind === 'seq') return flatItems(node).slice(0, 1).flatMap(requiredStartsOf);
  return node.kind === 'message' ? [node.message] : [];
}
