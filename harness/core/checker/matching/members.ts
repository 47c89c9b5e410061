/**
 * A lifeline may stand for several nodes, such as `follower-1` and `follower-2`. The trace shows whether it does. Its
 * members then become its traced names, so nothing else in matching knows of them.
 */
import {
  foldName,
  isNamePattern,
  mapChildren,
  memberParameter,
  namePatternTest,
  stemOf,
  stemsOf,
  type Contract,
  type ContractMessage,
  type Lifeline,
  type Node,
  type Role,
  type Roles,
} from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { perContract } from './per-contract.ts';
import { parameterValues } from './selectors.ts';
import { absentAmong, findRoles, NO_ROLES, type KnownNodes } from './roles/index.ts';

/** The variants of one contract that are kept. */
const VARIANTS_MAX = 64;

/** One sender or receiver: its name, and the other names that a span gives it. */
type Names = readonly string[];

/** The contract with the nodes that these events show, in which the fan-outs over members are parallel loops. */
export function withMembers(contract: Contract, events: readonly SourcedEvent[]): Contract {
  if ((contract.hasMembers ?? contract.roles ?? contract.flow) !== undefined) return contract;
  const { members, known } = nodesByName(contract, events);
  // Spans have their own rules for names.
  const roles = events[0]?.event.span === undefined ? findRoles(contract, known, events) : NO_ROLES;
  const assumed = roles.found.filter(({ isProposed }) => !isProposed);
  for (const { lifeline, nodes } of assumed.filter(({ isGroup }) => isGroup))
    members[lifeline] = nodes.toSorted(byNumber);
  const variants = variantsOf(contract);
  if (variants.size >= VARIANTS_MAX) variants.clear();
  if (assumed.length === 0)
    return variants.getOrInsertComputed(JSON.stringify(members), () => variantOf(contract, members));
  return variants.getOrInsertComputed(JSON.stringify([members, roles]), () =>
    variantOf({ ...contract, lifelines: withAssumedNames(contract, assumed), roles }, members),
  );
}

/** Who the participants are that these events lack by name, with the roles that only a binding can give. */
export const rolesIn = (contract: Contract, events: readonly SourcedEvent[]): Roles =>
  findRoles(contract, nodesByName(contract, events).known, events);

/** Whether `withMembers` needs an event of each route, and not only one with each name. */
export const needsRoutes = (contract: Contract, events: readonly SourcedEvent[]): boolean =>
  contract.roles !== undefined || absentAmong(contract, nodesByName(contract, events).known).length > 0;

/** What the names and the binding say: the members of each lifeline, and the lifelines of each node. */
function nodesByName(
  contract: Contract,
  events: readonly SourcedEvent[],
): { members: (string[] | undefined)[]; known: KnownNodes } {
  const nodes = nodesIn(events);
  const members = contract.lifelines.map((lifeline, index) =>
    (lifeline.group?.expression === undefined
      ? namedMembers(contract, index, nodes)
      : valuesIn(contract, lifeline, events)
    )?.sort(byNumber),
  );
  const names = contract.lifelines.map(
    (lifeline, index) => new Set([...literalNames([lifeline]), ...(members[index] ?? []).map(foldName)]),
  );
  const lifelinesOf = (name: string): number[] =>
    [...names.keys()].filter((index) => names[index]?.has(foldName(name)));
  return { members, known: new Map(nodes.flat().map((name) => [name, lifelinesOf(name)])) };
}

const withAssumedNames = ({ lifelines }: Contract, roles: readonly Role[]): Lifeline[] =>
  lifelines.map((lifeline, index) => {
    const own = roles.find((role) => role.lifeline === index && !role.isGroup);
    return own === undefined ? lifeline : { ...lifeline, traced: own.nodes.map((name) => ({ name })) };
  });

const variantsOf = perContract(() => new Map<string, Contract>());

