/** Works out what must be recorded to check some diagrams. */
import { wordsMatcher, type Contract, type ContractMessage } from '../../../../core/contract/index.ts';
import type { SourceUnit } from '../../../../core/trace/index.ts';
import { callsOf, ownCallsOf, type Layer } from '../diagram/layers.ts';
import { contractForCalls } from '../diagram/marks.ts';
import {
  foldIdentifier,
  forbiddenName,
  functionsOf,
  isConstructorName,
  namesOf,
  stemOf,
  textOfMessage,
  wordsOfName,
} from './names.ts';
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
  /** The names of the participants' files and classes, and the variables that the bindings name, also as `variable.function`. */
  readonly holders: readonly string[];
  /** The names that stand before a drawn or bound function. */
  readonly qualifiers: readonly string[];
  /** The participants' files of the diagrams in which some arrow names no function or route. */
  readonly proseFiles: readonly string[];
  /** The functions in or around which runs begin, and `''` for requests. Undefined if an arrow's meaning is left to infer. */
  readonly entries: readonly string[] | undefined;
}

/** One diagram, and the source that it is looked for in. */
interface Search {
  readonly contract: Contract;
  readonly participants: Participants;
  readonly source: readonly SourceUnit[];
  readonly callers: ReadonlyMap<string, readonly SourceUnit[]> | undefined;
}

/** Finds the participants and functions of the diagrams among a project's source files. `callers` has the files that call each name. */
export function wantedCalls(
  compiled: readonly Contract[],
  source: readonly SourceUnit[],
  callers?: ReadonlyMap<string, readonly SourceUnit[]>,
): WantedCalls {
  const searches = compiled
    .map(contractForCalls)
    .map((contract): Search => ({ contract, participants: new Participants(contract, source), source, callers }));
  const all = <Item>(itemsOf: (search: Search) => readonly Item[]): Item[] => [...new Set(searches.flatMap(itemsOf))];
  const ofCalls = <Item>(itemsOf: (search: Search, call: Layer) => readonly Item[]): Item[] =>
    all((search) => callsOf(search.contract).flatMap((call) => itemsOf(search, call)));
  const possible = new Set(
    ofCalls(({ contract }, { message }) => namesOf(contract, message).possible).map(foldIdentifier),
  );
  const drawn = ofCalls(({ contract }, { message }) => namesOf(contract, message).certain);
  const own = all(ownUnits);
  const declared = [
    ...all(({ contract }) => forbiddenFunctions(contract, source)),
    ...ofCalls(selectedFunctions),
    ...ofCalls(similarFunctions),
    ...ofCalls(constructedClasses),
    ...source.flatMap(({ functions }) => functions).filter((name) => possible.has(foldIdentifier(name))),
  ];
  const qualifiers = ofCalls(({ contract }, { message }) => [namesOf(contract, message).qualifier ?? []].flat());
  return {
    units: [...new Set([...own, ...ofCalls(callingUnits)])],
    drawn,
    declared: [...new Set(declared)],
    objects: all(objectsOf).filter((word) => word.length > 1),
    holders: [
      ...new Set([
        ...own.flatMap(({ file, owners }) => [stemOf(file), ...owners]),
        ...qualifiers,
        ...ofCalls(qualifiedNames),
      ]),
    ],
    qualifiers,
    proseFiles: searches
      .filter(hasOpenArrow)
      .flatMap(ownUnits)
      .map(({ file }) => file),
    entries: searches.every(isFullyNamed) ? [...ofCalls(entryNames), ...ofCalls(constructedClasses)] : undefined,
  };
}

const ownUnits = ({ contract, participants }: Search): SourceUnit[] =>
  contract.lifelines.flatMap((_, at) => participants.unitsOf(at));

const hasOpenArrow = (search: Search): boolean =>
  callsOf(search.contract).some((call) => entryNames(search, call).length === 0);

const constructedClasses = ({ contract, participants }: Search, { message }: Layer): readonly string[] =>
  namesOf(contract, message).certain.some(isConstructorName) ? participants.classesOf(message.to) : [];

function qualifiedNames({ contract }: Search, { message }: Layer): string[] {
  const { qualifier, certain } = namesOf(contract, message);
  return qualifier === undefined ? [] : certain.map((name) => `${qualifier}.${name}`);
}

/** The functions that a glob or an expression selects. */
function selectedFunctions({ contract, source, callers }: Search, { message }: Layer): string[] {
  const { selects } = namesOf(contract, message);
  if (selects === undefined) return [];
  const called = [...(callers?.keys() ?? [])].map((name) => ({ role: 'function', name }) as const);
  return [...source.flatMap(functionsOf), ...called].filter(selects).map(({ name }) => name);
}

/** A command line such as `tool import FILE` may begin at `run_import()`, below `main()`. */
function similarFunctions({ contract, participants }: Search, { message, parent }: Layer): string[] {
  if (parent !== undefined || namesOf(contract, message).certain.length > 0) return [];
  const words = wordsOfName(textOfMessage(contract, message));
  const declared = participants.unitsOf(message.to).flatMap(({ functions }) => functions);
  return declared.filter((name) => wordsOfName(name).some((word) => words.includes(word)));
}

/** A first participant that acts on its own may be any file that makes its calls. */
function callingUnits(search: Search, call: Layer): readonly SourceUnit[] {
  const { contract, source, callers } = search;
  if (!ownCallsOf(contract).includes(call.message.index)) return [];
  const names = [...namesOf(contract, call.message).certain, ...selectedFunctions(search, call)];
  return names.flatMap((name) => (callers === undefined ? source : (callers.get(name) ?? [])));
}

/** Only `closed`, an arrow that names no function, and a glob such as `stripe.*` need the other calls on an object. */
function objectsOf({ contract, participants }: Search): string[] {
  const messages = callsOf(contract).map(({ message }) => message);
  const hasProse = messages.some((message) => namesOf(contract, message).certain.length === 0);
  const globs = messages.filter((message) => namesOf(contract, message).selects !== undefined);
  return [
    ...(contract.closed || contract.closedToWrites === true || hasProse ? participants.objectNames() : []),
    ...globs.flatMap(({ pattern = '' }) => /([\w$]+)\.[^.]*\*[^.]*$/u.exec(pattern)?.[1] ?? []).map(foldIdentifier),
  ];
}

/** Any drawn call may be in a run, since a helper or a job begins one in a function that no arrow names. */
const entryNames = ({ contract }: Search, { message }: Layer): readonly string[] =>
  message.match.template === undefined ? namesOf(contract, message).certain : [''];

function isFullyNamed({ contract, participants }: Search): boolean {
  const calls = callsOf(contract);
  const outermost = calls.filter(({ parent }) => parent === undefined);
  const isActor = (lifeline: number | null): boolean =>
    lifeline !== null && contract.lifelines[lifeline]?.isActor === true;
  // A sender that is code, or may turn out to be, begins its runs in a function that no arrow names.
  const isFromOutside = ({ message: { from } }: Layer): boolean =>
    !participants.isFound(from) && (outermost.length === 1 || isActor(from));
  const isNamed = ({ message }: Layer): boolean =>
    participants.isCertain(message.to) &&
    (message.match.template !== undefined || isDeclared(contract, participants, message));
  return outermost.every(isFromOutside) && calls.every(isNamed);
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
