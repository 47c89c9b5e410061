/** The settings that `Plan.java` reads, and the variables that make JVMs load the recorder. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { RecordingPlan } from '../protocol.ts';
import type { JavaClasses } from './classes.ts';

/** These override the project's own settings, so that its test data reaches only our receiver. */
const EXPORT = {
  'otel.sdk.disabled': 'false',
  'otel.traces.exporter': 'otlp',
  'otel.metrics.exporter': 'none',
  'otel.logs.exporter': 'none',
  'otel.traces.sampler': 'always_on',
  'otel.exporter.otlp.traces.protocol': 'http/protobuf',
  'otel.bsp.max.queue.size': '262144',
  'otel.attribute.value.length.limit': '65536',
  'otel.resource.providers.aws.enabled': 'false',
  'otel.resource.providers.azure.enabled': 'false',
  'otel.resource.providers.gcp.enabled': 'false',
};

/** Other instrumentation would slow the start, and may change the messages and log entries that tests compare. */
const INSTRUMENTATIONS = [
  ...['executors', 'reactor', 'jdbc', 'r2dbc', 'spring-data'],
  ...['servlet', 'tomcat', 'jetty', 'undertow', 'netty', 'java-http-server', 'spring-webmvc'],
  ...['http-url-connection', 'java-http-client', 'apache-httpclient', 'okhttp', 'jetty-httpclient', 'reactor-netty'],
];

/** For a JVM that has no agent of its own. */
const INSTRUMENTATION = {
  'otel.propagators': 'none',
  'otel.java.enabled.resource.providers': 'io.opentelemetry.sdk.autoconfigure.EnvironmentResourceProvider',
  'otel.instrumentation.common.default-enabled': 'false',
  ...Object.fromEntries(INSTRUMENTATIONS.map((name) => [`otel.instrumentation.${name}.enabled`, 'true'])),
};

/** Writes the settings to `folder`. */
export async function writeSettings(folder: string, plan: RecordingPlan, classes: JavaClasses): Promise<void> {
  const tables = {
    roles: [...classes].map(([name, { role }]) => [name, role]),
    functions: plan.functions.map((name) => [name, '']),
    objects: plan.objects.map((name) => [name, '']),
    prose: [...classes].filter(([, { file }]) => plan.proseFiles?.includes(file)).map(([name]) => [name, '']),
    limits: Object.entries({
      callsMax: String(plan.callsMax),
      repeatsMax: String(plan.repeatsMax),
    }),
    export: Object.entries(EXPORT),
    instrumentation: Object.entries(INSTRUMENTATION),
  };
  for (const [name, rows] of Object.entries(tables)) {
    const lines = rows.filter(([key = '']) => /^\S+$/.test(key)).map((row) => `${row.join('\t')}\n`);
    await writeFile(join(folder, `${name}.tsv`), lines.join(''));
  }
}

/** Adds the launcher, which must start before any agent that the user attaches. */
export function javaEnvironment(env: Readonly<NodeJS.ProcessEnv>, folder: string): NodeJS.ProcessEnv {
  const agent = `-javaagent:${join(folder, 'recorder.jar')}=${env['OTEL_EXPORTER_OTLP_ENDPOINT'] ?? ''},${folder}`;
  return {
    ...env,
    JAVA_TOOL_OPTIONS: [/[\s']/.test(agent) ? `"${agent}"` : agent, env['JAVA_TOOL_OPTIONS'] ?? ''].join(' ').trim(),
    // A daemon would outlive the command, with a launcher that no longer exists.
    GRADLE_OPTS: `${env['GRADLE_OPTS'] ?? ''} -Dorg.gradle.daemon=false`.trim(),
  };
}
