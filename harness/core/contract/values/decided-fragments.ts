/** Finds the branches and loops that values decide. */
import { groupsOf } from '../../base/collections/index.ts';
import { singular } from '../replicas/member-names.ts';
import { outerMessages } from '../replicas/outer-messages.ts';
import type { Contract, Node } from '../types.ts';
import { childrenOf, messagesIn, nodesOf } from '../walk-term.ts';
import { drawnValuesOf, type OperandLabel } from './drawn-values.ts';
import { foldValueName } from './grammar.ts';
import type { Scopes } from './scopes.ts';
import type { DecidedFragment, Definition, FragmentValue, ValueExpression, ValueRules } from './types.ts';
import type { Variables } from './variables.ts';

/** A fragment whose names have no single value where it begins is left to the monitor alone. */
export function decidedFragments(
  contract: Contract,
  variables: Variables,
  calls: ValueRules['calls'],
): DecidedFragment[] {
  return groupsOf(drawnValuesOf(contract).labels, ({ fragment }) => fragment).flatMap((labels): DecidedFragment[] => {
    const [label] = labels;
    const node = variables.scopes.nodeOf(label.fragment);
    const place = node && placeOf(contract, variables.scopes, node, label.fragment);
    if (place === undefined) return [];
    const values = labels.flatMap((one) => valueOf(one, variables, place.first) ?? []);
    const { first, ...fields } = place;
    const element = label.kind === 'list' ? elementOf(label.element, calls, first) : undefined;
    const kind = label.kind === 'list' ? 'list' : 'branches';
    return values.length === 0 ? [] : [{ ...fields, fragment: label.fragment, kind, values, element }];
  });
}

type Place = Pick<DecidedFragment, 'operands' | 'trigger' | 'around' | 'breaks' | 'last'> & { readonly first: number };

function placeOf(contract: Contract, scopes: Scopes, node: Node, fragment: number): Place | undefined {
  const inside = messagesIn(node);
  const [first, last] = [inside[0], inside.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const outer = scopes.around(first).filter(({ at }) => at.fragment < fragment);
  const loops = scopes.loopsAround(first).filter(({ at }) => at.fragment < fragment);
  const trigger = loops.length === 0 ? undefined : triggerOf(contract, scopes, first, fragment);
  const overlaps = loops.some((loop) => scopes.isParallel(loop) && !scopes.isFanOut(loop));
  if (overlaps || (loops.length > 0 && trigger === undefined)) return undefined;
  const choice = outer.find((one) => OPTIONAL.has(one.fragment.kind));
  const breaks = nodesOf(contract.term).flatMap((one) => (one.kind === 'break' && one !== node ? messagesIn(one) : []));
  return {
    first,
    last,
    trigger,
    operands: childrenOf(node).map((child) => outerMessages(child, 'first')),
    around: messagesIn(contract.term).filter((message) => choice !== undefined && scopes.contains(choice, message)),
    breaks: breaks.filter((message) => message <= last && scopes.isKnownAt(message, last + 1)),
  };
}

const OPTIONAL: ReadonlySet<string> = new Set(['alt', 'opt', 'break', 'critical']);

/** The nearest arrow above the fragment, in the same operand, that the fragment's first sender takes part in. */
function triggerOf(contract: Contract, scopes: Scopes, first: number, fragment: number): number | undefined {
  const { outer } = contract.fragments?.[fragment] ?? {};
  const decider = contract.messages[first]?.from;
  return contract.messages.slice(0, first).findLast(({ index, from, to }) => {
    const at = scopes.around(index)[0]?.at;
    return at?.fragment === outer?.fragment && at?.operand === outer?.operand && [from, to].includes(decider ?? -1);
  })?.index;
}

function valueOf(label: OperandLabel, variables: Variables, first: number): FragmentValue | undefined {
  const expression = label.kind === 'condition' ? label.expression : listOf(label, variables);
  const { scopes } = variables;
  const hasOneValue = ({ message, isOfRun }: Definition): boolean =>
    isOfRun || scopes.loopsAround(message).every((loop) => scopes.contains(loop, first));
  const sources = (expression?.names ?? []).map((name) => {
    const drawn = variables.sourcesOf(name, first);
    return (drawn.length > 0 ? drawn : variables.fieldSourcesOf(name, first)).filter(hasOneValue);
  });
  const isKnown = expression !== undefined && sources.every(({ length }) => length > 0);
  return isKnown ? { operand: label.operand, expression, sources } : undefined;
}

function listOf(
  { element, list }: Extract<OperandLabel, { kind: 'list' }>,
  { definitions }: Variables,
): ValueExpression | undefined {
  const isPluralOf = ({ name }: Definition): boolean =>
    foldValueName(name) !== foldValueName(element) && singular(foldValueName(name)) === foldValueName(element);
  const name = list ?? definitions.find(isPluralOf)?.name;
  return name === undefined ? undefined : { text: name, cel: 'v0', names: [name] };
}

/** The element is compared if the first arrow of the loop draws it. */
function elementOf(name: string, calls: ValueRules['calls'], first: number): DecidedFragment['element'] {
  const drawn = calls.find(([message]) => message === first)?.[1].arguments ?? [];
  const field = drawn.find((one) => one.kind === 'name' && foldValueName(one.name) === foldValueName(name))?.field;
  return field === undefined ? undefined : { message: first, field };
}
