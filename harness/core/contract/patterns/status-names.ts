/** The names of HTTP and gRPC statuses. */

/** gRPC's error codes. `http` lists the statuses that the same name means in an HTTP API. */
export const GRPC_ERRORS: ReadonlyMap<number, { readonly name: string; readonly http?: readonly number[] }> = new Map([
  // CANCELLED, UNKNOWN, ABORTED, INTERNAL and UNAVAILABLE have no `http` list, because these words are also common
  // values in a successful HTTP response.
  [1, { name: 'CANCELLED' }],
  [2, { name: 'UNKNOWN' }],
  [3, { name: 'INVALID_ARGUMENT', http: [400, 422] }],
  [4, { name: 'DEADLINE_EXCEEDED', http: [408, 504] }],
  [5, { name: 'NOT_FOUND', http: [404] }],
  [6, { name: 'ALREADY_EXISTS', http: [409] }],
  [7, { name: 'PERMISSION_DENIED', http: [403] }],
  [8, { name: 'RESOURCE_EXHAUSTED', http: [429] }],
  [9, { name: 'FAILED_PRECONDITION', http: [400, 412] }],
  [10, { name: 'ABORTED' }],
  [11, { name: 'OUT_OF_RANGE', http: [400, 416] }],
  [12, { name: 'UNIMPLEMENTED', http: [501] }],
  [13, { name: 'INTERNAL' }],
  [14, { name: 'UNAVAILABLE' }],
  [15, { name: 'DATA_LOSS', http: [500] }],
  [16, { name: 'UNAUTHENTICATED', http: [401] }],
]);

/** By gRPC code without an `http` list: the HTTP status that gateways give it. */
export const GATEWAY_STATUSES: ReadonlyMap<number, number> = new Map([
  [1, 499],
  [2, 500],
  [10, 409],
  [13, 500],
  [14, 503],
]);

/** Common HTTP reason phrases, in lower case. */
export const REASON_PHRASES: ReadonlyMap<string, number> = new Map([
  ['switching protocols', 101],
  ['ok', 200],
  ['created', 201],
  ['accepted', 202],
  ['no content', 204],
  ['partial content', 206],
  ['moved permanently', 301],
  ['found', 302],
  ['see other', 303],
  ['not modified', 304],
  ['temporary redirect', 307],
  ['permanent redirect', 308],
  ['bad request', 400],
  ['unauthorized', 401],
  ['payment required', 402],
  ['forbidden', 403],
  ['not found', 404],
  ['method not allowed', 405],
  ['not acceptable', 406],
  ['request timeout', 408],
  ['conflict', 409],
  ['gone', 410],
  ['precondition failed', 412],
  ['payload too large', 413],
  ['unsupported media type', 415],
  ['unprocessable entity', 422],
  ['unprocessable content', 422],
  ['locked', 423],
  ['too many requests', 429],
  ['internal server error', 500],
  ['not implemented', 501],
  ['bad gateway', 502],
  ['service unavailable', 503],
  ['gateway timeout', 504],
]);

/** The HTTP status that has this reason phrase. */
export const statusOfPhrase = (text: string): number | undefined =>
  REASON_PHRASES.get(text.trim().toLowerCase().replaceAll('_', ' '));
