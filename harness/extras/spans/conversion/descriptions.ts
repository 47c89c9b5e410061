/** Derives the labels, attributes and peer of a message from its spans. Spans that share attributes share the results. */
import { memoize } from '../../../core/base/collections/index.ts';
import { http, labelsOf, messaging, peerOf, recognize, rpc } from '../conventions/index.ts';
import {
  memoizeShared,
  memoizeSharedPair,
  mergeAttributes,
  other,
  sharedLike,
  type Convention,
} from '../../../core/operations/index.ts';
import type { SpanNode } from './operations/span-tree.ts';
import type { Span, SpanAttributes } from '../../../sources/span-files/span.ts';

/** The labels of a message, the best first and possibly repeated. Only the wrapper is frozen, because frozen arrays are slow. */
export interface Labels {
  readonly all: readonly string[];
}

const labelsFrom = <A = void, B = void>(compute: (attributes: SpanAttributes, a: A, b: B) => readonly string[]) =>
  memoizeShared((attributes: SpanAttributes, a: A, b: B): Labels =>
    sharedLike(attributes, { all: compute(attributes, a, b) }),
  );

export const joinLabels = memoizeSharedPair<Labels>((one, more) => ({ all: one.all.concat(more.all) }));

/** The best label, and each other label once. */
export const distinctLabels = memoizeShared(({ all }: Labels) => {
  const others = [...new Set(all)];
  return { best: others.shift(), others };
});

export const conventionLabels = labelsFrom((attributes, name: string, convention: Convention) =>
  labelsOf(convention, attributes, name),
);

const labelsWithName = labelsFrom((attributes, name: string, convention: Convention) => {
  const labels = labelsOf(convention, attributes, name);
  return convention.isNameMisleading?.(attributes, name) === true ? labels : [...labels, name];
});

/** The labels of a span by itself, including its name. */
export const ownLabels = ({ span, convention }: SpanNode): Labels =>
  labelsWithName(span.attributes, span.name, convention);

/** A call has the labels of all the layers that recorded it. */
export const clientLabels = (node: SpanNode): Labels =>
  node.layers.reduce((labels, layer) => joinLabels(labels, ownLabels(layer)), ownLabels(node));

export const internalLabels = labelsFrom((attributes, name: string) => other.labels(attributes, name));
export const destinationLabels = labelsFrom((attributes, name: string) => messaging.labels(attributes, name));
export const publishLabels = labelsFrom((attributes, name: string) => [...messaging.labels(attributes, name), name]);
export const consumerLabels = labelsFrom((attributes, name: string) => [
  ...messaging.labels(attributes, name),
  name.replace(/^(?:process|receive) | (?:process|receive)$/u, ''),
  name,
]);

export const peerOfSpan = memoizeShared((attributes: SpanAttributes, name: string, convention: Convention) =>
  peerOf(convention, attributes, name),
);

export const hidesTarget = memoizeShared(
  (attributes: SpanAttributes, name: string, convention: Convention) =>
    convention.hidesTarget?.(attributes, name) === true,
);

export const conventionOfCall = memoizeShared(recognize);

export const statusOf: NonNullable<Convention['status']> = memoizeShared(
  (attributes: SpanAttributes) => rpc.status?.(attributes) ?? http.status?.(attributes),
);

/** The transport of a call to a service often holds its address and status. */
export function clientAttributes({ span, layers, convention }: SpanNode): SpanAttributes {
  if (layers.length === 0 || convention === http || convention.peer === 'store') return span.attributes;
  const transport = layers.findLast((layer) => layer.convention === http);
  return transport === undefined ? span.attributes : mergeAttributes(transport.span.attributes, span.attributes);
}

/** Application code often sets its attributes on the active span, which is the framework's handler span. */
export function serverAttributes({ span, merged }: SpanNode): SpanAttributes {
  let added: SpanAttributes | undefined;
  for (const layer of merged) {
    const own = applicationAttributes(layer);
    if (own !== undefined) added = added === undefined ? own : mergeAttributes(added, own);
  }
  return added === undefined ? span.attributes : mergeAttributes(added, span.attributes);
}

const FRAMEWORK_ATTRIBUTE = /^(?:express|router|koa|fastify|hapi|connect|restify|asgi|http)\./u;
const isFrameworkAttribute = memoize((name) => FRAMEWORK_ATTRIBUTE.test(name));

const applicationAttributes = ({ kind, attributes }: Span): SpanAttributes | undefined =>
  kind === 'server' ? attributes : withoutFrameworkAttributes(attributes);

const withoutFrameworkAttributes = memoizeShared((attributes: SpanAttributes) => {
  let own: Record<string, SpanAttributes[string]> | undefined;
  for (const name in attributes) if (!isFrameworkAttribute(name)) (own ??= {})[name] = attributes[name] ?? '';
  return own && sharedLike(attributes, own);
});
