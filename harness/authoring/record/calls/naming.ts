/** Names the participant and the arrow of a recorded call, as the team would and as `check` finds them again. */
import { MASK } from '../../../core/base/secrets/index.ts';
import { withoutNamesakes, wordsOfName, type CallNode } from '../../../extras/calls/checker/index.ts';
import { isQuerySet, storesOf, type RecordedCall, type Store } from '../../../extras/spans/conventions/index.ts';
import type { CallsFacts, SourceUnit, TraceEvent } from '../../../core/trace/index.ts';

/** What a call goes to. */
export interface Callee {
  /**
   * - `code`: a function of the project, or a mock of one.
   * - `outside`: a database, a cache, the file system or a server.
   * - `library`: another package, or a mock of one.
   * - `object`: a mock or an injected client of unknown origin, which is named after its variable.
   * - `none`: anything else, such as a callback or a built-in function.
   */
  readonly kind: 'code' | 'outside' | 'library' | 'object' | 'none';
  readonly participant: string | undefined;
  /** The arrow's label without its arguments. Undefined if no label could name the call. */
  readonly name: string | undefined;
  /** Equal for all calls of one function or operation. `check` may not tell their arguments apart. */
  readonly key: string;
}

type Receiver = Pick<Callee, 'kind' | 'participant'>;

/** The participants for stores. */
const STORE_NAMES: Readonly<Record<Store, string>> = {
  database: 'Database',
  cache: 'Cache',
  filesystem: 'File system',
};
/** The files that use a project, and are no part of it: its examples, and the set-up of its tests. */
export const EXAMPLE =
  /^(?:docs?\/)?(?:examples?|demos?|samples?|benchmarks?)\/|(?:^|\/)(?:__fixtures__\/|(?:jest|vitest)\.[\w.-]+$|test[-_]?(?:utils?|helpers?|setup)[./])/iu;
const SOURCE_FOLDER = /^(?:src|source|lib|dist|build|out|app|\.)?$/u;
/** The client that an ORM passes to the callback of a transaction, as in `tx.user.create()`. */
const TRANSACTION_MODEL = /^tr?x\.\w+$/u;
const ARGUMENTS_MAX = 28;

/** Names the calls of one recording. */
export class Namer {
  readonly #facts: CallsFacts;
  readonly #units: readonly SourceUnit[];
  readonly #bases: ReadonlyMap<string, readonly string[]>;
  readonly #classes: ReadonlySet<string>;
  /** By call site: a call that reached the project's code or a library there. Another test may have a mock in its place. */
  readonly #real: ReadonlyMap<string, RecordedCall>;
  readonly #requests: ReadonlyMap<CallNode, string>;
  /** The names that each file calls. */
  readonly #called: ReadonlySet<string>;
  /** The methods that are called on several objects outside the project. */
  readonly #shared: ReadonlySet<string | undefined>;
  readonly #storeLibraries: ReadonlySet<string | undefined>;
  readonly #callees = new Map<string, Callee>();
  readonly #byStem: ReadonlyMap<string, readonly SourceUnit[]>;

  /** `requests` has the label of each request that the tests' process sent. */
  constructor(nodes: readonly CallNode[], facts: CallsFacts, requests: ReadonlyMap<CallNode, string>) {
    const real = nodes.filter(({ call }) => call.file !== undefined && call.isMock !== true && !callsExample(call));
    this.#facts = facts;
    this.#units = facts.units;
    this.#bases = new Map(facts.classes?.map(({ name, bases }) => [name, bases]));
    this.#classes = new Set([...facts.units.flatMap(({ owners }) => owners.filter(isClass)), ...this.#bases.keys()]);
    const foreign = nodes.filter(({ call }) => call.library !== undefined && call.isMock !== true);
    this.#real = new Map([...foreign, ...real].map(({ call }) => [siteOf(call), call]));
    this.#storeLibraries = new Set(
      [...this.#real.values()].filter((call) => storesOf(call).length > 0).map(({ library }) => library),
    );
    this.#requests = requests;
    this.#called = new Set(nodes.map(({ call }) => `${call.callerFile} ${call.name}`));
    const methods = Map.groupBy(
      nodes.filter(({ call }) => call.file === undefined),
      ({ call }) => call.name,
    );
    const objectsOf = (same: readonly CallNode[]): number => new Set(same.map(({ call }) => call.receiver?.[0])).size;
    this.#shared = new Set([...methods].filter(([, same]) => objectsOf(same) > 1).map(([name]) => name));
    const files = new Set(real.map(({ call }) => call.file));
    const used = facts.units.filter(({ file }) => files.has(file));
    this.#byStem = Map.groupBy(used, ({ file }) => wordsOfName(moduleOf(file)).join());
  }

