import type { startProxy as start } from './proxy/proxy.ts';
import type { Capture, CaptureOptions } from './session.ts';

export { withPreload } from './node-options.ts';
export { preloadPath } from './preload-path.ts';
export type { ProxiedCall, RunningProxy } from './proxy/proxy.ts';
export { isHttpTarget, parseProxyTarget, tcpAddressOf, urlThroughProxy } from './proxy/target.ts';
export type { ProxyTarget } from './proxy/target.ts';
export type { Capture, CaptureOptions, CaptureResult } from './session.ts';

/** Starts a proxy for an HTTP or WebSocket URL on a free port. Its library is loaded only then. */
export const startProxy: typeof start = async (...args) => (await import('./proxy/proxy.ts')).startProxy(...args);

/** Starts to record the exchanges of a command. Most checks do not need this code, so it is loaded only then. */
export const startCapture = async (options: CaptureOptions): Promise<Capture> =>
  (await import('./session.ts')).startCapture(options);
