/** Turns the labels of a diagram into rules, given the fields that a trace has. */
import type { Contract } from '../types.ts';
import { decidedFragments } from './decided-fragments.ts';
import { drawnValuesOf } from './drawn-values.ts';
import { foldValueName } from './grammar.ts';
import { Scopes } from './scopes.ts';
import type { Constraint, Definition, DrawnArgument, DrawnCall, ValueRules } from './types.ts';
import { Variables, type HasField } from './variables.ts';

/**
 * The rules for a trace in which the events of each message have the fields that `hasField` says. `carries` names an ID
 * that a first arrow has without drawing it.
 */
export function valueRulesOf(contract: Contract, hasField: HasField, carries: HasField = () => false): ValueRules {
  const variables = new Variables(new Scopes(contract), hasField);
  const calls = [...drawnValuesOf(contract).calls].flatMap(([message, call]): [number, DrawnCall][] => {
    const found = call.arguments.filter(({ field }) => field !== undefined && hasField(message, field));
    return found.length === 0 ? [] : [[message, call]];
  });
  const names = calls.flatMap(([, call]) => call.arguments).filter((one) => one.kind === 'name');
  for (const message of variables.scopes.firsts) {
    const id = names.find(({ field }) => carries(message, field));
    if (id !== undefined) variables.define({ message, field: id.field, name: id.name, isStrict: true });
  }
  const strictness = strictnessOf(contract);
  const constraints = calls.flatMap(([message, call]) =>
    call.arguments
      .filter(({ field }) => hasField(message, field ?? ''))
      .flatMap((argument) => constraintOf(variables, [message, call], argument, strictness) ?? []),
  );
  const fragments = decidedFragments(contract, variables, calls);
  return { calls, definitions: variables.definitions, constraints, fragments };
}

/** `free`: the binding says `same: false`. */
type Strictness = (name: string) => 'strict' | 'noted' | 'free';

function strictnessOf(contract: Contract): Strictness {
  const { same = [], free = [] } = contract.valueSettings ?? {};
  const all = [...drawnValuesOf(contract).calls.values()].flatMap((call) => call.arguments);
  const braced = all.flatMap((one) => (one.kind === 'name' && one.isBraced ? one.name : []));
  const strict = new Set([...same, ...braced].map(foldValueName));
  return (name) => {
    if (free.map(foldValueName).includes(foldValueName(name))) return 'free';
    return strict.has(foldValueName(name)) || /(?:Id|ID|_id)$/u.test(name) ? 'strict' : 'noted';
  };
}

/** Undefined for a constant, and for a name that this arrow draws first, which becomes a variable. */
function constraintOf(
  variables: Variables,
  [message, call]: ValueRules['calls'][number],
  argument: DrawnArgument,
  strictness: Strictness,
): Constraint | undefined {
  if (isOverVariables(argument)) {
    const { text, field, is, to } = argument;
    const sources = to.names.map((name) => variables.sourcesOf(name, message));
    const pairing = variables.scopes.pairingOf(sources[0]?.[0]?.message, message);
    return sources.every(isKnown) ? { message, text, field, is, to, sources, isStrict: true, pairing } : undefined;
  }
  if (argument.kind !== 'name' || strictness(argument.name) === 'free') return undefined;
  const { text, field, name } = argument;
  const [sources, isStrict] = [variables.sourcesOf(name, message), strictness(name) === 'strict'];
  const to = { text: name, cel: 'v0', names: [name] };
  const pairing = variables.scopes.pairingOf(sources[0]?.message, message);
  if (isKnown(sources)) return { message, text, field, is: '==', to, sources: [sources], isStrict, pairing };
  const isOfBatch = call.arguments.some((one) => isOverVariables(one) && one.is !== '==' && one.is !== '!=');
  variables.define({ message, field, name, isStrict, isOfBatch });
  return undefined;
}

/** A relation without a variable, such as `code >= 400`, is tested like a constant. */
const isOverVariables = (
  argument: DrawnArgument,
): argument is Extract<DrawnArgument, { kind: 'relation' }> & { to: { names: [string] } } =>
  argument.kind === 'relation' && argument.to.names.length > 0;

const isKnown = (sources: readonly Definition[]): boolean => sources.length > 0;
