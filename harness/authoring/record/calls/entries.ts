/** Lists the entry points of a recording: its routes, and the functions that the tests call. */
import { groupBy, groupsOf } from '../../../base/collections/index.ts';
import { callsIn, hasBody, hasFailed } from '../../../checking/checker/index.ts';
import { testsOf } from '../../../traces/conventions/index.ts';
import { allCalls, distinct, type Call } from './recorded.ts';
import { routesOf } from './routes.ts';

/** A route or a function, with all its calls. */
export interface Entry {
  readonly kind: 'route' | 'function';
  readonly receiver: string;
  /** `POST /orders` or `place()`. */
  readonly label: string;
  /** How a user names it: `POST /orders` or `Orders.place`. */
  readonly name: string;
  readonly calls: readonly Call[];
  readonly testCount: number;
  /** For a route whose handler also serves many others: that function. */
  readonly dispatcher?: Entry | undefined;
}

/** `POST /orders` or `Orders.place()`. */
export const titleOf = ({ kind, name }: Entry): string => (kind === 'route' ? name : `${name}()`);

/** A function that serves more routes than this dispatches them. */
const ROUTES_MAX = 2;

/** Finds the entry points among the calls of one recording. */
export class Entries {
  /** The routes, and the functions that a test calls itself. */
  readonly all: readonly Entry[];
  /** By the key of a callee: the calls that reached its code, and those of them that a test made. */
  readonly #calls: ReadonlyMap<string, readonly Call[]>;
  readonly #roots: ReadonlyMap<string, readonly Call[]>;
  readonly #tests = new Map<Call, readonly (string | undefined)[]>();

