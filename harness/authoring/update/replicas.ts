/** An edit that passes would weaken a fan-out, or make one member stand for its group. So none is offered. */
import { foldName, messagesIn, nodesOf, patternOf, stemOf, type Contract } from '../../core/contract/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import type { GroupVerdict, SpecVerdict } from '../../core/verdict/index.ts';
import { alikeNodes } from '../bind/index.ts';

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
  if (first === undefined) return verdict.groups === undefined ? refuseUndrawnGroup(contract, verdict, trace) : null;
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

/** A participant that no event has, and numbered nodes that no participant has. */
function refuseUndrawnGroup({ lifelines }: Contract, { arrows }: SpecVerdict, trace: Trace): NoEdit | null {
  const drawn = new Set(lifelines.flatMap(({ traced }) => traced.map(({ name }) => foldName(name))));
  const absent = lifelines.find(({ label }) => {
    const own = arrows.filter(({ from, to }) => from === label || to === label);
    return own.some(({ violations }) => violations > 0) && own.every(({ events }) => events === 0);
  });
  const [[first] = []] =
    absent === undefined
      ? []
      : alikeNodes(trace).filter((names) =>
          names.every((name) => stemOf(name) !== undefined && !drawn.has(foldName(name))),
        );
  if (absent === undefined || first === undefined) return null;
  return {
    kind: 'no-edit',
    reason: `${absent.label} does not occur in the trace, but several nodes such as ${first} do`,
    hint: `if they are its members, add \`participants: { ${absent.label}: "${patternOf(first)}" }\` to the binding`,
  };
}
