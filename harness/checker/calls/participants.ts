/** Finds the code behind each participant of a diagram: by class, file, module, folder or object name. */
import type { Lifeline } from '../../contract/index.ts';
import type { RecordedCall } from '../../conventions/index.ts';
import type { SourceUnit } from '../../trace/index.ts';
import { foldIdentifier, wordsOfName } from './names.ts';

/** How well a name fits a piece of code. Lower is better. */
const FIT = { owner: 0, file: 1, implementation: 2, secondName: 3, someWords: 6, folder: 7, none: Infinity };

const EXTENSION = /\.(?:[cm]?[jt]sx?|py|java|kt|go|cs|rb|php|rs)$/u;
const LOOKS_LIKE_CODE = /[a-z][A-Z]|\w[._/]\w/u;
const STORE =
  /^(?:db|database|datastore|\w*sql\w*|postgre\w*|mongo\w*|redis|cache|storage|fs|file|filesystem|disk|queue|broker)$/u;
const SQL_STORE = /^(?:db|database|datastore|\w*sql\w*|postgre\w*|oracle|mariadb|h2|rd[bs])$/u;
/** Words that say what kind of thing a participant is, and so do not identify it. */
const KIND = /^(?:api|app|service|server|client|manager|handler|module|system|layer|the|external)$/u;

interface Name {
  readonly words: readonly string[];
  readonly segments: readonly string[];
}

interface Participant {
  readonly names: readonly Name[];
  /** The diagram's short ID, and what the label adds in parentheses. They count only if no code has one of `names`. */
  readonly secondNames: readonly Name[];
  readonly isCode: boolean;
  readonly isMapped: boolean;
}

/** The participants of one diagram, in the source of one project. */
export class Participants {
  readonly #participants: readonly Participant[];
  /** By lifeline: the worst fit that still counts, and the units that have it. */
  readonly #found: readonly { readonly limit: number; readonly units: readonly SourceUnit[] }[];

  constructor(lifelines: readonly Lifeline[], units: readonly SourceUnit[]) {
    this.#participants = lifelines.map(participantOf);
    const code = units.filter(({ functions }) => functions.length > 0);
    const fits = this.#participants.map((one) => code.map((unit) => fitOf(one, unit.file, unit.owners)));
    this.#found = fits.map((row) => {
      // A loose name never takes the code that another participant has by its exact name.
      const isTaken = (at: number): boolean => fits.some((other) => (other[at] ?? FIT.none) < FIT.secondName);
      const own = row.map((fit, at) => (fit >= FIT.secondName && isTaken(at) ? FIT.none : fit));
      const best = own.reduce((least, fit) => Math.min(least, fit), FIT.none);
      const limit = Math.max(FIT.implementation, best === FIT.none ? 0 : best);
      return { limit, units: code.filter((_, at) => (own[at] ?? FIT.none) <= limit) };
    });
  }

  /** The source files of a participant. A concept, such as a database, has none. */
  unitsOf(lifeline: number | null): readonly SourceUnit[] {
    return this.#found[lifeline ?? -1]?.units ?? [];
  }

  isFound(lifeline: number | null): boolean {
    return this.unitsOf(lifeline).length > 0;
  }

  /** Whether the code that was found is certainly the participant. `db.js` may only connect to the drawn Database. */
  isCertain(lifeline: number | null): boolean {
    if (!this.isFound(lifeline) || (this.#found[lifeline ?? -1]?.limit ?? FIT.none) > FIT.implementation) return false;
    return this.isMapped(lifeline) || !this.#namesOf(lifeline).some(({ words }) => words.every(isStoreWord));
  }

  /** Whether the participant is probably the code that was found: certainly, or as the only file with a similar name. */
  isLikely(lifeline: number | null): boolean {
    const isOnly = this.unitsOf(lifeline).length === 1 && this.#found[lifeline ?? -1]?.limit !== FIT.folder;
    return this.isCertain(lifeline) || (isOnly && this.mayBeRemote(lifeline));
  }

  isMapped(lifeline: number | null): boolean {
    return this.#participants[lifeline ?? -1]?.isMapped === true;
  }

  /** Whether the participant may be the server of any HTTP request. */
  mayBeRemote(lifeline: number | null): boolean {
    const isStore = this.#namesOf(lifeline).some(({ words }) => words.some(isStoreWord));
    return this.#participants[lifeline ?? -1]?.isCode === true && !isStore && !this.isCertain(lifeline);
  }

  /** The words that identify the participants, and so may be part of a variable that holds one. */
  objectNames(): string[] {
    const wordsOf = (lifeline: number): string[] =>
      this.#namesOf(lifeline).flatMap(({ words }) => (this.isFound(lifeline) ? words.slice(-1) : words));
    return this.#participants
      .flatMap(({ isCode }, lifeline) => (isCode ? wordsOf(lifeline) : []))
      .map((word) => word.replace(/(?<=.{4})y$/u, ''));
  }

  /** The participant whose own code this is. A method belongs first to the class that defines it. */
  ownerOf({ file, owners = [], name }: RecordedCall): number | undefined {
    if (file === undefined) return undefined;
    const [defining = name ?? '', ...inherited] = owners;
    const fits = this.#participants.map((one, lifeline) => {
      const fit = Math.min(fitOf(one, file, [defining]), fitOf(one, '', inherited) + 0.5);
      return Math.floor(fit) <= (this.#found[lifeline]?.limit ?? 0) ? fit : FIT.none;
    });
    return bestOf(fits)[0];
  }

  /**
   * The participants that a mock, a library or undrawn code may stand for: by the class that it imitates, by where it
   * was imported from, by the `peers` of its request or query, or by the variable that holds it.
   */
  standsFor(call: RecordedCall, peers: readonly string[]): number[] {
    const { owners = [], module = '', library, receiver = [], file, isMock = false } = call;
    const isForeign = !isMock && (file !== undefined || library !== undefined || peers.length > 0);
    const objects = [...peers, ...(library?.split(/[/.]/u) ?? []), ...receiver].map(wordsOfName);
    return bestOf(
      this.#participants.map((one, lifeline) => {
        if (!one.isCode || (isForeign && this.isCertain(lifeline))) return FIT.none;
        const fit = fitOf(one, module, owners);
        if (fit <= (this.#found[lifeline]?.limit ?? 0)) return fit;
        const names = this.#namesOf(lifeline);
        if (peers.includes('database') && names.some(({ words }) => words.some((word) => SQL_STORE.test(word))))
          return FIT.secondName;
        const isConcept = !this.isFound(lifeline);
        return Math.min(...names.flatMap((name) => objects.map((words) => objectFit(name.words, words, isConcept))));
      }),
    );
  }

  #namesOf(lifeline: number | null): readonly Name[] {
    const { names = [], secondNames = [] } = this.#participants[lifeline ?? -1] ?? {};
    return [...names, ...secondNames];
  }
}

