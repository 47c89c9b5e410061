/** Finds the route of each HTTP request: the one that the framework matched, or else a guess from the paths. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { CallNode } from '../../../extras/calls/checker/index.ts';
import type { RecordedCall } from '../../../extras/spans/conventions/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { labelShapes, printShape } from '../../bind/index.ts';

/** A request, and the code that served or sent it. */
export interface Exchange {
  readonly node: CallNode;
  /** Equal for the requests of one handler or call site. Undefined if that is not known. */
  readonly code: string | undefined;
  /** The call that registered the handler. */
  readonly registration?: string | undefined;
}

interface Path extends Exchange {
  readonly method: string;
  readonly segments: readonly string[];
  /** The segments of the recorded route, where they are known. */
  readonly declared: readonly (string | undefined)[];
}

const ID = '{id}';

/**
 * The label of each request, such as `GET /rooms/{id}`. Where no route was recorded, a segment is a parameter if it
 * looks like an ID, if the registration says so, if it varies among the requests of one piece of code, or if it is not
 * among the `words` of the project's source.
 */
export function routesOf(exchanges: readonly Exchange[], words?: ReadonlySet<string>): Map<CallNode, string> {
  const shapes = labelShapes(exchanges.map(({ node }) => plainEventOf(node)));
  const paths = exchanges.map((exchange, at): Path => {
    const shape = shapes[at] ?? { method: null, tokens: [] };
    const [method = '', path = ''] = printShape(shape, () => ID).split(' ');
    const declared = declaredSegments(exchange.node);
    const guessed = withRegistration(withoutTestData(path.split('/'), words), exchange.registration);
    return { ...exchange, method, declared, segments: guessed.map((segment, index) => declared[index] ?? segment) };
  });
  const families = groupsOf(paths, ({ code, method, segments, declared }) =>
    [code ?? segments, method, segments.length, declared].join(),
  );
  const varying = new Set(families.flatMap(varyingPrefixes));
  const labelOf = (path: Path): string => `${path.method} ${generalized(path, varying)}`;
  const known = [...new Set(paths.filter(isRouted).map(labelOf))].sort();
  return new Map(
    paths.map((path) => [path.node, (isRouted(path) ? undefined : routeAmong(known, labelOf(path))) ?? labelOf(path)]),
  );
}

const isRouted = ({ code, declared }: Path): boolean => code !== undefined || declared.some(Boolean);

/** A label's path ends at a space, so spaces are escaped. */
const declaredSegments = ({ start: { event } }: CallNode): Path['declared'] =>
  String(event.attributes?.['http.route'] ?? '')
    .split('/')
    .map((segment) => (segment === '*' ? undefined : segment.replaceAll(' ', '%20')));

/** A request that was refused may not have reached its handler. Literal segments sort before parameters. */
function routeAmong(routes: readonly string[], label: string): string | undefined {
  const own = label.split('/');
  return routes.find((route) => {
    const segments = route.split('/');
    return segments.length === own.length && segments.every((one, at) => one === own[at] || one.startsWith('{'));
  });
}

/** The label of a recorded call is taken as fixed, so its attributes are left out. */
const plainEventOf = ({ start: { event } }: CallNode): TraceEvent => ({
  ...{ seq: event.seq, from: event.from, to: event.to },
  ...{ kind: 'call', label: event.label, traceId: String(event.seq) },
});

/** Only a test has the `ann` of `/users/ann`. The first segment says whether the whole route is a test's. */
const withoutTestData = (segments: readonly string[], words: ReadonlySet<string> | undefined): string[] =>
  segments.map((segment, at) => (at > 1 && /^[\w-]+$/u.test(segment) && words?.has(segment) === false ? ID : segment));

const registeredPath = (registration: string): string => /\(['"](\/[^'"]*)['"]/u.exec(registration)?.[1] ?? '';

/** A test that calls a router directly sends the registered path alone, which the application serves below a prefix. */
export function withMountPath(label: string, handler?: RecordedCall, mountPaths?: ReadonlyMap<string, string>): string {
  const { file = '', registration = '' } = handler ?? {};
  const registered = registeredPath(registration);
  const depthOf = (path: string): number => path.split(/\/(?!$)/u).length;
  const prefix = registered !== '' && depthOf(registered) === depthOf(label) ? mountPaths?.get(file) : undefined;
  return prefix ? label.replace(/ (?:\/$)?/u, () => ` ${prefix}`) : label;
}

/** A router may be mounted below a prefix, so the registered path is compared from its end. */
function withRegistration(segments: readonly string[], registration = ''): readonly string[] {
  const registered = registeredPath(registration).split('/').slice(1);
  return segments.map((segment, at) => {
    const name = /^(?::|\{|<(?:\w+:)?)(\w+)/u.exec(registered[at - segments.length + registered.length] ?? '')?.[1];
    return name === undefined ? segment : `{${name}}`;
  });
}

/** A handler that serves several first segments dispatches by itself, so those are different routes. */
function varyingPrefixes(family: readonly [Path, ...Path[]]): string[] {
  const [{ segments }] = family;
  const varies = (at: number): boolean => family.some((one) => one.segments[at] !== segments[at]);
  const general = segments.map((segment, at) => (varies(at) ? ID : segment));
  const positions = [...segments.keys()].filter(varies);
  return positions.includes(1) ? [] : positions.map((at) => [...general.slice(0, at), segments.length].join('/'));
}

function generalized({ segments, declared }: Path, varying: ReadonlySet<string>): string {
  const general: string[] = [];
  for (const [at, segment] of segments.entries()) {
    const isParameter = !segment.startsWith('{') && varying.has([...general, segments.length].join('/'));
    general.push(declared[at] ?? (isParameter ? ID : segment));
  }
  // Placeholders of one name must have one value.
  let count = 0;
  return general.map((one) => (one === ID && count++ > 0 ? `{id${count}}` : one)).join('/');
}
