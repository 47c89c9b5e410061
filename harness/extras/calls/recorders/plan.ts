/** Decides what to record, from the diagrams and the project's source. */
import { foldIdentifier, wantedCalls } from '../checker/index.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { CallDelay } from '../../spans/conventions/index.ts';
import type { CallsFacts, SourceUnit } from '../../../core/trace/index.ts';
import { aliasesIn } from './aliases.ts';
import { collectionCallsIn } from './collection-calls.ts';
import { historyOf } from './history.ts';
import type { RecordingPlan } from './protocol.ts';
import { FILES_MAX, languageOf, textOfFile, wordsOfFile, type ProjectSource } from './source.ts';

/** The diagrams, or else the functions, whose calls are recorded however often they repeat. */
export type CallsRequest =
  | { readonly contracts: readonly Contract[]; readonly delay?: CallDelay }
  | { readonly functions: readonly string[] };

/** Enough to show that a call repeats, and few enough that a computation keeps its speed. */
const REPEATS_MAX = 20;

interface Planned {
  readonly facts: CallsFacts;
  /** The files that the diagrams name. */
  readonly participants: readonly string[];
}

/** The parts of the plan that depend on the request, and what the checker must know about them. */
export function planCalls(
  request: CallsRequest,
  root: string,
  { units: source, functions: identifiers, mentioned, callers, classes = [], isCut }: ProjectSource,
): Omit<RecordingPlan, 'root' | 'folder' | 'testPattern' | 'callsMax'> & Planned {
  const { units, drawn, declared, objects, holders, qualifiers, entries, proseFiles } =
    'contracts' in request
      ? wantedCalls(request.contracts, source, callers)
      : { ...wantedCalls([], source), units: source, declared: request.functions, entries: undefined };
  const folded = new Set(drawn.map(foldIdentifier));
  const present = [...identifiers].filter((name) => folded.has(foldIdentifier(name)));
  const found = new Set(present.map(foldIdentifier));
  const missing = isCut ? [] : drawn.filter((name) => !found.has(foldIdentifier(name)));
  const twins = drawn.filter((name) => !identifiers.has(name) && present.some((one) => isTwin(one, name)));
  const suspects = [...missing, ...twins].filter((name) => !mentioned.has(name));
  // Another spelling counts as the drawn name. But `_save` does not stand in for a `save` that was renamed.
  const absent = historyOf(root, suspects, identifiers).filter(
    ({ name, renamedTo = name }) => missing.includes(name) || foldIdentifier(renamedTo) !== foldIdentifier(name),
  );
  const functions = [
    ...new Set([...present, ...missing, ...declared, ...absent.flatMap(({ renamedTo }) => renamedTo ?? [])]),
  ];
  const gaps = isCut
    ? [{ reason: `only the first ${FILES_MAX} source files were read; run asdrawn in a subfolder` }]
    : [];
  const recorded = recordedUnits(source, units);
  const mentions = mentionsIn(root, drawn, holders, callers);
  const aliases = aliasesOf(
    root,
    mentions.filter(({ name }) => qualifiers.some((one) => one === name)),
  );
  const collectionCalls = units
    .filter((unit) => drawn.some((name) => callers?.get(name)?.includes(unit)))
    .flatMap(({ file }) => collectionCallsIn(file, textOfFile(root, file), drawn));
  const facts = {
    units: recorded,
    functions,
    absent,
    gaps,
    classes,
    mentions,
    aliases,
    collectionCalls,
    isBroad: true,
  };
  return {
    files: recorded.map(({ file }) => file),
    functions,
    objects,
    facts,
    delay: 'contracts' in request ? request.delay : undefined,
    entries:
      entries &&
      [...functions, ''].filter((name) => entries.some((one) => foldIdentifier(one) === foldIdentifier(name))),
    repeatsMax: REPEATS_MAX,
    proseFiles,
    participants: units.map(({ file }) => file),
  };
}

/** Whether two names differ only in their leading or trailing underscores. */
const isTwin = (one: string, other: string): boolean => one.replace(/^_+|_+$/gu, '') === other.replace(/^_+|_+$/gu, '');

/** Which files call each drawn function, and which of those files have the name of each class, file or variable. */
function mentionsIn(
  root: string,
  drawn: readonly string[],
  holders: readonly string[],
  callers: ProjectSource['callers'],
): NonNullable<CallsFacts['mentions']> {
  const callersOf = (name: string): readonly SourceUnit[] => callers?.get(name) ?? [];
  const texts = [...new Set(drawn.flatMap(callersOf))].map(({ file }) => ({ file, words: wordsOfFile(root, file) }));
  const filesOf = (some: readonly { readonly file: string }[]): string[] => some.map(({ file }) => file);
  return [
    ...drawn.map((name) => ({
      name,
      files: filesOf(callersOf(name).filter(({ functions }) => !functions.includes(name))),
    })),
    ...holders.map((name) => ({ name, files: filesOf(texts.filter(({ words }) => words.has(name))) })),
  ];
}

function aliasesOf(root: string, variables: NonNullable<CallsFacts['mentions']>): NonNullable<CallsFacts['aliases']> {
  return variables.flatMap(({ name, files }) =>
    files.flatMap((file) => aliasesIn(textOfFile(root, file), name).map((alias) => ({ name, file, alias }))),
  );
}

/** Recording Java needs a download and a compiler, which is too much for the Android folder of a web project. */
function recordedUnits(source: readonly SourceUnit[], wanted: readonly SourceUnit[]): readonly SourceUnit[] {
  const isJava = ({ file }: SourceUnit): boolean => languageOf(file) === 'java';
  const others = source.filter((unit) => !isJava(unit));
  return wanted.some(isJava) || others.length < source.length / 2 ? source : others;
}
