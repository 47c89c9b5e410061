/** Applies the binding's `forbid` and `closed` to a run, and names the rules that recorded calls cannot decide. */
import { sentence, showCodeName } from '../../../../core/base/secrets/index.ts';
import type { Contract, Forbidden } from '../../../../core/contract/index.ts';
import { effectOfCall } from '../../../spans/conventions/index.ts';
import { effectOfName } from '../../../../core/operations/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import type { InstanceVerdict } from '../../../../core/verdict/index.ts';
import { EventMatcher } from '../../../../core/checker/matching/pattern.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import { forbiddenText } from '../../../../core/checker/violations/messages.ts';
import type { CallNode } from '../call-tree.ts';
import type { Entry } from '../cut/entries.ts';
import type { Run } from '../cut/run.ts';
import { receiversOf } from '../resolve/callees.ts';
import { foldIdentifier, forbiddenName } from '../resolve/names.ts';
import type { Resolution } from '../resolve/resolution.ts';
import { violatedAt, type CheckedRun } from './checked-run.ts';

/** A call between two participants that no arrow names. */
export interface ExtraCall {
  readonly node: CallNode;
  readonly from: number | null;
  readonly to: number;
}

/** The rules that need values, times or the order of several runs, none of which a recording of calls has. */
const UNCHECKED_RULES: readonly (readonly [key: string, isSet: (contract: Contract) => boolean])[] = [
  ['guards', ({ guards = [] }) => guards.some(({ when }) => when !== 'true')],
  ['exceptions', ({ exceptions }) => exceptions !== undefined],
  ['ends', ({ ends }) => ends !== undefined],
  ['runs', ({ runs }) => runs !== undefined],
  ['same', ({ placeholders = [] }) => placeholders.some(({ isRequired }) => isRequired === true)],
];

/** Why the verdict cannot be a pass: one reason for each rule that cannot be applied. */
export function unappliedRules({ contract, facts }: Resolution, entries: readonly Entry[]): string[] {
  const { binding, forbidden = [], ordered = [] } = contract;
  const recorded = new Set(facts.functions.map(foldIdentifier));
  const whyNot = (rule: Forbidden): string | undefined => {
    const name = forbiddenName(rule);
    if (rule.unlessDrawn === true) return 'remove its unlessDrawn, or set closed';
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
export function forbiddenCall({ contract }: Resolution, { entry, first, calls }: Run): InstanceVerdict | undefined {
  const matchers = forbiddenMatchers(contract);
  if (matchers.length === 0) return undefined;
  const drawnTo = new Map(calls.map(({ node, matches }) => [node, matches[0]?.arrow.message.to]));
  const nameOf = (lifeline: number | null | undefined): string | undefined =>
    contract.lifelines.find((_, at) => at === lifeline)?.traced[0]?.name;
  const pending = [{ outer: first.resolved, sender: entry.lifeline }];
  for (const { outer, sender } of pending)
    for (const call of outer.children) {
      const { node, callee, isInScope } = call;
      const receiver = callee.owner ?? drawnTo.get(node) ?? callee.standsFor[0];
      const events = isInScope ? eventsOf(node, nameOf(sender), nameOf(receiver)) : [];
      const rule = matchers.findIndex((matcher) => events.some((one) => matcher.match(one) !== null));
      if (rule >= 0) return violatedAt(node, { kind: 'forbidden', arrow: null, text: forbiddenText(contract, rule) });
      pending.push({ outer: call, sender: callee.owner ?? sender });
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

/** The calls of a run between two drawn participants that no arrow names. */
export function extraCallsOf({ run, taken }: CheckedRun): ExtraCall[] {
  const undrawn = run.undrawn
    .filter(({ sender }) => sender !== undefined)
    .flatMap(({ resolved, from }) => receiversOf(resolved.callee).map((to) => ({ resolved, from, to })));
  const leftOut = run.calls
    .filter((call) => !taken.has(call))
    .flatMap(({ resolved, matches }) =>
      matches.slice(0, 1).map(({ arrow: { message } }) => ({ resolved, from: message.from, to: message.to })),
    );
  return [...undrawn, ...leftOut].flatMap(({ resolved: { node, matches, isInScope }, from, to }) => {
    const isListed =
      isInScope && node.start.event.span?.isHousekeeping !== true && matches.every(({ fit }) => fit !== 'exact');
    return isListed && to !== null && from !== to ? { node, from, to } : [];
  });
}

/** A call to a participant's own code is no effect, so only its verb tells. */
const isWrite = ({ call, start: { event } }: CallNode): boolean =>
  effectOfCall(call, event)?.isWrite ?? effectOfName(event.label) === 'write';

/** The violation of the first of those calls that `closed` rules out. */
export function unexpectedCall(resolution: Resolution, extra: readonly ExtraCall[]): InstanceVerdict | undefined {
  const { closed, closedToWrites = false } = resolution.contract;
  const call = extra.find(({ node }) => closed || (closedToWrites && isWrite(node)));
  if (call === undefined) return undefined;
  const name = sentence`${resolution.labelOf(call.from)} -> ${resolution.labelOf(call.to)}: ${showCodeName(call.node.start.event)}`;
  const text = sentence`${name} is not in the diagram, and the binding sets closed: ${closed ? 'true' : 'writes'}`;
  return violatedAt(call.node, { kind: 'not-drawn', arrow: null, text });
}
