/** Finds the code behind each participant of a diagram: by class, file, module, folder or object name. */
import type { Contract } from '../../../../core/contract/index.ts';
import { clientsOf, storeNamed, storesOf, type RecordedCall } from '../../../spans/conventions/index.ts';
import type { SourceUnit } from '../../../../core/trace/index.ts';
import {
  areOtherStores,
  FIT,
  fitOf,
  isNeighbor,
  objectFit,
  participantOf,
  type Name,
  type Participant,
} from './name-fit.ts';
import { foldIdentifier, isClassName, namesOf, stemOf, wordsOfName } from './names.ts';

/** The code of one participant. */
interface Found {
  /** The worst fit that still counts, and the units that have it. */
  readonly limit: number;
  readonly units: readonly SourceUnit[];
  /** Files that fit by name, but declare only classes without methods. */
  readonly records: readonly string[];
}

/** The participants of one diagram, in the source of one project. */
export class Participants {
  readonly #participants: readonly Participant[];
  readonly #found: readonly Found[];
  /** The participants whose files declare the function of every call that is drawn to them. */
  readonly #declaring: ReadonlySet<number | null>;
  readonly #classes = new Map<number | null, readonly string[]>();
  readonly #owners = new Map<string, readonly number[]>();

  constructor(contract: Contract, units: readonly SourceUnit[]) {
    const labels = contract.lifelines.map(({ label }) => label);
    this.#participants = contract.lifelines.map((one, at) =>
      participantOf(one, boundCodeOf(contract, at, units), units, labels),
    );
    const code = units.filter(({ functions }) => functions.length > 0);
    const isData = code.map(({ functions, owners }) =>
      functions.every((name) => isClassName(name) && owners.includes(name)),
    );
    const fits = this.#participants.map((one) => code.map((unit) => fitOf(one, unit.file, unit.owners)));
    this.#found = fits.map((row, lifeline) => {
      // A loose name never takes the code that another participant has by its exact name.
      const isTaken = (at: number): boolean => fits.some((other) => (other[at] ?? FIT.none) < FIT.secondName);
      const free = row.map((fit, at) => (fit >= FIT.secondName && isTaken(at) ? FIT.none : fit));
      // Nothing calls the record Payment, so the participant is rather PaymentService.
      const isOneWord = this.#participants[lifeline]?.names.every(({ words }) => words.length === 1) === true;
      const hasMethods =
        isOneWord && !this.isMapped(lifeline) && free.some((fit, at) => fit <= FIT.someWords && !isData[at]);
      const own = free.map((fit, at) => (hasMethods && isData[at] === true ? FIT.none : fit));
      const best = own.reduce((least, fit) => Math.min(least, fit), FIT.none);
      const limit = Math.max(FIT.implementation, best === FIT.none ? 0 : best);
      const records = code.filter((_, at) => own[at] !== free[at]).map(({ file }) => file);
      return { limit, records, units: code.filter((_, at) => (own[at] ?? FIT.none) <= limit) };
    });
    this.#declaring = new Set([...this.#found.keys()].filter((at) => declaresAll(contract, at, this.unitsOf(at))));
  }

  /** The source files of a participant. A concept, such as a database, has none. */
  unitsOf(lifeline: number | null): readonly SourceUnit[] {
    return this.#found[lifeline ?? -1]?.units ?? [];
  }

  /** The classes in its files that are the participant. */
  classesOf(lifeline: number | null): readonly string[] {
    return this.#classes.getOrInsertComputed(lifeline, () =>
      this.unitsOf(lifeline).flatMap(({ file, owners }) =>
        owners.filter(
          (one) => isClassName(one) && this.ownerOf({ role: 'function', file, owners: [one] }) === lifeline,
        ),
      ),
    );
  }

  /** Whether the file is a participant's, and declares the function. */
  declares(file: string | undefined, name: string): boolean {
    return this.#found.some(({ units }) => units.some((unit) => unit.file === file && unit.functions.includes(name)));
  }

  isFound(lifeline: number | null): boolean {
    return this.unitsOf(lifeline).length > 0;
  }

  /**
   * Whether the code that was found is certainly the participant. `db.js` may only connect to the drawn Database, but a
   * DiskStorage that declares the drawn functions is the project's own.
   */
  isCertain(lifeline: number | null): boolean {
    if (!this.isFound(lifeline) || (this.#found[lifeline ?? -1]?.limit ?? FIT.none) > FIT.implementation) return false;
    const storeNames = this.#namesOf(lifeline).filter(({ words }) => words.every(isStoreWord));
    const isOwnClass = ({ words }: Name): boolean => words.length > 1 && this.#declaring.has(lifeline);
    return this.isMapped(lifeline) || storeNames.every(isOwnClass);
  }

  /** Whether the participant is probably the code that was found: certainly, or as the only file with a similar name. */
  isLikely(lifeline: number | null): boolean {
    const isOnly = this.unitsOf(lifeline).length === 1 && this.#found[lifeline ?? -1]?.limit !== FIT.folder;
    return this.isCertain(lifeline) || (isOnly && this.mayBeRemote(lifeline));
  }

  /** Whether the name is spelled as code of the project is, or is that of a store or server outside it. */
  isExact(lifeline: number): boolean {
    return this.#participants[lifeline]?.exact?.isKnown === true;
  }

  /** Whether the name is that of a store or server outside the project. */
  isOutside(lifeline: number | null): boolean {
    return this.#participants[lifeline ?? -1]?.exact?.isOutside === true;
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
      .flatMap((word) => [
        word,
        ...clientsOf(storeNamed(word)).filter((client) => client.length > 2),
        storeNamed(word) ?? word,
      ])
      .map((word) => word.replace(/(?<=.{4})y$/u, ''));
  }

  /** Whether a variable's name is one of the participant's. */
  isCalled(lifeline: number | null, variable: string): boolean {
    return this.#namesOf(lifeline).some(({ words }) => objectFit(words, wordsOfName(variable), true) < FIT.none);
  }

  /** Whether the participant and a variable are named as stores of different things. */
  isOtherStore(lifeline: number | null, variable: string): boolean {
    const names = this.#participants[lifeline ?? -1]?.names ?? [];
    return (
      names.some(({ words }) => areOtherStores(words, wordsOfName(variable))) && !this.isCalled(lifeline, variable)
    );
  }

  /** The participants that resemble a call's variable, and declare its function in another file than the caller's. */
  declaringFor({ name, receiver, callerFile }: RecordedCall): number[] {
    const declares = ({ file, functions }: SourceUnit): boolean =>
      file !== callerFile && functions.some((one) => one === name);
    return [...this.#found.keys()].filter(
      (one) => this.unitsOf(one).some(declares) && this.isCalled(one, receiver?.at(-1) ?? ''),
    );
  }

  /** The participant whose own code this is. A method belongs first to the class that defines it. */
  ownerOf({ file, owners = [], name }: RecordedCall): number | undefined {
    if (file === undefined) return undefined;
    const key = `${file} ${owners.length === 0 ? `${name}()` : owners.join()}`;
    return this.#owners.getOrInsertComputed(key, () => this.#ownersOf(file, owners, name))[0];
  }

  #ownersOf(file: string, owners: readonly string[], name: string | undefined): number[] {
    const [defining = name ?? '', ...inherited] = owners;
    const fits = this.#participants.map((one, lifeline) => {
      const { limit = 0, records, units = [] } = this.#found[lifeline] ?? {};
      const isOther =
        owners.length > 0 && isNeighbor(one, defining, units.find((unit) => unit.file === file)?.owners ?? []);
      const fit = Math.min(isOther ? FIT.none : fitOf(one, file, [defining]), fitOf(one, '', inherited) + 0.5);
      return Math.floor(fit) <= limit && records?.includes(file) !== true ? fit : FIT.none;
    });
    return bestOf(fits);
  }

  /**
   * The participants that a mock, a library or undrawn code may stand for: by the class that it imitates, by where it
   * was imported from, by the `peers` of its request or query, or by the variable that holds it.
   */
  standsFor(call: RecordedCall, peers: readonly string[]): number[] {
    const { owners = [], module = '', library, receiver = [], file, isMock = false } = call;
    const isForeign = !isMock && (file !== undefined || library !== undefined || peers.length > 0);
    const objects = [...peers, ...(library?.split(/[/.]/u) ?? []), ...receiver].map(wordsOfName);
    const stores = [...peers, ...storesOf(call)];
    return bestOf(
      this.#participants.map((one, lifeline) => {
        // A library's method on an object of the participant's class is inherited, as `save` is in Spring Data.
        if (isForeign && this.isCertain(lifeline)) return this.#instanceFit(lifeline, owners);
        if (!one.isCode) return FIT.none;
        if (file !== undefined && one.exact?.isOutside === true) return wrapperFit(one, call);
        const fit = fitOf(one, module, owners);
        // `prisma` is the drawn Database, although it is imported from the folder that resembles the drawn Backend.
        if (fit <= (this.#found[lifeline]?.limit ?? 0)) return fit === FIT.folder ? FIT.folder + 2 : fit;
        const names = this.#namesOf(lifeline);
        const isStore = names.some(({ words }) => words.some((word) => stores.includes(storeNamed(word) ?? '')));
        const isConcept = !this.isFound(lifeline);
        const fits = names.flatMap((name) => objects.map((words) => objectFit(name.words, words, isConcept)));
        // A drawn Prisma client comes before the database behind it.
        return Math.min(...fits, isStore && !this.isCertain(lifeline) ? FIT.folder + 1 : FIT.none);
      }),
    );
  }

  #instanceFit(lifeline: number, classes: readonly string[]): number {
    return this.classesOf(lifeline).some((one) => classes.includes(one)) ? FIT.owner : FIT.none;
  }

  #namesOf(lifeline: number | null): readonly Name[] {
    const { names = [], secondNames = [] } = this.#participants[lifeline ?? -1] ?? {};
    return [...names, ...secondNames];
  }
}