  calleeOf(node: CallNode): Callee {
    const { call, start } = node;
    const label = this.#requests.get(node) ?? start.event.label;
    const { file, line, owners, module, library, isMock, written } = call;
    const key = [label, start.event.to, file, line, owners, module, library, isMock, written, siteOf(call)].join('\n');
    return this.#callees.getOrInsertComputed(key, () => {
      const receiver = this.#receiverOf(node);
      const name =
        start.event.span?.protocol === 'other'
          ? functionName(call, this.#pathOf(this.#realOf(call) ?? call, receiver), receiver)
          : label;
      const compared = name?.replace(/\([^(]*\)$/u, '') ?? `${file}:${line} ${label}`;
      return { ...receiver, name, key: `${receiver.participant} ${compared}` };
    });
  }

  /** In `knex('users').where().first()`, the names before `first` are calls. The label shows the last of them. */
  #pathOf({ name, receiver = [], callerFile }: RecordedCall, { kind, participant }: Receiver): string[] {
    const names = receiver.map((one, at) => (at > 0 && this.#called.has(`${callerFile} ${one}`) ? `${one}()` : one));
    // A library has several objects, as in `session.clear()`, and several objects may have one method.
    const isShared = kind === 'library' ? receiver[0] !== participant : kind === 'object' && this.#shared.has(name);
    if (isShared && names.length === 1) return names;
    const model = receiver.findIndex(isClass);
    return model >= 0 && receiver[model] !== participant ? names.slice(model).slice(-3) : names.slice(1).slice(-2);
  }

  #receiverOf({ call, start: { event } }: CallNode): Receiver {
    if (call.role === 'request' || callsExample(call) || isUpkeep(event))
      return { kind: 'none', participant: undefined };
    if (call.role === 'outgoing') return { kind: 'outside', participant: serverName(event.to) };
    if (event.span?.protocol === 'database') return { kind: 'outside', participant: STORE_NAMES.database };
    if (call.file === undefined && TRANSACTION_MODEL.test(call.receiver?.join('.') ?? ''))
      return { kind: 'outside', participant: STORE_NAMES.database };
    const real = this.#realOf(call) ?? call;
    if (real.file === undefined && isQuerySet(real)) return { kind: 'library', participant: STORE_NAMES.database };
    const participant = this.#codeOf(withoutNamesakes(call, this.#facts));
    return participant === undefined ? this.#foreign(real) : { kind: 'code', participant };
  }

