/** Measures how well a participant's name fits a class, file, folder or variable. */
import type { Lifeline } from '../../../../core/contract/index.ts';
import type { SourceUnit } from '../../../../core/trace/index.ts';
import { storeNamed, storesOf } from '../../../spans/conventions/index.ts';
import { ExactName } from './exact-names.ts';
import { foldIdentifier, wordsOfName } from './names.ts';

/** How well a name fits a piece of code. Lower is better. */
export const FIT = { owner: 0, file: 1, implementation: 2, secondName: 3, someWords: 6, folder: 7, none: Infinity };

const EXTENSION = /\.(?:[cm]?[jt]sx?|py|java|kt|go|cs|rb|php|rs)$/u;
const LOOKS_LIKE_CODE = /[a-z][A-Z]|\w[._/]\w/u;
/** Words that say what kind of thing a participant is, and so do not identify it. */
const KIND = /^(?:api|app|service|server|client|manager|handler|module|system|layer|the|external)$/u;

/** The words for a store of any kind of thing. */
const STORE = /^(?:repository|repo|store|dao)$/u;
/** Words that say how a store is built or used, and not what it holds. */
const STORE_TRAIT = /^(?:i|impl|in|memory|mock|fake|stub|base|default|data|main|primary|read|write)$/u;

/** A name as words, and as the parts of a path. */
export interface Name {
  readonly words: readonly string[];
  readonly segments: readonly string[];
  readonly text: string;
}

/** The names by which a lifeline may be found. */
export interface Participant {
  readonly names: readonly Name[];
  /** The diagram's short ID, and what the label adds in parentheses. They count only if no code has one of `names`. */
  readonly secondNames: readonly Name[];
  /** Undefined if the binding says what the participant is. */
  readonly exact: ExactName | undefined;
  readonly isCode: boolean;
  readonly isMapped: boolean;
}

/** Reads the names of a lifeline. Those under `participants` replace the drawn ones, and `bound` classes come before a guess. */
export function participantOf(
  { id, label, traced, isActor, isMapped }: Lifeline,
  bound: readonly string[],
  units: readonly SourceUnit[],
  labels: readonly string[],
): Participant {
  const read = (texts: readonly string[]): Name[] => texts.map(nameOf).filter(({ words }) => words.length > 0);
  if (isMapped === true)
    return {
      names: read(traced.map(({ name }) => movedFile(name, units) ?? name)),
      secondNames: [],
      exact: undefined,
      isCode: true,
      isMapped,
    };
  const main = label.replace(/\(.*?\)|«.*?»|<<.*?>>/gu, ' ');
  const parts = main.split(/:| [/&+] /u);
  const asides = [...label.matchAll(/\((.*?)\)/gu)].flatMap(([, text = '']) => text.split(/,| \/ /u));
  const code = label.split(/[\s(),:]+/u).filter((word) => LOOKS_LIKE_CODE.test(word));
  const names = read([main, ...parts, ...code]);
  const exact = new ExactName(label, labels, units);
  return { names, secondNames: read([id, ...asides, ...bound]), exact, isCode: isActor !== true, isMapped: false };
}

function nameOf(text: string): Name {
  const bare = text.trim().replace(EXTENSION, '');
  const segments = bare.split(/[/.]/u).map(foldIdentifier);
  return { words: wordsOfName(bare), segments: segments.filter((segment) => segment !== ''), text: text.trim() };
}

/** The only file with this name, wherever it is now. */
function movedFile(path: string, units: readonly SourceUnit[]): string | undefined {
  if (!EXTENSION.test(path) || units.some(({ file }) => `/${file}`.endsWith(`/${path}`))) return undefined;
  const name = `/${path.split('/').at(-1)}`;
  const [only, another] = units.filter(({ file }) => `/${file}`.endsWith(name));
  return another === undefined && !/^\/(?:index|__init__)\./u.test(name) ? only?.file : undefined;
}

/** Whether a class only shares its file with the participant's own class. `PaymentService` may be part of `Payment`. */
export function isNeighbor({ names }: Participant, owner: string, classes: readonly string[]): boolean {
  const isClass = ({ text }: Name): boolean =>
    !EXTENSION.test(text) &&
    classes.some((one) => /^\p{Lu}/u.test(one) && foldIdentifier(one) === foldIdentifier(text.split('.').at(-1) ?? ''));
  const isOwn = (name: Name): boolean =>
    EXTENSION.test(name.text) ||
    name.text.includes('/') ||
    hasAll(wordsOfName(owner), wordsOfName(name.text.split('.').at(-1) ?? ''));
  return classes.includes(owner) && names.some(isClass) && !names.some(isOwn);
}

/** How well the participant fits a file that has these classes. */
export function fitOf(participant: Participant, file: string, owners: readonly string[]): number {
  const fit = participant.isCode ? similarityOf(participant, file, owners) : FIT.none;
  return fit < FIT.none && participant.exact?.excludes(file, owners) === true ? FIT.none : fit;
}