  constructor(roots: readonly Call[]) {
    const isNamed = ({ node, callee }: Call): boolean =>
      hasBody(node) && callee.kind === 'code' && callee.name !== undefined;
    const calls = allCalls(roots);
    this.#calls = groupBy(calls.filter(isNamed), ({ callee }) => callee.key);
    this.#roots = groupBy(roots.filter(isNamed), ({ callee }) => callee.key);
    for (const root of roots) {
      const titles = testsOf(root.node.call).map(({ title }) => title);
      for (const call of callsIn(root)) this.#tests.set(call, titles);
    }
    const routes = this.#routes(calls.filter(({ node }) => node.call.role === 'request'));
    this.all = [...routes, ...[...this.#roots.keys()].flatMap((key) => this.ofFunction(key) ?? [])];
  }

  /** A function as an entry point. Every call of it is a run, whoever makes it. */
  ofFunction(key: string): Entry | undefined {
    const calls = this.callsOf(key);
    const { participant: receiver, name } = calls[0]?.callee ?? {};
    if (receiver === undefined) return undefined;
    const testCount = this.#testCountOf(this.#roots.get(key) ?? calls);
    return { kind: 'function', receiver, label: `${name}()`, name: `${receiver}.${name}`, calls, testCount };
  }

  callsOf(key: string): readonly Call[] {
    return this.#calls.get(key) ?? [];
  }

  /** The keys of the functions that an entry point calls at any depth, even if no single test goes all the way. */
  reachedFrom({ calls }: Entry): Set<string> {
    const keysIn = (some: readonly Call[]): string[] =>
      allCalls(distinct(some).flatMap(({ children }) => children)).flatMap(keysOf);
    const reached = new Set(keysIn(calls));
    for (const key of reached) for (const inner of keysIn(this.testCallsOf(key))) reached.add(inner);
    return reached;
  }

  /** The calls that tests make directly. */
  testCallsOf(key: string): readonly Call[] {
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
      this.all.filter(({ name }) => name === text),
      this.all.filter(({ label, calls }) => has(label) || calls.some((call) => this.#textsOf(call).some(has))),
    ];
    return choices.find(({ length }) => length > 0) ?? [];
  }

  #textsOf(call: Call): (string | undefined)[] {
    return [...(this.#tests.get(call) ?? []), call.node.start.event.label];
  }

  #testCountOf(calls: readonly Call[]): number {
    return new Set([...new Set(calls.map((call) => this.#tests.get(call)))].flat()).size;
  }

  #routes(requests: readonly Call[]): Entry[] {
    const own = handlersOf(requests.map((request) => [request]));
    const labels = routesOf(
      requests.map((request, at) => ({
        node: request.node,
        code: routeCodeOf(request, own[at]),
        registration: own[at]?.node.call.registration,
      })),
    );
    const routes = groupsOf(requests, ({ node }) => labels.get(node));
    const handlers = handlersOf(routes);
    const served = groupBy(handlers, (handler) => handler?.callee.key);
    return routes.flatMap((calls, at): Entry[] => {
      const { participant: receiver, key = '' } = handlers[at]?.callee ?? {};
      const label = labels.get(calls[0].node) ?? '';
      const dispatcher = (served.get(key)?.length ?? 0) > ROUTES_MAX ? this.ofFunction(key) : undefined;
      const testCount = this.#testCountOf(calls);
      return receiver === undefined
        ? []
        : [{ kind: 'route', receiver, label, name: label, calls, testCount, dispatcher }];
    });
  }
}

/** An inherited method is also that of the class which defines it. */
const keysOf = ({ callee, node: { call } }: Call): string[] => [
  callee.key,
  `${call.owners?.[0] ?? callee.participant} ${callee.name}`,
];

/**
 * The handler of each group of requests. Middleware and dependencies also run for other groups, and before the handler.
 * So unless one is registered for a path, it is the rarest of the functions that the framework usually calls for the group, and the last of those.
 */
function handlersOf(groups: readonly (readonly Call[])[]): (Call | undefined)[] {
  const called = groups.map(usualCallsIn);
  const uses = groupBy(called.flat(), ({ callee }) => callee.key);
  const usesOf = ({ callee }: Call): number => uses.get(callee.key)?.length ?? 0;
  return called.map(
    (calls) => calls.find(isRegistered) ?? calls.toReversed().sort((one, other) => usesOf(one) - usesOf(other))[0],
  );
}

const isRegistered = ({ node, definition }: Call): boolean =>
  definition?.isHandler === true || /(?:get|post|put|patch|delete|route)\(['"]\//iu.test(node.call.registration ?? '');

/** Two paths are one route only if their requests succeed and end at the same call site, since a handler may dispatch. */
function routeCodeOf(request: Call, handler: Call | undefined): string | undefined {
  const last = handler?.children.findLast(({ weight }) => weight > 0);
  return handler === undefined || hasFailed(request.node) ? undefined : `${handler.callee.key} ${last?.site.key}`;
}

/** One call of each function that the framework calls for all of these requests that succeed, or else for the first. */
function usualCallsIn(requests: readonly Call[]): Call[] {
  const succeeded = requests.filter(({ node }) => !hasFailed(node));
  const [first = [], ...others] = (succeeded.length > 0 ? succeeded : requests).map(frameworkCallsIn);
  const functions = groupsOf(first, ({ callee }) => callee.key).map(([call]) => call);
  const usual = functions.filter((call) =>
    others.every((list) => list.some((one) => one.callee.key === call.callee.key)),
  );
  return usual.length > 0 ? usual : functions;
}

/** A middleware that wraps the rest of the stack awaits a callable object or a library, and may go on afterwards. */
const isNextLayer = ({ callee, site }: Call): boolean =>
  site.outline?.use === 'awaited' && (callee.name === undefined || callee.kind === 'library');

/** A framework calls the project's functions directly, or inside the `next()` with which a middleware ends. */
function frameworkCallsIn(request: Call): Call[] {
  const end = request.node.end?.event.seq ?? Infinity;
  const isInTime = ({ node }: Call): boolean => node.start.event.seq < end;
  const isCalledByFramework = ({ callee, site }: Call): boolean => callee.kind === 'code' && site.key === '';
  const leadsOn = (call: Call): boolean => isCalledByFramework(call) || call.children.some(isCalledByFramework);
  const passedOn = (calls: readonly Call[]): Call[] =>
    calls.filter((call) => isNextLayer(call) || (call === calls.findLast(isInTime) && leadsOn(call)));
  const found = request.children.filter(isInTime);
  for (const { children, callee } of found)
    found.push(...(callee.kind === 'library' ? children : passedOn(children)).filter(isInTime));
  const called = found.filter((call) => isCalledByFramework(call) && (call.weight > 0 || call.children.length > 0));
  return withoutLayers(called, found).sort((one, other) => one.node.start.event.seq - other.node.start.event.seq);
}

/** A middleware that is a callable object, and the closures with which it sees the response, are no handlers. */
function withoutLayers(calls: readonly Call[], stack: readonly Call[]): Call[] {
  const files = new Set(stack.flatMap(({ node: { call } }) => (call.name === '__call__' ? call.file : [])));
  const others = calls.filter(({ node }) => !files.has(node.call.file));
  return others.length > 0 ? others : [...calls];
}
