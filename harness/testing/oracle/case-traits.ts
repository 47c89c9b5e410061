import { childrenOf, type Contract, type Lifetime, type Node } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import type { JudgedCase } from './judged-case.ts';

/** Lists the features of a case, to count how often each construct is tested. */
export function traitsOf({ contract, events, drawn }: JudgedCase): readonly string[] {
  const traits = new Set<string>();
  addTermTraits(contract, traits);
  addMessageTraits(contract, traits);
  addEventTraits(
    events.map(({ event }) => event),
    traits,
  );
  traits.add(contract.key.length > 0 ? 'keyed' : 'not keyed');
  const hasUncorrelated = events.some(({ event }) => event.attributes?.['k'] === undefined);
  if (contract.key.length > 0 && hasUncorrelated && traits.has('concurrent')) traits.add('concurrent without the key');
  if (contract.unordered.length > 0) traits.add('unordered');
  if ((contract.ordered ?? []).length > 0) traits.add('ordered');
  if (contract.bridged.length > 0) traits.add('bridged');
  if (contract.lifetimes !== undefined) traits.add('lifetime');
  if (contract.lifetimes?.some(isSelfDestroyed(contract)) === true)
    traits.add('destroyed by a self-message or lost message');
  if (drawn.diagram.participants.length >= 4) traits.add('four lifelines');
  if (CORE_TRAITS.some((trait) => traits.has(trait))) traits.add('core construct');
  return [...traits];
}

function isSelfDestroyed({ messages }: Contract): (lifetime: Lifetime) => boolean {
  return ({ lifeline, destroyed }) => {
    const { from, to } = messages[destroyed ?? -1] ?? {};
    return from === lifeline && (to === lifeline || to === null);
  };
}

/** At least half of the cases must have one of these traits. */
const CORE_TRAITS = ['self message', 'reply of a call', 'loop', 'critical', 'break', 'keyed'];

function addTermTraits(contract: Contract, traits: Set<string>): void {
  const pending: { readonly node: Node; readonly isInLoop: boolean }[] = [{ node: contract.term, isInLoop: false }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, isInLoop } = next;
    if (node.kind !== 'message' && node.kind !== 'seq') traits.add(node.kind);
    if (node.kind === 'seq' && node.late !== undefined) traits.add('drawn overtaking');
    if (node.kind === 'loop') {
      traits.add(node.max === null ? 'unbounded loop' : 'bounded loop');
      if (node.min > 0) traits.add('loop with a minimum');
      if (node.each !== undefined) traits.add('each');
      if (isInLoop) traits.add('nested loop');
    }
    if (node.kind === 'critical' && node.options.length > 0) traits.add('critical with option');
    for (const part of childrenOf(node)) pending.push({ node: part, isInLoop: isInLoop || node.kind === 'loop' });
  }
}

function addMessageTraits({ messages }: Contract, traits: Set<string>): void {
  const plain = messages.filter(({ entry }) => entry === undefined);
  const signatures = plain.map(({ from, to, kind, match }) => `${from} ${to} ${kind === 'reply'} ${match.label}`);
  if (new Set(signatures).size < signatures.length) traits.add('indistinguishable messages');
  for (const { from, to, replyOf, receipt, retry } of plain) {
    if (from === to && from !== null) traits.add('self message');
    if (replyOf !== undefined) traits.add('reply of a call');
    if (from === null || to === null) traits.add('found or lost end');
    if (receipt !== undefined) traits.add('crossed or lost');
    if (retry !== undefined) traits.add('retry');
  }
}

function addEventTraits(events: readonly TraceEvent[], traits: Set<string>): void {
  if (new Set(events.map(({ attributes }) => attributes?.['k'])).size > 1) traits.add('two instances');
  for (const [index, event] of events.entries()) {
    if (event.receivedSeq !== undefined) traits.add('two-ended');
    if (event.point === 'send' || event.point === 'receive') traits.add('unobserved end');
    if (event.point === 'receive') traits.add('receipt-only event');
    if (event.kind === 'lost') traits.add('lost event');
    const overtakes = ({ receivedSeq, from, to }: TraceEvent): boolean =>
      from === event.from && to === event.to && (receivedSeq ?? 0) > (event.receivedSeq ?? event.seq);
    if (events.slice(0, index).some(overtakes)) traits.add('overtaking');
  }
}