function similarityOf({ names, secondNames, isMapped }: Participant, file: string, owners: readonly string[]): number {
  const place = places.getOrInsertComputed(`${file} ${owners.join()}`, () => placeOf(file, owners));
  if (places.size > PLACES_MAX) places.clear();
  const first = Math.min(...names.map((name) => nameFit(name, place)));
  if (isMapped) return first === FIT.folder ? FIT.implementation : first < FIT.secondName ? first : FIT.none;
  // An ID such as `API` or `App` says too little to be a file's name.
  const specific = secondNames.filter(({ words }) => !words.every((word) => KIND.test(word)));
  const second = Math.min(...specific.map((name) => nameFit(name, place)));
  const core = (words: readonly string[]): readonly string[] => words.filter((word) => !KIND.test(word));
  // `AI` may be the file aiService.js, and `Payment` the class PaymentService.
  const isCore =
    [...names, ...secondNames].some(({ words }) => isSame(core(words), core(place.stem))) ||
    names.some(({ words }) => place.owners.some((owner) => isSame(words, core(owner))));
  // "Shop backend API" may be the folder backend/.
  const isFolder = names.some(({ words }) => place.folders.slice(0, 2).some((folder) => core(words).at(-1) === folder));
  return Math.min(
    first,
    second < FIT.secondName ? second + FIT.secondName : FIT.none,
    isCore ? FIT.someWords : FIT.none,
    isFolder ? FIT.folder : FIT.none,
  );
}

interface Place {
  readonly owners: readonly (readonly string[])[];
  readonly stem: readonly string[];
  readonly folderWords: readonly string[];
  readonly folders: readonly string[];
  readonly segments: readonly string[];
}

const PLACES_MAX = 100_000;
const places = new Map<string, Place>();

function placeOf(file: string, owners: readonly string[]): Place {
  const path = file.replace(EXTENSION, '').replace(/\/(?:index|__init__)$/u, '');
  const folders = path.split('/');
  // A function such as `cache()` is too common a word to be a participant.
  const named = owners.filter((owner) => !/^\p{Ll}+$/u.test(owner));
  return {
    owners: named.map(wordsOfName),
    stem: wordsOfName(folders.pop() ?? ''),
    folderWords: folders.slice(-2).flatMap(wordsOfName),
    folders: file.split('/').slice(0, -1).join('.').split('.').map(foldIdentifier),
    segments: file.replace(EXTENSION, '').split(/[/.]/u).map(foldIdentifier),
  };
}

function nameFit(
  { words, segments, text }: Name,
  { owners, stem, folderWords, folders, segments: path }: Place,
): number {
  if (owners.some((owner) => isSame(owner, words))) return FIT.owner;
  // Java's `Outer.Inner` is a class in the file of its outer class.
  if (
    segments.length > 1 &&
    segments.at(-2) === path.at(-1) &&
    owners.some((one) => isSame(one, wordsOfName(text.split('.').at(-1) ?? '')))
  )
    return FIT.owner;
  const around = [...stem, ...folderWords];
  const at = path.findLastIndex((_, start) => segments.every((segment, offset) => path[start + offset] === segment));
  const isFileName = segments.length > 1 && at >= 0 && at + segments.length === path.length;
  if (isFileName || isSame(stem, words) || (stem.length > 0 && hasAll(words, stem) && hasAll(around, words)))
    return FIT.file;
  const isAffix = (word: string): boolean => /^(?:impl|i|default|abstract|create)$/u.test(word);
  const core = (name: readonly string[]): readonly string[] => name.filter((word) => !isAffix(word));
  if (owners.some((owner) => isSame(core(owner), core(words)))) return FIT.implementation;
  const near = [...stem, ...folderWords.slice(-1)];
  if (words.length > 1 && [near, ...owners].some((name) => hasAll(name, words))) return FIT.someWords;
  if ([stem, ...owners].some((name) => name.length > 1 && hasAll(words, name))) return FIT.someWords;
  const isFolder = folders.some((_, start) => segments.every((segment, offset) => folders[start + offset] === segment));
  return isFolder ? FIT.folder : FIT.none;
}

/** `repo` and `bookingRepo` may hold a BookingRepository, `mailer` a Mail, and `stripe` the Stripe API. */
export function objectFit(name: readonly string[], object: readonly string[], isConcept: boolean): number {
  if (isSame(name, object)) return FIT.secondName;
  if (areOtherStores(name, object)) return FIT.none;
  const isPart = object.length > 0 && object.every((word) => name.some((other) => isAlike(word, other)));
  if (isPart && isAlike(object.at(-1), name.at(-1))) return FIT.someWords;
  const sharesWord = name.some((word) => !KIND.test(word) && object.some((other) => isAlike(word, other)));
  // Among three or more words, one says little: `employeeModel` is not CreateEmployeePort.
  const isSpecific =
    name.length < 3 || object.every((word) => KIND.test(word) || name.some((other) => isAlike(word, other)));
  return isConcept && sharesWord && isSpecific ? FIT.folder : FIT.none;
}

/** Whether both names say what their store holds, and disagree: `memberRepo` is no PacketRepository. */
export function areOtherStores(one: readonly string[], other: readonly string[]): boolean {
  const [own = [], others = []] = [one, other].map(contentsOf);
  return own.length > 0 && others.length > 0 && !own.some((word) => others.some((each) => isAlike(word, each)));
}

const contentsOf = (words: readonly string[]): string[] =>
  words
    .slice(
      0,
      Math.max(
        0,
        words.findLastIndex((word) => STORE.test(word)),
      ),
    )
    .filter(
      (word) => !STORE_TRAIT.test(word) && storeNamed(word) === undefined && storesOf({ library: word }).length === 0,
    );

const isAlike = (one = '', other = ''): boolean =>
  one === other || (Math.min(one.length, other.length) >= 4 && (one.startsWith(other) || other.startsWith(one)));

const hasAll = (words: readonly string[], wanted: readonly string[]): boolean =>
  wanted.every((word) => words.includes(word));

const isSame = (one: readonly string[], other: readonly string[]): boolean =>
  one.length > 0 && (isSameText(one, other) || (hasAll(one, other) && hasAll(other, one)));

/** Most names differ in their first letter, which is quicker to compare. */
const isSameText = (one: readonly string[], other: readonly string[]): boolean =>
  one[0]?.[0] === other[0]?.[0] && one.join('') === other.join('');
