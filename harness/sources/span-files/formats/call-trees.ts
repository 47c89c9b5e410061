/** A compact document for recorded calls. It lists each kind of call once, and a call as four numbers. */
import type { Attribute } from '../../../core/trace/index.ts';
import { createResource, type Span, type SpanOrigin } from '../span.ts';
import { FIELD } from './calls-facts.ts';
import { isObject, MalformedSpans, objectOf, objectsOf, textOf, type JsonObject } from './fields.ts';

/** What the spans of many calls have in common. */
export type CallKind = Pick<Span, 'name' | 'kind' | 'attributes'>;

/** An outermost call and the calls inside it. Each list has one item for each call. */
export interface PackedTree {
  /** Unique in its recording. */
  readonly number: number;
  readonly service: string;
  readonly pid: number;
  /** Microseconds since the epoch. `starts` count from here. */
  readonly startUs: number;
  readonly kinds: readonly CallKind[];
  /** Positions in the lists, from 1. The outermost call has 0, and a call whose parent is lost a position past the end. */
  readonly parents: readonly number[];
  readonly starts: readonly number[];
  readonly durations: readonly number[];
}

/** Version 1 has no packed trees. */
const VERSION = 2;
const NO_LINKS: Span['links'] = [];
const spanIds: string[] = [];

const hex = (id: number): string => id.toString(16).padStart(16, '0');
const spanIdOf = (position: number): string => (spanIds[position] ??= hex(position));

/** An OTLP/JSON document without spans, which holds these trees. */
export function treesDocument(trees: readonly PackedTree[]): JsonObject {
  const positions = new Map<CallKind, number>();
  const positionOf = (kind: CallKind): number => positions.getOrInsertComputed(kind, () => positions.size);
  const written = trees.map((tree) => ({ ...tree, kinds: tree.kinds.map(positionOf) }));
  const kinds = [...positions.keys()].map(({ name, kind, attributes }) => ({ name, kind, attributes }));
  return { resourceSpans: [], [FIELD]: { v: VERSION, kinds, trees: written } };
}

/** The spans of a `treesDocument`. Returns undefined for any other document. */
export function readTrees(document: JsonObject, origin: SpanOrigin): Span[] | undefined {
  const packed = document[FIELD];
  if (!isObject(packed) || packed['v'] !== VERSION) return undefined;
  const kinds = objectsOf(packed['kinds'], 'kinds').map(kindOf);
  return objectsOf(packed['trees'], 'trees').flatMap((tree) => spansOfTree(treeOf(tree, kinds), origin));
}

const isAttribute = (entry: [string, unknown]): entry is [string, Attribute] => typeof entry[1] !== 'object';

const kindOf = ({ name, kind, attributes }: JsonObject): CallKind => ({
  name: textOf(name),
  kind: kind === 'server' || kind === 'client' ? kind : 'internal',
  attributes: Object.freeze(Object.fromEntries(Object.entries(objectOf(attributes)).filter(isAttribute))),
});

function treeOf(fields: JsonObject, known: readonly CallKind[]): PackedTree {
  const kinds = numbersOf(fields['kinds']).map((position) => known[position] ?? damaged());
  const column = (name: string): number[] => {
    const numbers = numbersOf(fields[name]);
    return numbers.length === kinds.length ? numbers : damaged();
  };
  return {
    number: numberOf(fields['number']),
    service: textOf(fields['service']),
    pid: numberOf(fields['pid']),
    startUs: numberOf(fields['startUs']),
    kinds,
    parents: column('parents'),
    starts: column('starts'),
    durations: column('durations'),
  };
}

const numberOf = (value: unknown): number => (typeof value === 'number' ? value : damaged());
const numbersOf = (value: unknown): number[] => (Array.isArray(value) ? value.map(numberOf) : damaged());

function damaged(): never {
  throw new MalformedSpans(`a call tree in "${FIELD}" is damaged`);
}

/** One span for each call of a tree. */
export function spansOfTree(tree: PackedTree, { source, line }: SpanOrigin): Span[] {
  const resource = createResource({ 'service.name': tree.service, 'process.pid': tree.pid });
  const traceId = hex(tree.pid) + hex(tree.number);
  return tree.kinds.map(({ name, kind, attributes }, at): Span => {
    const parent = tree.parents[at] ?? 0;
    const startUs = tree.startUs + (tree.starts[at] ?? 0);
    return {
      traceId,
      spanId: spanIdOf(at + 1),
      parentSpanId: parent === 0 ? undefined : spanIdOf(parent),
      name,
      kind,
      startMs: startUs / 1000,
      endMs: (startUs + (tree.durations[at] ?? 0)) / 1000,
      status: attributes['error.type'] === undefined ? 'unset' : 'error',
      attributes,
      links: NO_LINKS,
      resource,
      scope: 'asdrawn',
      source,
      line,
    };
  });
}