  /** A mock is what it replaces: the code that its site reaches in another test, its class, its module or its variable. */
  #codeOf(call: RecordedCall): string | undefined {
    const { file, isMock, owners = [] } = call;
    if (isMock !== true && file !== undefined)
      return this.#withOuterClass(this.#classOf(owners), file) ?? this.#moduleName(file);
    const real = this.#realOf(call);
    if (real !== undefined) return this.#codeOf(real);
    return this.#imitated(call) ?? (isMock === true ? this.#declaring(call) : undefined);
  }

  #realOf(call: RecordedCall): RecordedCall | undefined {
    return call.isMock === true && call.callerLine !== undefined ? this.#real.get(siteOf(call)) : undefined;
  }

  /** A fake may implement several interfaces with one method. It then stands for the one that is most like its caller. */
  #imitated({ owners = [], name = '', callerFile = '' }: RecordedCall): string | undefined {
    const known = owners.filter((one) => this.#classes.has(one));
    const fileOf = (owner: string): SourceUnit | undefined => this.#units.find((unit) => unit.owners.includes(owner));
    const declaring = known.filter((owner) => fileOf(owner)?.functions.includes(name));
    const likeness = (owner: string): number =>
      wordsOfName(owner).filter((word) => wordsOfName(moduleOf(callerFile)).includes(word)).length;
    const related = declaring.some((one) => this.#bases.get(known[0] ?? '')?.includes(one));
    const [best] =
      related || declaring.length < 2 ? known : declaring.sort((one, other) => likeness(other) - likeness(one));
    return this.#withOuterClass(best);
  }

  /** A nested class of Java is known by the class around it, if that is certain. */
  #withOuterClass(name: string | undefined, file?: string): string | undefined {
    const homes = this.#units.filter(({ owners }) => owners.some((one) => one === name)).map((unit) => unit.file);
    const [home = '', another] = homes.includes(file ?? '') ? [file] : homes;
    const isNested = home.endsWith('.java') && another === undefined && moduleOf(home) !== name;
    return isNested ? `${moduleOf(home)}.${name}` : name;
  }

  /** An inherited method belongs to the class of its object, as `save` does to a repository. */
  #classOf([defining = '', actual = '']: readonly string[]): string | undefined {
    const ancestors = new Set(this.#bases.get(actual));
    for (const name of ancestors) for (const base of this.#bases.get(name) ?? []) ancestors.add(base);
    if (ancestors.has(defining)) return actual;
    return isClass(defining) ? defining : undefined;
  }

  #declaring({ name = '', module, callerFile, receiver = [] }: RecordedCall): string | undefined {
    const variable = wordsOfName(receiver.at(-1) ?? '');
    const fits = (text: string): boolean =>
      variable.length > 0 && variable.every((word) => wordsOfName(text).some((one) => one.startsWith(word)));
    const declaring = this.#units.filter(({ functions }) => functions.includes(name));
    const imported = declaring.filter(({ file }) => file === module);
    const [unit, another] =
      imported.length > 0
        ? imported
        : declaring.filter(({ file, owners }) => file !== callerFile && [file, ...owners].some(fits));
    if (unit === undefined || another !== undefined) return undefined;
    return unit.owners.filter(isClass).find(fits) ?? this.#moduleName(unit.file);
  }

  #foreign(call: RecordedCall): Receiver {
    const { name = '', library, module, receiver = [] } = call;
    const [store] = storesOf({ library, receiver: receiver.length > 0 ? receiver : [name] });
    if (store !== undefined) return { kind: 'outside', participant: STORE_NAMES[store] };
    if (library !== undefined) return { kind: 'library', participant: this.#libraryName(call, library) };
    const participant = module === undefined ? undefined : (receiver.find(isClass) ?? this.#moduleName(module));
    if (participant !== undefined) return { kind: call.isMock === true ? 'library' : 'object', participant };
    return receiver.length > 0
      ? { kind: 'object', participant: receiver[0] }
      : { kind: 'none', participant: undefined };
  }

  /** Java imports a class, and other languages a package. The name of a store's package would stand for that store too. */
  #libraryName({ callerFile = '', owners = [], receiver = [] }: RecordedCall, library: string): string {
    if (callerFile.endsWith('.java')) return owners[0] ?? library;
    return this.#storeLibraries.has(library) ? (receiver[0] ?? library) : library;
  }

  /** A file has the name that it is imported by, or that of the class which is named after it. */
  #moduleName(file: string): string {
    const name = moduleOf(file);
    const words = wordsOfName(name).join();
    const namesakes = this.#byStem.get(words) ?? [];
    const own = this.#units.find((unit) => unit.file === file)?.owners.filter(isClass);
    const parts = file.replace(/\.\w+$/u, '').split('/');
    if (SOURCE_FOLDER.test(name) && parts.at(-1) !== name) return file.split('/').slice(-3).join('/');
    const qualified = namesakes.some((unit) => unit.file !== file)
      ? parts.slice(parts.lastIndexOf(name) - 1).join('/')
      : name;
    return own?.find((one) => wordsOfName(one).join() === words) ?? qualified;
  }
}

