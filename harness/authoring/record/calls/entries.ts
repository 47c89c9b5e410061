/** Lists the entry points of a recording: its routes, and the functions that the tests call. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { callsIn, hasBody, hasFailed } from '../../../extras/calls/checker/index.ts';
import { testsOf } from '../../../extras/spans/conventions/index.ts';
import { exitsOf, type Exit } from './exits.ts';
import { handlersOf } from './handlers.ts';
import { EXAMPLE } from './naming.ts';
import { allCalls, distinct, isCalledBack, type Call } from './recorded.ts';
import { routesOf, withMountPath } from './routes.ts';
import type { SiteFinder } from './sites.ts';

/** A route or a function, with all its calls. */
export interface Entry {
  readonly kind: 'route' | 'function';
  readonly receiver: string;
  /** `POST /orders` or `place()`. */
  readonly label: string;
  /** How a user names it: `POST /orders` or `Orders.place`. */
  readonly name: string;
  /** `Orders.place()`, or the route with the path at which its router is mounted. */
  readonly title: string;
  readonly calls: readonly Call[];
  readonly testCount: number;
}

/** `POST /orders` or `Orders.place()`. */
export const titleOf = ({ title }: Entry): string => title;

/** What the project's source says about its routes. */
interface Routing {
  readonly routeWords?: ReadonlySet<string> | undefined;
  readonly mountPaths?: ReadonlyMap<string, string> | undefined;
}

/** Finds the entry points among the calls of one recording. */
export class Entries {
  /** The routes, and the functions that a test calls itself. */
  readonly #all: readonly Entry[];
  /** The same, without those that a test or an example defines. */
  readonly own: readonly Entry[];
  readonly routes: readonly Entry[];
  readonly #sites: SiteFinder;
  /** By request: the call of its handler. */
  readonly #handlers = new Map<Call, Call | undefined>();
  /** By the key of a callee: the calls that reached its code, and those of them that a test made. */
  readonly #calls: ReadonlyMap<string, readonly Call[]>;
  readonly #roots: ReadonlyMap<string, readonly Call[]>;
  readonly #generic = new Map<string, boolean>();
  readonly #tests = new Map<Call, readonly (string | undefined)[]>();

