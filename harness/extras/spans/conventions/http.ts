/** HTTP client and server spans, including those with Spring's observation tags. */
import type { Attribute } from '../../../core/trace/index.ts';
import {
  allTexts,
  firstText,
  secondWord,
  urlParts,
  effectOfRequest,
  type Convention,
} from '../../../core/operations/index.ts';

/** Labels a request by its method and its path or route. */
export const http: Convention = {
  name: 'http',
  protocol: 'http',
  peer: 'service',
  renamed: { 'http.request.method': ['http.method'], 'url.full': ['http.url'] },
  normalize(attributes) {
    readSpringTags(attributes);
    const original = attributes['http.request.method_original'];
    if (original !== undefined && attributes['http.request.method'] === '_OTHER')
      attributes['http.request.method'] = String(original).toUpperCase();
    const status = Number(attributes['http.response.status_code'] ?? attributes['http.status_code']);
    if (Number.isInteger(status)) attributes['http.response.status_code'] = status;
    readTarget(attributes);
  },
  recognizes: (attributes) => (attributes['http.request.method'] ?? '') !== '',
  labels(attributes) {
    const method = String(attributes['http.request.method']).toUpperCase();
    // Django's routes have no leading slash.
    const paths = allTexts(attributes, ['url.path', 'http.route', 'url.template']);
    if (paths.length === 0) return allTexts(attributes, ['url.full']).map((address) => `${method} ${address}`);
    const methods = attributes['http.request.method_original'] === undefined ? [method] : [method, '_OTHER'];
    const requests: string[] = [];
    for (const one of methods)
      for (const path of paths) requests.push(`${one} ${path.startsWith('/') ? '' : '/'}${path}`);
    return requests.concat(paths);
  },
  effect: (attributes) =>
    effectOfRequest(
      String(attributes['http.request.method']).toUpperCase(),
      firstText(attributes, ['url.path', 'http.route', 'url.template']) ?? '',
    ),
  status(attributes) {
    const code = attributes['http.response.status_code'];
    return typeof code === 'number' && code > 0 ? { code, label: String(code) } : undefined;
  },
  targetIn: secondWord,
  isCommand: (word) => /^(?:get|post|put|patch|delete|head|options)$/iu.test(word),
  hasNoReply: (attributes) => attributes['http.response.status_code'] === undefined,
};

function readSpringTags(attributes: Record<string, Attribute>): void {
  const { method, uri, status, outcome } = attributes;
  if (method === undefined || typeof uri !== 'string' || (outcome ?? attributes['url.full']) === undefined) return;
  attributes['http.request.method'] ??= method;
  // Without a route, `uri` holds a word such as `UNKNOWN`. Without a response, so does `status`.
  if (uri.startsWith('/')) attributes['http.route'] ??= uri;
  if (/^\d{3}$/u.test(String(status))) attributes['http.response.status_code'] ??= Number(status);
  const host = attributes['client.name'];
  if (host !== undefined && host !== 'none') attributes['server.address'] ??= host;
}

function readTarget(attributes: Record<string, Attribute>): void {
  const recorded = attributes['url.query'];
  // Node's `fetch` instrumentation includes the question mark in the query, so remove it.
  if (typeof recorded === 'string' && recorded.startsWith('?')) attributes['url.query'] = recorded.slice(1);
  if (attributes['url.path'] !== undefined) return;
  const target = firstText(attributes, ['http.target', 'url.full', 'http.path']);
  if (target === undefined) return;
  const { path, query } = urlParts(target);
  if (path !== undefined) attributes['url.path'] = path;
  if (query !== undefined) attributes['url.query'] = query;
}
