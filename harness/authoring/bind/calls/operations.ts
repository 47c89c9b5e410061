/** Merges recorded calls into operations, and lists what happens inside each, over all tests. */
import { testsOf } from '../../../extras/spans/conventions/index.ts';
import { callTreesOf, hasBody, hasFailed, wordsOfName, type CallNode } from '../../../extras/calls/checker/index.ts';
import { maskText } from '../../../core/base/secrets/index.ts';
import type { CallsFacts, SourceUnit, Trace } from '../../../core/trace/index.ts';
import { labelShapes, printShape } from '../label-shapes.ts';
import { memoized } from './memoized.ts';

/** The calls of one function, route or statement. A mock of the project's function counts as that function. */
export interface Operation {
  readonly kind: 'code' | 'foreign' | 'statement' | 'request' | 'outgoing';
  /** What a binding calls it: `save`, `order.create`, `INSERT orders` or `POST /orders/*`. */
  readonly pattern: string;
  /** For the project's code: its file, and its class if it has one. */
  readonly file?: string | undefined;
  readonly className?: string | undefined;
  /** The class or file, or else the library, host or variable. All calls to one place go to one participant. */
  readonly place: string;
  readonly first: CallNode;
  /** Its calls whose inside was recorded. */
  readonly bodies: CallNode[];
  /** A test, a framework or another file calls it, so it is no mere helper. */
  isCalledFromOutside: boolean;
  /** The names of the tests that call it directly. */
  readonly tests: Set<string>;
  /** Its calls, each with the call around it and the tests that made it. */
  readonly uses: Use[];
}

interface Use {
  readonly node: CallNode;
  readonly outer: CallNode | undefined;
  readonly tests: readonly string[];
}

/** A call inside one of an operation's calls. `path` has the places of the code that led to it. */
export interface Occurrence {
  readonly body: number;
  readonly position: number;
  readonly path: readonly string[];
}

/** What happens inside an operation. `succeeded` has the bodies that did not fail, or all if all did. */
export interface Inside {
  readonly occurrences: ReadonlyMap<Operation, readonly Occurrence[]>;
  readonly succeeded: ReadonlySet<number>;
}

/** How many different calls of an operation are read, how many calls inside each, and through how many places. */
const LIMITS = { bodies: 16, calls: 500, path: 4 };
const IDENTIFIER = /^[A-Za-z_$][\w$]*$/u;

/** The operations of one recording. */
export class Operations {
  readonly #units: ReadonlyMap<string, readonly SourceUnit[]>;
  readonly #dispatchers: ReadonlySet<string | undefined>;
  readonly #byKey = new Map<string, Operation>();
  readonly #byNode = new Map<CallNode, Operation | undefined>();

  constructor({ events }: Trace, { units }: CallsFacts) {
    const declaring = new Map<string, SourceUnit[]>();
    for (const unit of units)
      for (const name of unit.functions) declaring.set(name, [...(declaring.get(name) ?? []), unit]);
    this.#units = declaring;
    const uses = callTreesOf(events).flatMap(usesIn);
    const nodes = uses.map(({ node }) => node);
    const requests = nodes.filter(({ call }) => call.role !== 'function');
    const shapes = labelShapes(requests.map(({ start }) => start.event));
    const routes = new Map(shapes.map((shape, at) => [requests[at], maskText(printShape(shape))]));
    this.#dispatchers = dispatchersAmong(nodes);
    // Real calls come first, since a mock may not tell its function's class.
    for (const use of [...uses.filter(({ node }) => hasBody(node)), ...uses.filter(({ node }) => !hasBody(node))]) {
      const { node, outer } = use;
      const described = this.#describe(node, routes.get(node));
      if (described === undefined) continue;
      const { kind, pattern, file, className, place } = described;
      const key = `${kind} ${pattern} ${file ?? ''} ${hasBody(node) ? (className ?? '') : ''}`;
      const general = `${kind} ${pattern} ${file ?? place} `;
      const operation = this.#byKey.get(hasBody(node) ? key : general) ?? {
        ...described,
        first: node,
        bodies: [],
        isCalledFromOutside: false,
        tests: new Set(),
        uses: [],
      };
      operation.uses.push(use);
      if (hasBody(node)) operation.bodies.push(node);
      for (const test of titlesOf(node)) operation.tests.add(test);
      operation.isCalledFromOutside ||= outer?.call.role !== 'function' || outer.call.file !== node.call.file;
      this.#byKey.set(hasBody(node) ? key : general, operation);
      if (!this.#byKey.has(general)) this.#byKey.set(general, operation);
      this.#byNode.set(node, operation);
    }
  }

