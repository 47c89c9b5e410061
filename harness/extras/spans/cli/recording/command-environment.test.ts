import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { exporterEnvironment, type Environment } from '../../receiver/index.ts';
import { commandEnvironment } from './command-environment.ts';
import { noSpansHint } from './sdk-hints.ts';

const RECEIVER = 'http://127.0.0.1:4318';
const BACKEND = 'https://backend.example';
const folder = mkdtempSync(join(tmpdir(), 'asdrawn-test-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

const prepare = (inherited: Environment, command = ['true']) =>
  commandEnvironment(command, exporterEnvironment(RECEIVER, inherited), inherited);

test('no signal keeps its backend, its credentials or a vendor exporter', async () => {
  const { env } = await prepare({
    OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: BACKEND,
    OTEL_EXPORTER_OTLP_LOGS_ENDPOINT: BACKEND,
    OTEL_EXPORTER_OTLP_PROFILES_ENDPOINT: BACKEND,
    OTEL_EXPORTER_OTLP_HEADERS: 'key=backend',
    OTEL_EXPORTER_OTLP_TRACES_HEADERS: 'key=backend',
    OTEL_EXPORTER_OTLP_CERTIFICATE: 'backend.pem',
    OTEL_METRICS_EXPORTER: 'prometheus,backend_monitoring',
    OTEL_LOGS_EXPORTER: 'backend_logging',
  });
  expect(JSON.stringify(env)).not.toContain('backend');
  expect(env).toMatchObject({ OTEL_METRICS_EXPORTER: 'prometheus', OTEL_LOGS_EXPORTER: 'none' });
});

test.each([
  [{}, {}],
  [{ http_proxy: BACKEND }, { no_proxy: '127.0.0.1', NO_PROXY: '127.0.0.1' }],
  [
    { HTTPS_PROXY: BACKEND, NO_PROXY: 'a', no_grpc_proxy: 'b' },
    { no_proxy: 'a,127.0.0.1', NO_PROXY: 'a,127.0.0.1', no_grpc_proxy: 'b,127.0.0.1' },
  ],
  [
    { http_proxy: 'http://localhost:8888', no_proxy: 'a' },
    { no_proxy: 'a,127.0.0.1:4318', NO_PROXY: 'a,127.0.0.1:4318', no_grpc_proxy: 'a,127.0.0.1' },
  ],
  [
    { grpc_proxy: BACKEND, no_proxy: '*' },
    { no_proxy: '*', NO_PROXY: '*' },
  ],
])('with %j, exports bypass the proxy', async (inherited, expected) => {
  const { env } = await prepare(inherited);
  expect(Object.fromEntries(Object.entries(env).filter(([name]) => /^no_/i.test(name)))).toEqual(expected);
});

const OURS = '{ otlp_http: { endpoint: "${OTEL_EXPORTER_OTLP_ENDPOINT:-http://localhost:4318}/v1/traces" } }';
test.each([
  [false, `{ otlp_http: { endpoint: "${BACKEND}" } }`, '{ console: }'],
  [false, OURS, `{ otlp_grpc: { endpoint: "${BACKEND}" } }`],
  [false, OURS, '{ otlp_http: }'],
  [false, OURS, '{ unclosed'],
  [true, OURS, '{ console: }'],
])('an SDK config file is kept only if it exports to the receiver alone: %s for %s and %s', async (isKept, a, b) => {
  const file = join(folder, 'otel.yaml');
  writeFileSync(
    file,
    `tracer_provider: { processors: [batch: { exporter: ${a} }] }\nmeter_provider: { readers: [periodic: { exporter: ${b} }] }`,
  );
  for (const name of ['OTEL_CONFIG_FILE', 'OTEL_EXPERIMENTAL_CONFIG_FILE']) {
    const { env, warnings } = await prepare({ [name]: file });
    expect([env[name], warnings.map(({ code }) => code)]).toEqual(isKept ? [file, []] : [undefined, ['CLI416']]);
  }
});

test.each([
  [['http'], 'http/protobuf'],
  [['grpc'], undefined],
  [['grpc', 'http'], undefined],
])('with the Python exporters %j, the protocol is %s', async (exporters, protocol) => {
  const root = join(folder, exporters.join('-'));
  for (const name of exporters)
    mkdirSync(join(root, 'lib/python3.12/site-packages/opentelemetry/exporter/otlp/proto', name), { recursive: true });
  const protocolOf = async (...args: Parameters<typeof prepare>) =>
    (await prepare(...args)).env['OTEL_EXPORTER_OTLP_PROTOCOL'];
  expect(await protocolOf({ VIRTUAL_ENV: root })).toBe(protocol);
  expect(await protocolOf({ PATH: join(root, 'bin') })).toBe(protocol);
  expect(await protocolOf({}, ['sh', '-c', `X=1 ${root}/bin/pytest -q`])).toBe(protocol);
  expect(await protocolOf({ VIRTUAL_ENV: root, OTEL_EXPORTER_OTLP_PROTOCOL: 'grpc' })).toBe('grpc');
});

test.each([
  ['npm test', [], 'Node.js'],
  ['.venv/bin/pytest -q', ['package.json'], 'Python'],
  ['cd api && ./gradlew test', [], 'Java'],
  ['go test ./...', [], 'Go'],
  ['C:\\tools\\dotnet.exe test', [], '.NET'],
  ['bundle exec rspec', [], 'Ruby'],
  ['vendor/bin/phpunit', [], 'PHP'],
  ['docker compose run tests pytest', [], 'containers'],
  ['make test', ['Makefile', 'go.mod'], 'Go'],
  ['make test', ['package.json', 'go.mod'], 'start the OpenTelemetry SDK'],
])('without spans, the hint for %s in a folder with %j is about %s', (line, files, subject) => {
  expect(noSpansHint(['sh', '-c', line], files).replace(/^for /, '').slice(0, subject.length)).toBe(subject);
});
