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

/** Many clients, gRPC's among them, send even loopback traffic through a proxy. They differ in which list they read. */
function proxyExemption(url: string, inherited: Environment): Environment {
  if (!Object.keys(inherited).some((name) => /^(?:https?|all|grpc)_proxy$/i.test(name))) return {};
  const host = new URL(url).hostname.replace(/^\[|\]$/g, '');
  // "*" means every host only when it stands alone.
  const withHost = (list = ''): string => (list === '*' ? list : [list, host].filter((part) => part !== '').join(','));
  const { no_proxy: lower, NO_PROXY: upper, no_grpc_proxy: grpc } = inherited;
  return {
    no_proxy: withHost(lower ?? upper),
    NO_PROXY: withHost(upper ?? lower),
    ...(grpc !== undefined && { no_grpc_proxy: withHost(grpc) }),
  };
}