/** Puts `node-9` before `node-10`. */
const byNumber = (one: string, other: string): number => one.length - other.length || (one < other ? -1 : 1);

function nodesIn(events: readonly SourcedEvent[]): Names[] {
  const plain = new Set<string>();
  const aliased = new Map<string, Names>();
  const add = (name: string, aliases: Names | undefined): void => {
    if (aliases === undefined) plain.add(name);
    else aliased.getOrInsertComputed(`${name}\n${aliases.join()}`, () => [name, ...aliases]);
  };
  for (const { event } of events) {
    add(event.from, event.span?.sender.aliases);
    add(event.to, event.span?.receiver.aliases);
  }
  return [...Array.from(plain, (name) => [name]), ...aliased.values()];
}

/** Undefined if the lifeline is one node. */
function namedMembers(contract: Contract, index: number, nodes: readonly Names[]): string[] | undefined {
  const lifeline = contract.lifelines[index];
  if (lifeline === undefined) return undefined;
  const { group, traced } = lifeline;
  if (group?.listed !== undefined) return [...group.listed];
  const isDeclared = group !== undefined || traced.some(({ name }) => isNamePattern(name));
  const { fits, isOwnName } = nameTestsOf(contract)[index] ?? NO_NAMES;
  const found = nodes.flatMap((names) => names.find(fits) ?? []);
  if (!isDeclared && (found.length === 0 || nodes.some((names) => names.some(isOwnName)))) return undefined;
  return [...new Map(found.map((name) => [foldName(name), name])).values()];
}

interface NameTests {
  readonly fits: (name: string) => boolean;
  readonly isOwnName: (name: string) => boolean;
}

const NO_NAMES: NameTests = { fits: () => false, isOwnName: () => false };

const nameTestsOf = perContract((contract) =>
  contract.lifelines.map((lifeline, index): NameTests => {
    // The node that waits for a group may be one of it. Any other participant is not.
    const hubs = fanOutsOver(contract, index).map(({ hub }) => hub);
    const taken = literalNames(contract.lifelines.filter((_, other) => other !== index && !hubs.includes(other)));
    const own = literalNames([lifeline]);
    const fits = memberTestOf(contract, lifeline, index);
    return { fits: (name) => fits(name) && !taken.has(foldName(name)), isOwnName: (name) => own.has(foldName(name)) };
  }),
);

const fanOutsOver = ({ fanOuts = [] }: Contract, index: number) => fanOuts.filter(({ lifeline }) => lifeline === index);

const literalNames = (lifelines: readonly Lifeline[]): ReadonlySet<string> =>
  new Set(lifelines.flatMap(({ traced }) => traced.map(({ name }) => foldName(name))));

function memberTestOf(contract: Contract, lifeline: Lifeline, index: number): NameTests['fits'] {
  const names = lifeline.traced.map(({ name }) => name);
  if (names.some(isNamePattern) || (names.length > 1 && lifeline.isMapped && lifeline.group)) return anyPattern(names);
  if (lifeline.isMapped === true) return anyStem(names.length === 1 ? names.map(foldName) : []);
  const own = stemsOf(lifeline);
  // In `for each peer`, with the lifeline `Peer B`, the members are `peer-1` and so on.
  const nouns = own.length === 0 ? [] : fanOutsOver(contract, index).map(({ noun }) => noun);
  const others = contract.lifelines.filter((other) => other !== lifeline).flatMap(stemsOf);
  const stems = [...own, ...nouns].filter((stem) => !others.includes(stem));
  const isSuffixed = anyPattern(lifeline.isCollection === true ? stems.map((stem) => `${stem}-*`) : []);
  const isNumbered = anyStem(stems);
  return (name) => isNumbered(name) || isSuffixed(name);
}

function anyPattern(patterns: readonly string[]): NameTests['fits'] {
  const tests = patterns.map(namePatternTest);
  return (name) => tests.some((test) => test(name));
}