  constructor(roots: readonly Call[], sites: SiteFinder, routing: Routing) {
    this.#sites = sites;
    const isNamed = ({ node, callee }: Call): boolean =>
      hasBody(node) && callee.kind === 'code' && callee.name !== undefined;
    const calls = allCalls(roots);
    this.#calls = Map.groupBy(calls.filter(isNamed), ({ callee }) => callee.key);
    for (const root of roots) {
      const titles = testsOf(root.node.call).map(({ title }) => title);
      for (const call of callsIn(root)) this.#tests.set(call, titles);
    }
    const routes = this.#routes(
      calls.filter(({ node }) => node.call.role === 'request'),
      routing,
    );
    const isOwnCode = ({ calls: [call] }: Entry): boolean =>
      !EXAMPLE.test(((call && this.#handlers.get(call)) ?? call)?.node.call.file ?? '');
    const own = declaredAmong(routes.filter(isOwnCode), routing.routeWords);
    // The handler of a test's route is test code, so what it calls is called by a test.
    const served = routes
      .filter((route) => !own.includes(route))
      .flatMap((route) => allCalls(route.calls).filter(isCalledBack));
    this.#roots = Map.groupBy([...roots, ...served].filter(isNamed), ({ callee }) => callee.key);
    const functions = [...this.#roots.keys()].flatMap((key) => this.ofFunction(key) ?? []);
    this.routes = routes;
    this.#all = [...routes, ...functions];
    this.own = [...own, ...functions.filter(isOwnCode)];
  }

  /** Where a run ended, if it has a reply there: a request always has, and a function if it throws. */
  exitsOf(run: Call): Exit[] {
    const handler = this.#handlers.get(run) ?? (run.hasFailed ? run : undefined);
    return handler === undefined ? [] : exitsOf(run, handler, this.#sites);
  }

  /** A function as an entry point. Every call of it is a run, whoever makes it. */
  ofFunction(key: string): Entry | undefined {
    // Two files may have a class of the same name.
    const [calls = []] = groupsOf(this.callsOf(key), ({ node }) => node.call.file).sort(
      (one, other) => other.length - one.length,
    );
    const { participant: receiver, name } = calls[0]?.callee ?? {};
    if (receiver === undefined) return undefined;
    const testCount = this.#testCountOf(this.#roots.get(key) ?? calls);
    return {
      kind: 'function',
      receiver,
      label: `${name}()`,
      name: `${receiver}.${name}`,
      title: `${receiver}.${name}()`,
      calls,
      testCount,
    };
  }

  callsOf(key: string): readonly Call[] {
    return this.#calls.get(key) ?? [];
  }

  /** The keys of the functions that an entry point calls at any depth, even if no single test goes all the way. */
  reachedFrom({ calls }: Entry): Set<string> {
    const keysIn = (some: readonly Call[]): string[] =>
      allCalls(distinct(some).flatMap(({ children }) => children)).flatMap(keysOf);
    const reached = new Set(keysIn(calls));
    for (const key of reached) for (const inner of keysIn(this.#testCallsOf(key))) reached.add(inner);
    return reached;
  }

  /**
   * The calls that show what a function does in any flow: those of its own tests or, if the flow mocks it, all. There
   * are none if its caller chooses the statement, since a fixture's `sql.run('INSERT …')` says nothing about a flow.
   */
  examplesOf(key: string, isMocked: boolean): readonly Call[] {
    if (this.#generic.getOrInsertComputed(key, () => sendsWhatItIsGiven(this.callsOf(key)))) return [];
    return isMocked ? this.callsOf(key) : this.#testCallsOf(key);
  }

  /** The calls that tests make directly. */
  #testCallsOf(key: string): readonly Call[] {
    return this.#roots.get(key) ?? [];
  }

  /** The functions of this name, or else the entry points that have the text in their label or in the name of a test. */
  select(text: string): Entry[] {
    const wanted = text.replace(/\(\)$/u, '');
    const named = [...this.#calls].filter(([, [call]]) => {
      const { name, owners = [] } = call?.node.call ?? {};
      return [name, ...[call?.callee.participant, ...owners].map((owner) => `${owner}.${name}`)].includes(wanted);
    });
    const has = (one: string | undefined): boolean => one?.toLowerCase().includes(text.toLowerCase()) === true;
    const choices = [
      named.flatMap(([key]) => this.ofFunction(key) ?? []),
      this.#all.filter(({ name }) => name === text),
      this.#all.filter(({ label, calls }) => has(label) || calls.some((call) => this.#textsOf(call).some(has))),
    ];
    return choices.find(({ length }) => length > 0) ?? [];
  }

  #textsOf(call: Call): (string | undefined)[] {
    return [...(this.#tests.get(call) ?? []), call.node.start.event.label];
  }

  #testCountOf(calls: readonly Call[]): number {
    return new Set([...new Set(calls.map((call) => this.#tests.get(call)))].flat()).size;
  }

  #routes(requests: readonly Call[], { routeWords, mountPaths }: Routing): Entry[] {
    const own = handlersOf(requests.map((request) => [request]));
    const labels = routesOf(
      requests.map((request, at) => ({
        node: request.node,
        code: routeCodeOf(request, own[at]),
        registration: own[at]?.node.call.registration,
      })),
      routeWords,
    );
    const routes = groupsOf(requests, ({ node }) => labels.get(node));
    const handlers = handlersOf(routes);
    return routes.flatMap((calls, at): Entry[] => {
      const { participant: receiver, key = '' } = handlers[at]?.callee ?? {};
      const label = labels.get(calls[0].node) ?? '';
      for (const request of calls)
        this.#handlers.set(
          request,
          callsIn(request).find(({ callee }) => callee.key === key),
        );
      // A middleware may answer in its place.
      const handled = calls.filter((request) => callsIn(request).some(({ callee }) => callee.participant === receiver));
      const testCount = this.#testCountOf(calls);
      const title = withMountPath(label, handlers[at]?.node.call, mountPaths);
      return receiver === undefined
        ? []
        : [{ kind: 'route', receiver, label, name: label, title, calls: handled, testCount }];
    });
  }
}

/** Whether the same call sites, from a function down, lead to different statements or requests. */
function sendsWhatItIsGiven(calls: readonly Call[]): boolean {
  const places = distinct(calls).map((call) => ({ call, path: '' }));
  for (const { call, path } of places)
    for (const child of call.children.filter(({ site }) => site.key !== ''))
      places.push({ call: child, path: `${path} ${child.site.key}` });
  const sent = places.filter(({ call }) => call.callee.kind === 'outside');
  return groupsOf(sent, ({ path }) => path).some((same) => new Set(same.map(({ call }) => call.callee.key)).size > 1);
}

/** An inherited method is also that of the class which defines it. */
export const keysOf = ({ callee, node: { call } }: Call): string[] => [
  callee.key,
  `${call.file}:${call.line}`,
  `${call.owners?.[0] ?? callee.participant} ${callee.name}`,
];

/** A library's source has a few of its tests' words by chance, so it has routes only if it has most of them. */
function declaredAmong(routes: readonly Entry[], words: ReadonlySet<string> | undefined): readonly Entry[] {
  const wordOf = ({ label }: Entry): string | undefined => /\/\.?([\w-]+)/u.exec(label)?.[1];
  const isDeclared = (word: string | undefined): boolean => word === undefined || words?.has(word) !== false;
  const used = [...new Set(routes.flatMap((route) => wordOf(route) ?? []))];
  return 2 * used.filter(isDeclared).length >= used.length ? routes.filter((route) => isDeclared(wordOf(route))) : [];
}

/** Two paths are one route only if their requests succeed and end at the same call site, since a handler may dispatch. */
function routeCodeOf(request: Call, handler: Call | undefined): string | undefined {
  const last = handler?.children.findLast(({ role }) => role > 0);
  return handler === undefined || hasFailed(request.node) ? undefined : `${handler.callee.key} ${last?.site.key}`;
}