/** The project's code stands for a store only under the name of that store or its client, as in `db.query()`. */
function wrapperFit({ names }: Participant, { file = '', receiver = [] }: RecordedCall): number {
  const holders = [stemOf(file), ...receiver];
  const stores = storesOf({ receiver: holders });
  const isWrapper = ({ words, text }: Name): boolean =>
    words.some((word) => stores.some((store) => store === storeNamed(word))) ||
    holders.map(foldIdentifier).includes(foldIdentifier(text));
  return names.some(isWrapper) ? FIT.folder + 1 : FIT.none;
}

/** The classes and files that the binding names in the arrows to a participant, as `OrderRepo.save` does. */
const boundCodeOf = (contract: Contract, lifeline: number, units: readonly SourceUnit[]): string[] =>
  contract.messages.flatMap((message) => {
    if (message.to !== lifeline || message.from === lifeline || message.pattern === undefined) return [];
    const { qualifier = '', certain, strings = [] } = namesOf(contract, message);
    const isHome = ({ file, owners, functions }: SourceUnit): boolean =>
      (isClassName(qualifier) && owners.includes(qualifier)) ||
      (stemOf(file) === qualifier && functions.includes(certain[0] ?? ''));
    return strings.length === 0 && units.some(isHome) ? qualifier : [];
  });

function declaresAll(contract: Contract, lifeline: number, units: readonly SourceUnit[]): boolean {
  const declared = new Set(units.flatMap(({ functions }) => functions));
  return contract.messages
    .filter(({ to, kind }) => to === lifeline && kind !== 'reply')
    .every((message) => namesOf(contract, message).certain.some((name) => declared.has(name)));
}

const isStoreWord = (word: string): boolean =>
  storeNamed(word) !== undefined || /^(?:storage|queue|broker)$/u.test(word);

function bestOf(fits: readonly number[]): number[] {
  const best = Math.min(...fits);
  return best === FIT.none ? [] : fits.flatMap((fit, index) => (fit === best ? [index] : []));
}
