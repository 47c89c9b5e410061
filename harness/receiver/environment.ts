/** Environment variables. An undefined value removes the variable from a child process. */
export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The variables that make an OpenTelemetry SDK send every span to `url` promptly. Spread them over `inherited`.
 * The protocol is left to the SDK, because the receiver serves all three on one port.
 */
export function exporterEnvironment(url: string, inherited: Environment = {}): Environment {
  const isInsecure = String(url.startsWith('http:'));
  return {
    OTEL_SDK_DISABLED: 'false',
    OTEL_TRACES_EXPORTER: 'otlp',
    OTEL_TRACES_SAMPLER: 'always_on',
    OTEL_EXPORTER_OTLP_ENDPOINT: url,
    OTEL_EXPORTER_OTLP_INSECURE: isInsecure,
    // These two would take precedence over the two above.
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: undefined,
    OTEL_EXPORTER_OTLP_TRACES_INSECURE: undefined,
    // The defaults (5 s, 2,048 spans) lose spans in short or busy test runs.
    OTEL_BSP_SCHEDULE_DELAY: inherited['OTEL_BSP_SCHEDULE_DELAY'] ?? '100',
    OTEL_BSP_MAX_QUEUE_SIZE: inherited['OTEL_BSP_MAX_QUEUE_SIZE'] ?? '65536',
    // Cloud resource detectors delay the first export until their network requests time out.
    OTEL_NODE_RESOURCE_DETECTORS: inherited['OTEL_NODE_RESOURCE_DETECTORS'] ?? 'env,host,os,process,serviceinstance',
  };
}
