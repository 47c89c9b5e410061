/** Applies the binding's `forbid` and `closed` to a run, and names the rules that recorded calls cannot decide. */
import type { Contract, Forbidden } from '../../../diagrams/contract/index.ts';
import { effectOfName } from '../../../traces/conventions/index.ts';
import type { TraceEvent } from '../../../traces/trace/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { EventMatcher } from '../matching/pattern.ts';
import { perContract } from '../matching/per-contract.ts';
import { isUndrawnWrite } from '../summary/undrawn-writes.ts';
import { forbiddenText } from '../violations/messages.ts';
import type { CallNode } from './call-tree.ts';
import { violatedAt } from './code-sites.ts';
import type { CallDiagram } from './diagram.ts';
import { foldIdentifier, forbiddenName } from './names.ts';
import type { Run, UndrawnCall } from './steps.ts';

/** The rules that need values, times or the order of several runs, none of which a recording of calls has. */
const UNCHECKED_RULES: readonly (readonly [key: string, isSet: (contract: Contract) => boolean])[] = [
  ['guards', ({ guards = [] }) => guards.some(({ when }) => when !== 'true')],
  ['within', ({ timings }) => timings !== undefined],
  ['exceptions', ({ exceptions }) => exceptions !== undefined],
  ['exclusive', ({ exclusive }) => exclusive === true],
  ['ends', ({ ends }) => ends !== undefined],
  ['runs', ({ runs }) => runs !== undefined],
  ['same', ({ placeholders = [] }) => placeholders.some(({ isRequired }) => isRequired === true)],
];

/** Why the verdict cannot be a pass: one reason for each rule that cannot be applied. */
export function unappliedRules({ contract, facts, entries }: CallDiagram): string[] {
  const { binding, forbidden = [], ordered = [] } = contract;
  const recorded = new Set(facts.functions.map(foldIdentifier));
  const whyNot = (rule: Forbidden): string | undefined => {
    const name = forbiddenName(rule);
    if (rule.match.when !== undefined) return 'name a function in place of its expression';
    return name === undefined || recorded.has(foldIdentifier(name)) ? undefined : 'record the calls again';
  };
  const isInOneRun = (pair: readonly number[]): boolean =>
    entries.some(({ scope }) => pair.every((message) => scope.has(message)));
  return [
    ...UNCHECKED_RULES.map(([key, isSet]) => [key, binding !== null && isSet(contract) ? 'remove it' : undefined]),
    ...forbidden.map((rule) => [`forbid: ${rule.name}`, whyNot(rule)]),
    ['ordered', ordered.every(isInOneRun) ? undefined : 'list only arrows that are drawn inside one call'],
  ].flatMap(([key, fix]) =>
    fix === undefined ? [] : `"${key}" in the binding cannot be checked on recorded calls; ${fix}`,
  );
}

const forbiddenMatchers = perContract(({ forbidden = [] }) =>
  forbidden.map((pattern) => new EventMatcher(pattern, { seesRecorded: true })),
);

/** The violation of the first call inside a run, drawn or not, that `forbid` rules out. */
export function forbiddenCall(diagram: CallDiagram, { entry, calls }: Run): InstanceVerdict | undefined {
  const matchers = forbiddenMatchers(diagram.contract);
  const { lifelines, messages } = diagram.contract;
  const drawnTo = new Map(calls.map((call) => [call.node, messages[call.messages[0] ?? -1]?.to ?? undefined]));
  const nameOf = (lifeline: number | null | undefined): string | undefined =>
    lifelines[lifeline ?? -1]?.traced[0]?.name;
  const pending = matchers.length === 0 ? [] : calls.slice(0, 1).map(({ node }) => ({ node, sender: entry.lifeline }));
  for (const { node: outer, sender } of pending)
    for (const node of outer.children) {
      const { owner, standsFor } = diagram.calleeOf(node);
      const receiver = owner ?? drawnTo.get(node) ?? standsFor[0];
      const matches = (matcher: EventMatcher): boolean =>
        (diagram.isInScope(node) ? eventsOf(node, nameOf(sender), nameOf(receiver)) : []).some(
          (one) => matcher.match(one) !== null,
        );
      const rule = matchers.findIndex(matches);
      if (rule >= 0)
        return violatedAt(node, { kind: 'forbidden', arrow: null, text: forbiddenText(diagram.contract, rule) });
      pending.push({ node, sender: owner ?? sender });
    }
  return undefined;
}

/** The call and its end, between the participants that they belong to. A rule may also use the names in the code. */
function eventsOf({ start, end }: CallNode, sender: string | undefined, receiver: string | undefined): TraceEvent[] {
  const between = (event: TraceEvent, from = event.from, to = event.to): TraceEvent => ({
    ...event,
    ...{ from, to, recorded: { from: event.from, to: event.to } },
  });
  return [between(start.event, sender, receiver), ...(end === undefined ? [] : [between(end.event, receiver, sender)])];
}

/** The violation of the first undrawn call that `closed` rules out. */
export function unexpectedCall(
  { contract }: CallDiagram,
  undrawn: readonly UndrawnCall[],
): InstanceVerdict | undefined {
  const { closed, closedToWrites = false, lifelines } = contract;
  const isWrite = ({ start: { event } }: CallNode): boolean =>
    event.span?.protocol === 'other' ? effectOfName(event.label) === 'write' : isUndrawnWrite(event);
  const call = undrawn.find(({ node }) => closed || (closedToWrites && isWrite(node)));
  if (call === undefined) return undefined;
  const name = `${lifelines[call.from ?? -1]?.label} -> ${lifelines[call.to]?.label}: ${call.node.start.event.label}`;
  const text = `${name} is not in the diagram, and the binding sets closed: ${closed ? 'true' : 'writes'}`;
  return violatedAt(call.node, { kind: 'not-drawn', arrow: null, text });
}
