// Ordinary OpenTelemetry set-up. The SDK reads its endpoint and protocol from the OTEL_* variables.
import { HttpInstrumentation } from '@opentelemetry/instrumentation-http';
import { envDetector, serviceInstanceIdDetector } from '@opentelemetry/resources';
import { NodeSDK } from '@opentelemetry/sdk-node';
import { createRequire, syncBuiltinESMExports } from 'node:module';

process.env['OTEL_METRICS_EXPORTER'] = 'none';
process.env['OTEL_LOGS_EXPORTER'] = 'none';

// Only the service that has a database pays for loading this.
const database =
  process.env['DATABASE_URL'] === undefined
    ? []
    : [new (await import('@opentelemetry/instrumentation-pg')).PgInstrumentation()];

export const sdk = new NodeSDK({
  instrumentations: [new HttpInstrumentation(), ...database],
  // No cloud detectors: they would query metadata servers.
  resourceDetectors: [envDetector, serviceInstanceIdDetector],
});

if ((process.env['OTEL_EXPORTER_OTLP_ENDPOINT'] ?? process.env['OTEL_EXPORTER_OTLP_TRACES_ENDPOINT']) !== undefined)
  sdk.start();

// The instrumentation patches modules when they are required. This passes the patch on to ES modules.
createRequire(import.meta.url)('node:http');
syncBuiltinESMExports();