  get all(): Operation[] {
    return [...new Set(this.#byKey.values())];
  }

  /** Undefined for a call that a binding cannot name, such as that of an anonymous function that nothing registers. */
  of(node: CallNode): Operation | undefined {
    return this.#byNode.get(node);
  }

  readonly inside = memoized((operation: Operation): Inside => {
    const different = new Map(operation.bodies.slice(0, LIMITS.calls).map((body) => [shapeOf(body, 3), body]));
    const bodies = [...different.values()].sort((one, other) => Number(hasFailed(one)) - Number(hasFailed(other)));
    const occurrences = new Map<Operation, Occurrence[]>();
    for (const [body, root] of bodies.slice(0, LIMITS.bodies).entries())
      for (const [position, { node, path }] of this.#callsInside(root).entries()) {
        const inner = this.of(node);
        if (inner !== undefined && inner !== operation)
          occurrences.set(inner, [...(occurrences.get(inner) ?? []), { body, position, path }]);
      }
    const count = bodies.filter((body) => !hasFailed(body)).length || bodies.length;
    return { occurrences, succeeded: new Set(bodies.slice(0, Math.min(count, LIMITS.bodies)).keys()) };
  });

  #callsInside(root: CallNode): { readonly node: CallNode; readonly path: readonly string[] }[] {
    const found = [];
    const own = this.of(root)?.place;
    const pending = root.children.map((node) => ({ node, path: [] as readonly string[] })).reverse();
    for (let next = pending.pop(); next !== undefined && found.length < LIMITS.calls; next = pending.pop()) {
      // A callback belongs to the file that it is written in, whoever runs it.
      const path =
        next.node.call.callerFile !== undefined && next.node.call.callerFile === root.call.file ? [] : next.path;
      found.push({ node: next.node, path });
      const place = hasBody(next.node) ? this.of(next.node)?.place : undefined;
      const inner = place === undefined || place === own || path.includes(place) ? path : [...path, place];
      if (inner.length <= LIMITS.path)
        for (const node of next.node.children.toReversed()) pending.push({ node, path: inner });
    }
    return found;
  }

  #describe(
    { call, start: { event } }: CallNode,
    route = '',
  ): Pick<Operation, 'kind' | 'pattern' | 'file' | 'className' | 'place'> | undefined {
    const { role, name = '', owners = [], receiver = [], module, library } = call;
    if (role !== 'function') return { kind: role, pattern: route, place: role === 'request' ? '' : event.to };
    if (event.span?.isHousekeeping === true) return undefined;
    if (event.span?.protocol === 'database') return { kind: 'statement', pattern: event.label, place: 'database' };
    if (call.registration !== undefined && !IDENTIFIER.test(name))
      return { kind: 'code', pattern: withKey(call.registration), file: call.file, place: call.file ?? '' };
    if (!IDENTIFIER.test(name)) return undefined;
    const file = call.file ?? (library === undefined ? this.#declaringFile(call) : undefined);
    const className = /^\p{Lu}/u.test(owners[0] ?? '') && call.file !== undefined ? owners[0] : undefined;
    const keyed = this.#dispatchers.has(name) && keyOf(call.written) !== undefined ? withKey(call.written) : undefined;
    if (file !== undefined)
      return { kind: 'code', pattern: keyed ?? name, file, className, place: `${file} ${className ?? ''}`.trim() };
    const holder = receiver.at(-1) ?? '';
    const pattern = keyed ?? (IDENTIFIER.test(holder) ? `${holder}.${name}` : name);
    return { kind: 'foreign', pattern, place: library ?? module ?? receiver[0] ?? owners[0] ?? name };
  }

  /** The file of the function that a mock replaces: by its import or class, or else by the name of its variable. */
  #declaringFile({ name = '', module, owners = [], receiver = [] }: CallNode['call']): string | undefined {
    const units = this.#units.get(name) ?? [];
    const known = units.find((unit) => unit.file === module || unit.owners.includes(owners[0] ?? ''));
    const words = wordsOfName(receiver.at(-1) ?? '');
    const isAlike = ({ file, owners: declared }: SourceUnit): boolean =>
      words.every((word) => [file, ...declared].some((text) => text.toLowerCase().includes(word)));
    return (known ?? (words.length > 0 ? units.find(isAlike) : undefined))?.file;
  }
}

/** A call and all the calls inside it, each before its children. */
function usesIn(root: CallNode): Use[] {
  const uses: Use[] = [{ node: root, outer: undefined, tests: titlesOf(root) }];
  for (const { node: outer, tests } of uses) for (const node of outer.children) uses.push({ node, outer, tests });
  return uses;
}

/** The first argument of a written call, if it is a string that names something, such as an action, an event or a table. */
const keyOf = (written = ''): string | undefined => /^[^(']*\(('[\w/:.@#{}<>-]+')/u.exec(written)?.[1];

/** A written call without its other arguments: `bus.call('Orders:place')`. */
const withKey = (written = ''): string => `${written.split('(')[0]}(${keyOf(written) ?? ''})`;

/** The functions whose first argument says what they do, because it has several parts or differs between their calls. */
function dispatchersAmong(nodes: readonly CallNode[]): Set<string | undefined> {
  const [found, keys] = [new Set<string | undefined>(), new Map<string | undefined, string>()];
  for (const { call } of nodes) {
    const key = keyOf(call.written);
    if (key === undefined) continue;
    if (/\w:\w/u.test(key) || (keys.get(call.name) ?? key) !== key) found.add(call.name);
    keys.set(call.name, key);
  }
  return found;
}

/** A text that is equal for calls which made the same calls, down to `depth`, with the same outcomes. */
function shapeOf(node: CallNode, depth: number): string {
  const inner = depth === 0 ? [] : node.children.map((child) => shapeOf(child, depth - 1));
  const { file = '', role, written } = node.call;
  const { label } = node.start.event;
  const name = role === 'function' ? label + (keyOf(written) ?? '') : label.replace(/\d+/gu, '');
  return `${file} ${name} ${node.end?.event.status ?? hasFailed(node)}(${inner.join()})`;
}

const titlesOf = ({ call }: CallNode): string[] => testsOf(call).flatMap(({ title }) => title ?? []);
