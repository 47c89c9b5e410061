/** Works out what must be recorded to check some diagrams. */
import { wordsMatcher, type Contract, type ContractMessage } from '../../../diagrams/contract/index.ts';
import type { SourceUnit } from '../../../traces/trace/index.ts';
import { ancestorsOf, layersOf, ownCallsOf } from './layers.ts';
import { contractForCalls } from './marks.ts';
import { foldIdentifier, forbiddenName, functionsOf, namesOf, textOfMessage, wordsOfName } from './names.ts';
import { Participants } from './participants.ts';

/** The code that the diagrams name. */
export interface WantedCalls {
  /** The source files of the participants. */
  readonly units: readonly SourceUnit[];
  /** The names that are drawn as calls, whether or not the source has them. */
  readonly drawn: readonly string[];
  /** The declared functions that other labels may mean. */
  readonly declared: readonly string[];
  /** Words of the participants' names, in lower case. */
  readonly objects: readonly string[];
  /** The functions at which runs begin, and `''` for requests. Undefined if an arrow's meaning is left to infer. */
  readonly entries: readonly string[] | undefined;
}

/** Finds the participants and functions of the diagrams among a project's source files. `callers` has the files that call each name. */
export function wantedCalls(
  compiled: readonly Contract[],
  source: readonly SourceUnit[],
  callers?: ReadonlyMap<string, readonly SourceUnit[]>,
): WantedCalls {
  const contracts = compiled.map(contractForCalls);
  const [units, drawn, declared, objects] = [
    new Set<SourceUnit>(),
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
  ];
  const possible = new Set<string>();
  let isNamed = true;
  for (const contract of contracts) {
    const participants = new Participants(contract, source);
    for (const lifeline of contract.lifelines.keys())
      for (const unit of participants.unitsOf(lifeline)) units.add(unit);
    // Only `closed`, and an arrow that names no function, need the other calls on a participant's object.
    const isClosed = contract.closed || contract.closedToWrites === true;
    if (isClosed || callsOf(contract).some((message) => namesOf(contract, message).certain.length === 0))
      for (const name of participants.objectNames()) objects.add(name);
    isNamed &&= isFullyNamed(contract, participants);
    for (const name of forbiddenFunctions(contract, source)) declared.add(name);
    for (const message of contract.messages) {
      const layer = layersOf(contract).get(message.index);
      if (layer?.kind !== 'call') continue;
      const names = namesOf(contract, message);
      for (const name of names.certain) drawn.add(name);
      for (const name of names.possible) possible.add(foldIdentifier(name));
      const { selects } = names;
      const called =
        selects === undefined ? [] : [...(callers?.keys() ?? [])].map((name) => ({ role: 'function', name }) as const);
      const selected =
        selects === undefined
          ? []
          : [...source.flatMap(functionsOf), ...called].filter(selects).map(({ name }) => name);
      for (const name of selected) declared.add(name);
      // `stripe.*` names the calls on an object.
      const holder = selects && /([\w$]+)\.[^.]*\*[^.]*$/u.exec(message.pattern ?? '')?.[1];
      if (holder !== undefined) objects.add(foldIdentifier(holder));
      for (const name of ownCallsOf(contract).includes(message.index) ? [...names.certain, ...selected] : [])
        for (const unit of callers === undefined ? source : (callers.get(name) ?? [])) units.add(unit);
      if (names.certain.length > 0 || layer.parent !== undefined) continue;
      // A command line such as `tool import FILE` may begin at `run_import()`, below `main()`.
      const words = wordsOfName(textOfMessage(contract, message));
      for (const name of participants.unitsOf(message.to).flatMap(({ functions }) => functions))
        if (wordsOfName(name).some((word) => words.includes(word))) declared.add(name);
    }
  }
  for (const { functions } of source)
    for (const name of functions) if (possible.has(foldIdentifier(name))) declared.add(name);
  return {
    units: [...units],
    drawn: [...drawn],
    declared: [...declared],
    objects: [...objects].filter((word) => word.length > 1),
    entries: isNamed ? contracts.flatMap(entriesOf) : undefined,
  };
}

const callsOf = (contract: Contract): ContractMessage[] =>
  contract.messages.filter(({ index }) => layersOf(contract).get(index)?.kind === 'call');

/** The names of the outermost arrows, and of those that have arrows inside. */
function entriesOf(contract: Contract): string[] {
  const [calls, layers] = [callsOf(contract), layersOf(contract)];
  const parents = new Set(calls.flatMap(({ index }) => ancestorsOf(layers, index)));
  return calls
    .filter(({ index }) => parents.has(index) || ancestorsOf(layers, index).length === 0)
    .flatMap((message) => (message.match.template === undefined ? namesOf(contract, message).certain : ''));
}

function isFullyNamed(contract: Contract, participants: Participants): boolean {
  const calls = callsOf(contract);
  const outermost = calls.filter(({ index }) => ancestorsOf(layersOf(contract), index).length === 0);
  // A sender that is code, or may turn out to be, begins its runs in a function that no arrow names.
  const isFromOutside = ({ from }: ContractMessage): boolean =>
    !participants.isFound(from) && (outermost.length === 1 || contract.lifelines[from ?? -1]?.isActor === true);
  return (
    outermost.every(isFromOutside) &&
    calls.every(
      (one) =>
        participants.isCertain(one.to) && (one.match.template !== undefined || isDeclared(contract, participants, one)),
    )
  );
}

/** The functions that `forbid` may mean, whether or not they belong to a participant. */
function forbiddenFunctions({ forbidden = [] }: Contract, source: readonly SourceUnit[]): string[] {
  return forbidden.flatMap((rule) => {
    const matches = rule.match.words && wordsMatcher(rule.match.words);
    if (matches === undefined) return forbiddenName(rule) ?? [];
    return source.flatMap(({ owners, functions }) =>
      functions.filter((name) =>
        [name, ...owners.map((owner) => `${owner}.${name}`)].some((one) => matches(one) !== null),
      ),
    );
  });
}

/** Whether some arrow names a function of its receiver. */
export function namesFunction(contract: Contract, source: readonly SourceUnit[]): boolean {
  const participants = new Participants(contract, source);
  return contract.messages.some((message) => isDeclared(contract, participants, message));
}

const isDeclared = (contract: Contract, participants: Participants, message: ContractMessage): boolean =>
  participants
    .unitsOf(message.to)
    .some(({ functions }) => namesOf(contract, message).certain.some((name) => functions.includes(name)));
