/** Decides whether a service only passed a request on. */
import type { TraceEvent } from '../../../../core/trace/index.ts';

const PROXY_PRODUCT =
  /(?:^|[\W_])(?:traefik|envoy|nginx|haproxy|caddy|kong|apisix|tyk|krakend|varnish|linkerd|ingress\w*|sidecar|yarp|zuul)(?:$|[\W_])/iu;
const PROXY_ROLE =
  /^(?:(?:api|edge|http|reverse|front(?:end)?)[\W_]?)?(?:gateway|gw|proxy|router|edge|lb|load[\W_]?balancer)$/iu;

/** Whether the name is a well-known proxy, such as `envoy`, or a word for a proxy, such as `api-gateway`. */
const isProxyName = (name: string): boolean => PROXY_PRODUCT.test(name) || PROXY_ROLE.test(name);

/** Those of a request's nested calls that forward it. There are several if the proxy retried. */
export function forwardedCalls<Call extends TraceEvent>(request: TraceEvent, calls: readonly Call[]): readonly Call[] {
  const forwarded = calls.findLast((call) => isSameRequest(request, call)) ?? calls.at(-1);
  if (forwarded === undefined) return [];
  const attempts = calls.filter(({ label, to }) => label === forwarded.label && to === forwarded.to);
  if (isSameRequest(request, forwarded)) return attempts;
  const [method, forwardedMethod] = [request, forwarded].map(methodOf);
  if (method !== forwardedMethod && method !== undefined && forwardedMethod !== undefined) return [];
  if (isProxyName(request.to)) return attempts;
  const resource = resourceOf(request);
  return attempts.length === calls.length && resource !== undefined && resource === resourceOf(forwarded)
    ? attempts
    : [];
}

const methodOf = ({ attributes }: TraceEvent): unknown => attributes?.['http.request.method'];
const pathOf = ({ attributes }: TraceEvent): string => String(attributes?.['url.path'] ?? '').replace(/\/$/u, '');

/** The last segment of the path that is a word rather than an ID. */
const resourceOf = (event: TraceEvent): string | undefined =>
  pathOf(event)
    .split('/')
    .findLast((segment) => /^[a-z][a-z_-]*$/iu.test(segment));

/** The same label, or the same method and path apart from a prefix. */
function isSameRequest(request: TraceEvent, call: TraceEvent): boolean {
  if (request.label === call.label) return true;
  const [outer, inner] = [pathOf(request), pathOf(call)];
  if (methodOf(request) === undefined || methodOf(call) === undefined)
    return request.span?.labels.includes(call.label) === true || call.span?.labels.includes(outer) === true;
  return (
    methodOf(request) === methodOf(call) &&
    resourceOf(request) !== undefined &&
    resourceOf(request) === resourceOf(call) &&
    (outer.endsWith(inner) || inner.endsWith(outer))
  );
}