const isStoreWord = (word: string): boolean => STORE.test(word);

function bestOf(fits: readonly number[]): number[] {
  const best = Math.min(...fits);
  return best === FIT.none ? [] : fits.flatMap((fit, index) => (fit === best ? [index] : []));
}

function participantOf({ id, label, traced, isActor, isMapped }: Lifeline): Participant {
  const read = (texts: readonly string[]): Name[] => texts.map(nameOf).filter(({ words }) => words.length > 0);
  if (isMapped === true)
    return { names: read(traced.map(({ name }) => name)), secondNames: [], isCode: true, isMapped };
  const main = label.replace(/\(.*?\)|«.*?»|<<.*?>>/gu, ' ');
  const parts = main.split(/:| [/&+] /u);
  const asides = [...label.matchAll(/\((.*?)\)/gu)].flatMap(([, text = '']) => text.split(/,| \/ /u));
  const code = label.split(/[\s(),:]+/u).filter((word) => LOOKS_LIKE_CODE.test(word));
  const names = read([main, ...parts, ...code]);
  return { names, secondNames: read([id, ...asides]), isCode: isActor !== true, isMapped: false };
}

function nameOf(text: string): Name {
  const bare = text.trim().replace(EXTENSION, '');
  const segments = bare.split(/[/.]/u).map(foldIdentifier);
  return { words: wordsOfName(bare), segments: segments.filter((segment) => segment !== '') };
}

function fitOf({ names, secondNames, isCode, isMapped }: Participant, file: string, owners: readonly string[]): number {
  if (!isCode) return FIT.none;
  const place = placeOf(file, owners);
  const first = Math.min(...names.map((name) => nameFit(name, place)));
  if (isMapped) return first === FIT.folder ? FIT.implementation : first < FIT.secondName ? first : FIT.none;
  const second = Math.min(...secondNames.map((name) => nameFit(name, place)));
  const core = (words: readonly string[]): readonly string[] => words.filter((word) => !KIND.test(word));
  // `AI` may be the file aiService.js.
  const isCore = [...names, ...secondNames].some(({ words }) => isSame(core(words), core(place.stem)));
  return Math.min(
    first,
    second < FIT.secondName ? second + FIT.secondName : FIT.none,
    isCore ? FIT.someWords : FIT.none,
  );
}

interface Place {
  readonly owners: readonly (readonly string[])[];
  readonly stem: readonly string[];
  readonly folderWords: readonly string[];
  readonly segments: readonly string[];
}

function placeOf(file: string, owners: readonly string[]): Place {
  const path = file.replace(EXTENSION, '').replace(/\/(?:index|__init__)$/u, '');
  const folders = path.split('/');
  // A function such as `cache()` is too common a word to be a participant.
  const named = owners.filter((owner) => !/^\p{Ll}+$/u.test(owner));
  return {
    owners: named.map(wordsOfName),
    stem: wordsOfName(folders.pop() ?? ''),
    folderWords: folders.slice(-2).flatMap(wordsOfName),
    segments: file.replace(EXTENSION, '').split(/[/.]/u).map(foldIdentifier),
  };
}

function nameFit({ words, segments }: Name, { owners, stem, folderWords, segments: path }: Place): number {
  if (owners.some((owner) => isSame(owner, words))) return FIT.owner;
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
  return at >= 0 && at + segments.length < path.length - Math.max(0, stem.length - 1) ? FIT.folder : FIT.none;
}

/** `repo` and `bookingRepo` may hold a BookingRepository, `mailer` a Mail, and `stripe` the Stripe API. */
function objectFit(name: readonly string[], object: readonly string[], isConcept: boolean): number {
  if (isSame(name, object)) return FIT.secondName;
  const isAlike = (one = '', other = ''): boolean =>
    one === other || (Math.min(one.length, other.length) >= 4 && (one.startsWith(other) || other.startsWith(one)));
  const isPart = object.length > 0 && object.every((word) => name.some((other) => isAlike(word, other)));
  if (isPart && isAlike(object.at(-1), name.at(-1))) return FIT.someWords;
  const sharesWord = name.some((word) => !KIND.test(word) && object.some((other) => isAlike(word, other)));
  return isConcept && sharesWord ? FIT.folder : FIT.none;
}

const hasAll = (words: readonly string[], wanted: readonly string[]): boolean =>
  wanted.every((word) => words.includes(word));

const isSame = (one: readonly string[], other: readonly string[]): boolean =>
  one.length > 0 && (one.join('') === other.join('') || (hasAll(one, other) && hasAll(other, one)));
