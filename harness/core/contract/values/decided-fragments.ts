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
    const place = node && placeOf(variables.scopes, node, label.fragment);
    if (place === undefined) return [];
    const values = labels.flatMap((one) => valueOf(one, variables, place.first) ?? []);
    const { first, ...fields } = place;
    const element = label.kind === 'list' ? elementOf(label.element, calls, first) : undefined;
    const kind = label.kind === 'list' ? 'list' : 'branches';
    return values.length === 0 ? [] : [{ ...fields, fragment: label.fragment, kind, values, element }];
  });
}

type Place = Pick<DecidedFragment, 'operands' | 'trigger' | 'around' | 'breaks' | 'last'> & { readonly first: number };

function placeOf(scopes: Scopes, node: Node, fragment: number): Place | undefined {
  const inside = messagesIn(node);
  const [first, last] = [inside[0], inside.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  if (scopes.loopsAround(first).some((loop) => scopes.hasEach(loop))) return undefined;
  const endsIt = (one: Node): boolean =>
    one.kind === 'break' && messagesIn(one).some((message) => scopes.loopsAround(message)[0]?.at.fragment === fragment);
  return {
    first,
    last,
    operands: childrenOf(node).map((child) => outerMessages(child, 'first')),
    breaks: nodesOf(node).filter(endsIt).flatMap(messagesIn),
    trigger: undefined,
    around: [],
  };
}

function valueOf(label: OperandLabel, variables: Variables, first: number): FragmentValue | undefined {
  const expression = label.kind === 'condition' ? label.expression : listOf(label, variables);
  const { scopes } = variables;
  const hasOneValue = ({ message, isOfRun }: Definition): boolean =>
    isOfRun ||
    scopes.loopsAround(message).every((loop) => scopes.contains(loop, first) || scopes.hasLastIteration(loop));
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