/** A transaction's statements matter to a reader, unlike those that only set up a connection. */
const isUpkeep = ({ span, label }: TraceEvent): boolean =>
  span?.isHousekeeping === true && !['BEGIN', 'COMMIT', 'ROLLBACK'].includes(label);

const callsExample = ({ file = '', callerFile = file }: RecordedCall): boolean =>
  EXAMPLE.test(file) && !EXAMPLE.test(callerFile);

const isClass = (name: string): boolean => /^\p{Lu}.*\p{Ll}|^\p{Lu}+$/u.test(name);

const siteOf = ({ callerFile, callerLine, name }: RecordedCall): string => [callerFile, callerLine, name].join(' ');

const moduleOf = (file: string): string =>
  file
    .replace(/\.\w+$/u, '')
    .replace(/(?:^|\/)(?:index|__init__)$/u, '')
    .replace(/.*\//u, '');

/** A test's server on loopback, and a domain that is reserved for examples, are no names that the team would use. */
function serverName(host: string): string {
  const name = host.replace(/:\d+$/u, '');
  return /^(?:localhost|[\d.]+|\[.*\])?$|(?:^|\.)(?:example(?:\.(?:com|org|net))?|test|invalid)$/u.test(name)
    ? 'HTTP server'
    : name;
}

/** A call outside the project keeps its model or resource, and a quoted name such as that of an event. */
function functionName(
  { name = '', written = '' }: RecordedCall,
  path: readonly string[],
  { kind, participant }: Receiver,
): string | undefined {
  if (!/^[A-Za-z_$][\w$]*$/u.test(name) || /^__\w+__$/u.test(name)) return undefined;
  if (kind === 'code' || participant === STORE_NAMES.filesystem) return name;
  const [quoted = ''] = /(?<=^[^(]*\()(?:'[\w.:/-]{1,48}'|[A-Z]\w*[a-z]\w*(?=[,)]))/u.exec(written) ?? [];
  return [...path, name].join('.') + (quoted === '' ? '' : `(${quoted})`);
}

/** The label of an arrow. It shows the arguments if they are a few plain names. */
export function labelOf({ name = '' }: Callee, { call, start }: CallNode): string {
  if (start.event.span?.protocol !== 'other' || name.endsWith(')')) return name;
  const [, list = ''] = /^[^(]*\((.*)\)$/u.exec(call.written ?? '') ?? [];
  const names = list.split(', ').map((one) => one.replace(/^\w+=|^(?:[\w$]+\.){2,}/u, ''));
  const text = names.join(', ');
  const isPlain = names.every((one) => /^[A-Za-z_$][\w$.]*$/u.test(one)) && !text.includes(MASK);
  return `${name}(${isPlain && text.length <= ARGUMENTS_MAX ? text : ''})`;
}

/** The label with the arguments as they are written or, for a statement or request, with the variable that gets its result. */
export function fullLabelOf(callee: Callee, node: CallNode, result: string | undefined): string {
  const label = labelOf(callee, node);
  if (!label.endsWith(')')) return result === undefined ? label : `${label} (${result})`;
  const [list = '()'] = /\([^()]{1,60}\)$/u.exec(node.call.written ?? '') ?? [];
  return list.includes(MASK) || list === '(…)' ? label : label.replace(/\(\)$/u, () => list);
}
