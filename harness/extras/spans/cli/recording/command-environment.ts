/** Adapts the receiver's variables to the files that the command will use. */
import { readdir } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { isMap, isScalar, parseDocument, visit } from 'yaml';
import type { Diagnostic } from '../../../../core/base/diagnostics/index.ts';
import { SDK_CONFIG_VARIABLES, type Environment } from '../../receiver/index.ts';
import { exists, readText, warning } from '../../../../cli/files/files.ts';
import { wordsOf } from './sdk-hints.ts';

/** The whole environment of the command, and warnings about settings that were left out. */
export async function commandEnvironment(
  command: readonly string[],
  exporter: Environment,
  inherited: Environment = process.env,
): Promise<{ readonly env: Environment; readonly warnings: readonly Diagnostic[] }> {
  const env = { ...inherited, ...exporter };
  const warnings: Diagnostic[] = [];
  for (const name of SDK_CONFIG_VARIABLES) {
    const file = inherited[name] ?? '';
    if (file === '') continue;
    if (await exportsOnlyToReceiver(file)) env[name] = file;
    else warnings.push(ignoredConfig(name, file));
  }
  // Python's distro chooses gRPC even if only the HTTP exporter is installed, and then exports nothing.
  if (env['OTEL_EXPORTER_OTLP_PROTOCOL'] === undefined && (await hasOnlyPythonHttpExporter(command, inherited)))
    env['OTEL_EXPORTER_OTLP_PROTOCOL'] = 'http/protobuf';
  return { env, warnings };
}

const ignoredConfig = (name: string, file: string): Diagnostic =>
  warning(
    'CLI416',
    file,
    `${name} is not passed to the command, because this file could send test data to another backend`,
    'start the endpoint of every exporter in the file with ${OTEL_EXPORTER_OTLP_ENDPOINT}, or set OTEL_SERVICE_NAME and do without the file',
  );

async function exportsOnlyToReceiver(file: string): Promise<boolean> {
  const text = await readText(file);
  if (typeof text !== 'string') return false;
  const document = parseDocument(text);
  const endpoints: unknown[] = [];
  visit(document, {
    Pair: (_, { key, value }) => {
      if (!isScalar(key) || key.value !== 'exporter') return;
      if (!isMap(value)) endpoints.push(undefined);
      else
        for (const exporter of value.items)
          if (!/^(?:console|prometheus|otlp_file)/.test(String(exporter.key)))
            endpoints.push(isMap(exporter.value) ? exporter.value.get('endpoint') : undefined);
    },
  });
  const isReceiver = (endpoint: unknown): boolean =>
    /^\$\{(?:env:)?OTEL_EXPORTER_OTLP_ENDPOINT[:}]/.test(String(endpoint));
  return document.errors.length === 0 && endpoints.length > 0 && endpoints.every(isReceiver);
}

/** Looks in the first Python environment with an OTLP exporter: the command's, the active one, the project's, or on PATH. */
async function hasOnlyPythonHttpExporter(command: readonly string[], inherited: Environment): Promise<boolean> {
  const { VIRTUAL_ENV, UV_PROJECT_ENVIRONMENT, PATH = '' } = inherited;
  const named = wordsOf(command).filter((word) => /(?:^|[\\/])(?:bin|Scripts)[\\/][^\\/]+$/.test(word));
  const roots = [
    ...named.map((program) => dirname(dirname(program))),
    ...[VIRTUAL_ENV, UV_PROJECT_ENVIRONMENT, '.venv', 'venv'].flatMap((root) => root ?? []),
    ...PATH.split(delimiter).map((folder) => dirname(folder)),
  ];
  for (const root of new Set(roots))
    for (const packages of await sitePackagesOf(root)) {
      const exporters = join(packages, 'opentelemetry/exporter/otlp/proto');
      if (await exists(join(exporters, 'grpc'))) return false;
      if (await exists(join(exporters, 'http'))) return true;
    }
  return false;
}

async function sitePackagesOf(root: string): Promise<readonly string[]> {
  const versions = (await readdir(join(root, 'lib')).catch(() => [])).filter((name) => /^(?:python|pypy)/.test(name));
  return [
    join(root, 'Lib/site-packages'),
    ...versions.flatMap((name) => ['site-packages', 'dist-packages'].map((last) => join(root, 'lib', name, last))),
  ];
}
