/** Turns the labels of a diagram into rules, given the fields that a trace has. */
import { isGenericName } from '../patterns/generic-names.ts';
import type { Contract } from '../types.ts';
import { decidedFragments } from './decided-fragments.ts';
import { drawnValuesOf } from './drawn-values.ts';
import { foldValueName } from './grammar.ts';
import { asVariable, HAS_TYPE } from './readings.ts';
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
    const isRemark = call.label !== undefined && !hasField(message, HAS_TYPE);
    return found.length === 0 || isRemark ? [] : [[message, withVariables(call, (field) => hasField(message, field))]];
  });
  const names = calls.flatMap(([, call]) => call.arguments).filter((one) => one.kind === 'name');
  for (const message of variables.scopes.firsts) {
    const id = names.find(({ field }) => carries(message, field));
    if (id !== undefined) variables.define({ message, field: id.field, name: id.name, isStrict: true });
  }
  const strictness = strictnessOf(contract, calls);
  const constraints = calls.flatMap(([message, call]) =>
    call.arguments
      .filter(({ field }) => hasField(message, field ?? ''))
      .flatMap((argument) => constraintOf(variables, [message, call], argument, strictness) ?? []),
  );
  const fragments = decidedFragments(contract, variables, calls);
  const concurrent = [
    ...concurrentNames(variables, new Map(calls), strictness),
    ...passedOnNames(variables, new Map(calls)),
  ];
  return { calls, definitions: variables.definitions, constraints, concurrent, fragments };
}

/** Reads `term=T` as `term={T}`, where the trace shows that it is no constant. */
function withVariables(call: DrawnCall, has: (field: string) => boolean): DrawnCall {
  const read = (one: DrawnArgument): DrawnArgument =>
    one.kind === 'constant' && has(asVariable(one.text)) && !has(one.text)
      ? { kind: 'name', text: one.text, field: String(one.field), name: one.value, isBraced: true }
      : one;
  return { ...call, arguments: call.arguments.map(read) };
}

/** Compares a name that two branches of a `par` draw first. Two copies of one message, such as `put(key)`, may differ. */
function concurrentNames(
  { definitions, scopes }: Variables,
  calls: ReadonlyMap<number, DrawnCall>,
  strictness: Strictness,
): Constraint[] {
  return definitions.flatMap(({ message, field, name }): Constraint[] => {
    const call = calls.get(message);
    const source = definitions
      .filter((one) => one.name === name && scopes.isBeside(one.message, message))
      .find((one) => calls.get(one.message)?.type !== call?.type);
    const text = call?.arguments.find((one) => one.field === field)?.text;
    if (source === undefined || text === undefined) return [];
    const to = { text: name, cel: 'v0', names: [name] };
    const isStrict = strictness(name) === 'same';
    const pairing = scopes.pairingOf(source.message, message);
    return [{ message, text, field, is: '==', to, sources: [[source]], isStrict, pairing }];
  });
}

/** Each step may have its own, whatever the step before it had. */
const OF_ONE_STEP = /^(?:status|state|result|code|message|reason|kind|event|error|time|ok|success)$/iu;

/** Compares a name with that field of the latest earlier event, as `pay(net)` with the `net` of a reply above it. */
function passedOnNames(variables: Variables, calls: ReadonlyMap<number, DrawnCall>): Constraint[] {
  const { definitions, scopes } = variables;
  const specific = definitions.filter(({ name }) => !isGenericName(name) && !OF_ONE_STEP.test(name));
  return specific.flatMap(({ message, field, name, loop }): Constraint[] => {
    // A loop may give the field another value in each pass, and `Reply(term={theirs})` says that it is another one.
    const sources = variables
      .fieldSourcesOf(field, message)
      .filter((one) => (scopes.loopsAround(one.message)[0]?.at.fragment ?? null) === loop);
    const text = calls.get(message)?.arguments.find((one) => one.field === field && field === name)?.text;
    if (sources.length === 0 || text === undefined) return [];
    const to = { text: name, cel: 'v0', names: [name] };
    return [
      { message, text, field, is: '==', to, sources: [sources], isStrict: false, pairing: 'latest', isImplied: true },
    ];
  });
}

/** `same`: the diagram or the binding demands one value. `id`: the name suggests that. `free`: the binding says `same: false`. */
type Strictness = (name: string) => 'same' | 'id' | 'noted' | 'free';

function strictnessOf(contract: Contract, calls: ValueRules['calls']): Strictness {
  const { same = [], free = [] } = contract.valueSettings ?? {};
  const all = [...drawnValuesOf(contract).calls, ...calls].flatMap(([, call]) => call.arguments);
  const braced = all.flatMap((one) => (one.kind === 'name' && one.isBraced ? one.name : []));
  const strict = new Set([...same, ...braced].map(foldValueName));
  return (name) => {
    if (free.map(foldValueName).includes(foldValueName(name))) return 'free';
    if (strict.has(foldValueName(name))) return 'same';
    return /(?:Id|ID|_id)$/u.test(name) ? 'id' : 'noted';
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
  const [sources, isStrict] = [variables.sourcesOf(name, message), strictness(name) !== 'noted'];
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
