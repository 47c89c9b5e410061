/** Environment variables. An undefined value removes the variable from a child process. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** An SDK that is given one of these files ignores all other variables, and exports to the backend in the file. */
export const SDK_CONFIG_VARIABLES = ['OTEL_CONFIG_FILE', 'OTEL_EXPERIMENTAL_CONFIG_FILE'] as const;

/** Settings for one signal take precedence over the general ones. */
const SIGNAL_SETTING = /^OTEL_EXPORTER_OTLP_[A-Z]+_(?:ENDPOINT|INSECURE|HEADERS)$/;
/** With these, some SDKs use TLS even for an `http:` endpoint. */
const TLS_SETTING = /^OTEL_EXPORTER_OTLP_\w*(?:CERTIFICATE|CLIENT_KEY)$/;
/** Exporters of metrics and logs that send to the receiver, or to no backend at all. */
const LOCAL_EXPORTER = /^(?:otlp\w*|none|console|logging(?:-otlp)?|otlp\/stdout|prometheus)$/;

/**
 * The variables that make an OpenTelemetry SDK send every span to `url` promptly, and nothing to another backend. Spread
 * them over `inherited`. The protocol is left to the SDK, because the receiver serves all three on one port.
 */
export function exporterEnvironment(url: string, inherited: Environment = {}, token?: string): Environment {
  const isInsecure = url.startsWith('http:');
  const overriding = Object.keys(inherited).filter(
    (name) => SIGNAL_SETTING.test(name) || (isInsecure && TLS_SETTING.test(name)),
  );
  return {
    ...Object.fromEntries([...overriding, ...SDK_CONFIG_VARIABLES].map((name) => [name, undefined])),
    OTEL_SDK_DISABLED: 'false',
    OTEL_TRACES_EXPORTER: 'otlp',
    OTEL_METRICS_EXPORTER: localExporters(inherited['OTEL_METRICS_EXPORTER']),
    OTEL_LOGS_EXPORTER: localExporters(inherited['OTEL_LOGS_EXPORTER']),
    OTEL_TRACES_SAMPLER: 'always_on',
    OTEL_EXPORTER_OTLP_ENDPOINT: url,
    OTEL_EXPORTER_OTLP_INSECURE: String(isInsecure),
    OTEL_EXPORTER_OTLP_HEADERS:
      token === undefined ? undefined : `authorization=${encodeURIComponent(`Bearer ${token}`)}`,
    // The defaults (5 s, 2,048 spans) lose spans in short or busy test runs.
    OTEL_BSP_SCHEDULE_DELAY: inherited['OTEL_BSP_SCHEDULE_DELAY'] ?? '100',
    OTEL_BSP_MAX_QUEUE_SIZE: inherited['OTEL_BSP_MAX_QUEUE_SIZE'] ?? '65536',
    // Cloud resource detectors delay the first export until their network requests time out.
    OTEL_NODE_RESOURCE_DETECTORS: inherited['OTEL_NODE_RESOURCE_DETECTORS'] ?? 'env,host,os,process,serviceinstance',
    ...proxyExemption(url, inherited),
  };
}

function localExporters(list: string | undefined): string | undefined {
  if (list === undefined || list === '') return list;
  const local = list.split(',').filter((name) => LOCAL_EXPORTER.test(name.trim()));
  return local.length === 0 ? 'none' : local.join(',');
}

const LOCAL_PROXY = /^(?:\w+:\/\/)?(?:[^/]*@)?(?:localhost|127\.[\d.]+|0\.0\.0\.0|\[::1\])(?:[:/]|$)/i;

/**
 * Keeps requests to one of our own servers away from the user's proxy. Many clients, gRPC's among them, send even
 * loopback traffic through a proxy. They differ in which list they read.
 */
export function proxyExemption(url: string, inherited: Environment): Environment {
  const proxies = Object.entries(inherited).filter(([name]) => /^(?:https?|all|grpc)_proxy$/i.test(name));
  if (proxies.length === 0) return {};
  const { host: address, hostname } = new URL(url);
  const host = hostname.replace(/^\[|\]$/g, '');
  // A proxy on this machine may be a mock that must get the other loopback calls, so only our port is exempt from it.
  const isLocal = proxies.some(([, value = '']) => LOCAL_PROXY.test(value));
  // "*" means every host only when it stands alone.
  const withEntry = (list: string | undefined, entry = isLocal ? address : host): string =>
    list === '*' || list?.split(',').includes(entry) === true
      ? list
      : [list ?? '', entry].filter((part) => part !== '').join(',');
  const { no_proxy: lower, NO_PROXY: upper, no_grpc_proxy: grpc } = inherited;
  return {
    no_proxy: withEntry(lower ?? upper),
    NO_PROXY: withEntry(upper ?? lower),
    // gRPC compares no ports.
    ...((grpc !== undefined || isLocal) && { no_grpc_proxy: withEntry(grpc ?? lower ?? upper, host) }),
  };
}
