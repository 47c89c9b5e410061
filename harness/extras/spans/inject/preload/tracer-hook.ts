/** Sees every span that the process starts, through the global object that all copies of the OpenTelemetry API share. */
import type { Attributes } from '../../../../core/operations/index.ts';

const API = Symbol.for('opentelemetry.js.api.1');

export const SPAN_KIND = { server: 1, client: 2, producer: 3, consumer: 4 } as const;
export const STATUS_ERROR = 2;

/** The parts of the SDK's recording span that are read here. */
export interface SdkSpan {
  readonly name: string;
  readonly kind: number;
  readonly attributes: Attributes;
  readonly status: { readonly code: number };
  readonly resource: { readonly attributes: Attributes };
  readonly parentSpanContext?: { readonly spanId: string };
  /** The parent's ID in SDK versions before 2. */
  readonly parentSpanId?: string;
  spanContext(): { readonly traceId: string; readonly spanId: string };
  end: (...args: unknown[]) => unknown;
}

interface Tracer {
  startSpan: (...args: unknown[]) => Partial<SdkSpan>;
}
interface Provider {
  getTracer(name: string): Tracer;
}
interface ProxyProvider {
  setDelegate: (provider: Provider) => void;
}

/** Must run before the application registers its tracer provider. */
export function onSpanStart(listener: (span: SdkSpan) => void): void {
  const patched = new WeakSet<Tracer>();
  const patch = (provider: Provider): void => {
    // Patch the prototype, so that the tracers that instrumentations already hold are affected too.
    const prototype = Object.getPrototypeOf(provider.getTracer('asdrawn')) as Tracer;
    const { startSpan } = prototype;
    if (patched.has(prototype) || typeof startSpan !== 'function') return;
    patched.add(prototype);
    prototype.startSpan = function (...args) {
      const span = startSpan.apply(this, args);
      try {
        if (span.attributes !== undefined && span.resource !== undefined) listener(span as SdkSpan);
      } catch {
        // Ignore errors, so that an SDK whose spans have another shape keeps working. Its calls are reported as not
        // intercepted.
      }
      return span;
    };
  };
  onAssignment(globalThis, API, (api: object) => {
    onAssignment(api, 'trace', (proxy: ProxyProvider) => {
      const { setDelegate } = proxy;
      proxy.setDelegate = function (provider) {
        setDelegate.call(this, provider);
        patch(provider);
      };
    });
  });
}

/** Calls the listener when the property is first assigned. After that it is an ordinary property. */
function onAssignment(owner: object, key: PropertyKey, listener: (value: never) => void): void {
  if (key in owner) return;
  Object.defineProperty(owner, key, {
    configurable: true,
    get: () => undefined,
    set(value: never) {
      Object.defineProperty(owner, key, { value, configurable: true, enumerable: true, writable: true });
      listener(value);
    },
  });
}
