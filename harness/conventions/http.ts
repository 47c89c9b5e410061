/** HTTP client and server spans. */
import { allTexts, firstText } from './attributes.ts';
import type { Convention } from './convention.ts';

const METHOD_KEYS = ['http.request.method', 'http.method'];

/** Labels a request by its method and its path or route. */
export const http: Convention = {
  name: 'http',
  protocol: 'http',
  peer: 'service',
  recognizes: (attributes) => firstText(attributes, METHOD_KEYS) !== undefined,
  labels(attributes) {
    const method = String(attributes['http.request.method']).toUpperCase();
    const paths = allTexts(attributes, ['url.path', 'http.route', 'url.template']);
    return [...paths.map((path) => `${method} ${path}`), ...paths];
  },
  status(attributes) {
    const code = attributes['http.response.status_code'];
    return typeof code === 'number' && code > 0 ? { code, label: String(code) } : undefined;
  },
  hasNoReply: (attributes) => (attributes['http.response.status_code'] ?? attributes['http.status_code']) === undefined,
};
