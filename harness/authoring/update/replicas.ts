/** An edit that passes would weaken a fan-out, or make one member stand for its group. So none is offered. */
import { messagesIn, nodesOf, type Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { GroupVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import { entryLines, roleEntries, rolesIn } from '../../core/checker/index.ts';

interface NoEdit {
  readonly kind: 'no-edit';
  readonly reason: string;
  readonly hint: string;
}

/** Null unless the diagram fails for a group, or for nodes that may be one. */
export function refuseReplicas(contract: Contract, verdict: SpecVerdict, trace: Trace): NoEdit | null {
  const violations = verdict.instances.flatMap((instance) => instance.violations);
  const isAboutMembers = (group: GroupVerdict): boolean =>
    isFannedOut(contract, group) || failsInLoop(contract, verdict, group);
  const [first] =
    verdict.groups?.some(isAboutMembers) === true ? violations : violations.filter(({ members }) => members);
  if (first === undefined) return refuseUndrawnGroup(contract, verdict, trace);
  return {
    kind: 'no-edit',
    reason: `only its author can say what a diagram requires of replicas: ${first.text}`,
    hint: 'fix the system, or edit the diagram by hand; docs/reference/replicas.md lists the labels',
  };
}

const isFannedOut = ({ fanOuts = [], lifelines }: Contract, { participant }: GroupVerdict): boolean =>
  fanOuts.some(({ lifeline }) => lifelines[lifeline]?.label === participant);

/** A loop over several members may be a fan-out whose label was not read. An edit would then hide a forgotten member. */
function failsInLoop(
  { term, messages }: Contract,
  { arrows }: SpecVerdict,
  { participant, size }: GroupVerdict,
): boolean {
  const looped = nodesOf(term).flatMap((node) => (node.kind === 'loop' ? messagesIn(node) : []));
  const own = arrows.filter(({ from, to, violations }) => violations > 0 && [from, to].includes(participant));
  return size > 1 && own.some(({ index }) => looped.some((message) => messages[message]?.drawn === index));
}

/** Several nodes have the messages of a participant, but the check did not take them as its members. */
function refuseUndrawnGroup(contract: Contract, { groups = [] }: SpecVerdict, trace: Trace): NoEdit | null {
  // Spans have their own rules for names, so the caller in a HAR file is no group.
  const events = trace.events.filter(({ event }) => event.span === undefined);
  const { found, nodes } = rolesIn(contract, events);
  const entry = roleEntries(
    contract,
    found.filter(({ isGroup }) => isGroup),
    nodes,
  ).find(({ participant }) => groups.every((one) => one.participant !== participant));
  if (entry === undefined) return null;
  return {
    kind: 'no-edit',
    reason: `${entry.participant} does not occur in the trace, but other nodes have its messages`,
    hint: `if they are its members, add \`${entryLines([entry]).join()}\` to the binding`,
  };
}