function anyStem(stems: readonly string[]): NameTests['fits'] {
  const known = new Set<string | undefined>(stems);
  return (name) => known.has(stemOf(name));
}

/** The members that an event names by a group's expression. Events with different ones are not alike. */
export const memberValuesOf = (contract: Contract, event: TraceEvent): string =>
  contract.lifelines.reduce(
    (key, lifeline) =>
      lifeline.group?.expression === undefined ? key : `${key} ${valueIn(contract, lifeline, event) ?? ''}`,
    '',
  );

function valuesIn(contract: Contract, lifeline: Lifeline, events: readonly SourcedEvent[]): string[] {
  const values = lifeline.group?.listed ?? events.flatMap(({ event }) => valueIn(contract, lifeline, event) ?? []);
  return [...new Set(values)];
}

/** An attribute of a span that a member sends describes its peer, so only the receiver counts. */
function valueIn(contract: Contract, lifeline: Lifeline, event: TraceEvent): string | undefined {
  const { from, to, kind, span } = event;
  const names = span === undefined ? [from, to] : kind === 'reply' ? [] : [to, ...(span.receiver.aliases ?? [])];
  if (!lifeline.traced.some(({ name }) => names.some((other) => foldName(name) === foldName(other)))) return undefined;
  return parameterValues(contract, event).find(([name]) => name === memberParameter(lifeline))?.[1];
}

function variantOf(contract: Contract, members: readonly (readonly string[] | undefined)[]): Contract {
  if (members.every((names) => names === undefined)) return contract;
  const literal = literalNames(contract.lifelines.filter((_, index) => members[index] === undefined));
  const lifelines = contract.lifelines.map((lifeline, index): Lifeline => {
    const own = members[index];
    if (own === undefined) return lifeline;
    const names = lifeline.group?.expression === undefined ? own.filter((name) => !literal.has(foldName(name))) : [];
    return { ...lifeline, members: own, traced: [...names.map((name) => ({ name })), ...lifeline.traced] };
  });
  const losable = new Set<number>();
  const term = withFanOuts({ ...contract, lifelines }, contract.term, false, losable);
  const messages = contract.messages.map((message): ContractMessage =>
    message.receipt === undefined && losable.has(message.entry?.of ?? message.index)
      ? { ...message, receipt: 'free', isLossUndrawn: true }
      : message,
  );
  return { ...contract, lifelines, term, messages, hasMembers: true };
}

/** Where answers are counted, any message may be lost. Those messages are added to `losable`. */
function withFanOuts(contract: Contract, node: Node, isCounted: boolean, losable: Set<number>): Node {
  if (node.kind === 'message' && isCounted) losable.add(node.message);
  const { fanOuts = [], lifelines } = contract;
  const indexAt = (at: number): number =>
    fanOuts.findIndex(
      ({ fragment, operand, lifeline }) =>
        'fragment' in node &&
        fragment === node.fragment &&
        operand === at &&
        lifelines[lifeline]?.members !== undefined,
    );
  let operand = 0;
  const copy = mapChildren(node, (child): Node => {
    const fanOut = indexAt(operand++);
    const body = withFanOuts(contract, child, isCounted || isCountedAt(contract, fanOut), losable);
    return fanOut < 0 || node.kind === 'loop' ? body : fanOutLoop({ body, fragment: null, keyed: false }, fanOut);
  });
  return copy.kind === 'loop' && indexAt(0) >= 0 ? fanOutLoop(copy, indexAt(0)) : copy;
}

const isCountedAt = ({ fanOuts = [] }: Contract, index: number): boolean => (fanOuts[index]?.counts.length ?? 0) > 0;

const fanOutLoop = (
  { body, fragment, keyed }: Pick<Extract<Node, { kind: 'loop' }>, 'body' | 'fragment' | 'keyed'>,
  fanOut: number,
): Node => ({ kind: 'loop', body, min: 0, max: null, fragment, keyed, parallel: true, fanOut });
