import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { request as httpRequest, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { TLSSocket } from 'node:tls';
import request from 'supertest';
import { runProgram } from '../../../harness/cli/index.ts';
import { PLAIN_START } from '../../../harness/control-plane/scenario-runner/index.ts';
import { captureIo } from '../../../harness/testing/cli/capture-io.ts';
import { podNamed, PODS } from '../../../reference-impl/apiserver/testing/test-server.ts';
import { type Cluster, startCluster } from '../../../reference-impl/cluster.ts';
import { findProgram, freePorts } from '../../../reference-impl/testing/index.ts';
import { writeCertificate, writeKubeconfig } from './cluster/files.ts';

const CREATE = { do: 'create', kind: 'pod', name: 'web' };
const AWAIT = { do: 'await', kind: 'pod', name: 'web', pods: 1, running: 1 };
const TOKEN = 'token-of-the-test';
const dir = mkdtempSync(join(tmpdir(), 'target-'));
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster(PLAIN_START);
  // Another user's pod, with the name that the scenarios use.
  await request(cluster.apiUrl).post(PODS).send(podNamed('web')).expect(201);
});
afterAll(async () => {
  await cluster.stop();
  rmSync(dir, { recursive: true });
});

function written(name: string, text: string) {
  writeFileSync(join(dir, name), text);
  return join(dir, name);
}

async function run(flags: string[], steps: object[] = [CREATE, AWAIT]) {
  const scenario = written('scenario.json', JSON.stringify({ name: 'test', steps }));
  const io = captureIo();
  const code = await runProgram(
    io,
    ['conformance', 'specs/create-pod/diagram.txt', '--scenario', scenario, '--quiet-period=50ms', ...flags],
    '0',
  );
  return { code, text: io.complained() + io.printed() };
}

const result = (code: number, text: RegExp) => ({ code, text: expect.stringMatching(text) });
const target = (of = cluster) => ['--target', of.apiUrl, '--endpoint', of.traceUrl];
const ONE_POD_CONFORMS = result(0, /conforms .* ran once$/m);

async function expectOnlyTheOtherUsersObjects() {
  const list = async (path: string): Promise<unknown> => (await request(cluster.apiUrl).get(path)).body.items;
  expect(await list('/api/v1/namespaces')).toMatchObject([{ metadata: { name: 'default' } }]);
  expect(await list('/api/v1/pods')).toMatchObject([{ metadata: { namespace: 'default', name: 'web' } }]);
}

describe('--target', () => {
  test('checks only its own namespace, and deletes only its own objects', async () => {
    expect(await run(target())).toEqual(ONE_POD_CONFORMS);
    await expectOnlyTheOtherUsersObjects();
  });

  test('names a step that the target rejects, and cleans up', async () => {
    expect(await run(target(), [CREATE, CREATE])).toEqual(result(2, /step 2 .*409/));
    await expectOnlyTheOtherUsersObjects();
  });

  test('finds a planted bug', async () => {
    const buggy = await startCluster({ ...PLAIN_START, mutants: ['reply-before-write'] });
    expect(await run(target(buggy)).finally(() => buggy.stop())).toEqual(result(1, /violates/));
  });

  test('reports steps that it cannot perform, and --sure counts them', async () => {
    const steps = [{ do: 'pause', component: 'scheduler' }, CREATE, { ...AWAIT, running: 0 }];
    expect(await run(target(), steps)).toEqual(result(0, /step 1 \(pause\) was not performed.*\nstep 3 \(await\)/));
    expect((await run([...target(), '--sure'], steps)).code).toBe(3);
  });

  test('a stuck scenario is not reported as conforming', async () => {
    expect(await run([...target(), '--wait-timeout=200ms'], [CREATE, { ...AWAIT, pods: 2 }])).toEqual(
      result(3, /got stuck[^✓]*$/),
    );
  });

  test('--namespace must be empty, is kept, and can be used again', async () => {
    expect(await run([...target(), '--namespace=default'])).toEqual(result(2, /use an empty one/));
    await request(cluster.apiUrl)
      .post('/api/v1/namespaces')
      .send({ metadata: { name: 'mine' } });
    expect(await run([...target(), '--namespace=mine'])).toEqual(ONE_POD_CONFORMS);
    expect(await run([...target(), '--namespace=mine'])).toEqual(ONE_POD_CONFORMS);
    await request(cluster.apiUrl).delete('/api/v1/namespaces/mine').expect(200);
    await expectOnlyTheOtherUsersObjects();
  });

  test('a conforming trace of another run does not pass', async () => {
    const stale = [
      '--trace',
      'tests/control-plane/kubernetes/recordings/1.34/pod-create.audit.jsonl.gz',
      '--bindings=audit',
      '--max-wait=0',
    ];
    expect(await run(['--target', cluster.apiUrl, ...stale])).toEqual(result(2, /KUB208 .*no event in the namespace/));
  });

  test('mistakes in the flags are reported before anything is created', async () => {
    const closed = `http://127.0.0.1:${(await freePorts(1)).join()}`;
    const endpoint = ['--endpoint', cluster.traceUrl];
    expect(await run(endpoint)).toEqual(result(2, /no system was given/));
    expect(await run(['--target', 'nonsense', ...endpoint])).toEqual(result(2, /KUB201/));
    expect(await run(['--target', closed, ...endpoint, '--timeout=2s'])).toEqual(
      result(2, /waiting up to 2 s.*KUB204/s),
    );
    expect(await run(['--target', cluster.apiUrl])).toEqual(result(2, /KUB209/));
    expect(await run(['--target', cluster.apiUrl, '--trace', join(dir, 'absent.log')])).toEqual(
      result(2, /absent\.log/),
    );
    await expectOnlyTheOtherUsersObjects();
  });
});

(findProgram('openssl') === undefined ? describe.skip : describe)('--kubeconfig (needs openssl on PATH)', () => {
  let proxy: Server;
  let url: string;
  /** Answers a request in place of the cluster, if it returns true. */
  let intercept: ((incoming: IncomingMessage, response: ServerResponse) => boolean) | undefined;
  afterEach(() => {
    intercept = undefined;
  });
  const read = (name: string) => readFileSync(join(dir, name));
  const runWith = (file: string, ...flags: string[]) =>
    run(['--kubeconfig', file, '--endpoint', cluster.traceUrl, ...flags]);
  const runAs = (user: object, ...flags: string[]) => runWith(writeKubeconfig(dir, 'test', url, user), ...flags);

  beforeAll(async () => {
    writeCertificate(dir, 'server', '/CN=server');
    writeCertificate(dir, 'client', '/CN=client');
    const tls = {
      key: read('server.key'),
      cert: read('server.crt'),
      ca: read('client.crt'),
      requestCert: true,
      rejectUnauthorized: false,
    };
    const clientFingerprint = new X509Certificate(read('client.crt')).fingerprint;
    proxy = createServer(tls, (incoming, response) => {
      const { method, headers, socket } = incoming;
      if (
        headers.authorization !== `Bearer ${TOKEN}` &&
        !(socket instanceof TLSSocket && socket.getPeerCertificate().fingerprint === clientFingerprint)
      )
        response.writeHead(401).end();
      else if (intercept?.(incoming, response) !== true)
        incoming.pipe(
          httpRequest(cluster.apiUrl + incoming.url!, { method, headers }, (reply) =>
            reply.pipe(response.writeHead(reply.statusCode!)),
          ),
        );
    }).listen(0, '127.0.0.1');
    await once(proxy, 'listening');
    url = `https://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  });
  afterAll(() => {
    proxy.close().closeAllConnections();
  });

  const plugin = {
    command: process.execPath,
    args: ['-p', 'JSON.stringify({ status: { token: process.env.T } })'],
    env: [{ name: 'T', value: TOKEN }],
  };

  test.each([
    ['a token', () => ({ token: TOKEN })],
    ['a token file', () => ({ tokenFile: written('token', `${TOKEN}\n`) })],
    [
      'a client certificate',
      () => ({ 'client-certificate': 'client.crt', 'client-key-data': read('client.key').toString('base64') }),
    ],
    ['a credential plugin', () => ({ exec: plugin })],
    ['a token, beside which no plugin is run', () => ({ token: TOKEN, exec: { command: './absent' } })],
  ])('authenticates with %s', async (_, user) => {
    expect(await runAs(user())).toEqual(ONE_POD_CONFORMS);
  });

  test.each([
    [{ 'client-key': 'absent.key' }, /KUB202 cannot read/],
    [{ 'auth-provider': {} }, /KUB203/],
    [{ token: 'wrong' }, /KUB206/],
    [{ exec: { command: './absent', installHint: 'brew install it' } }, /KUB207 .*not found\nhint: brew install it/],
    [{ exec: { command: process.execPath, args: ['-e', 'console.error("SSO expired")'] } }, /^SSO expired\n.*KUB207/],
  ])('the user %j is reported', async (user, message) => {
    expect(await runAs(user)).toEqual(result(2, message));
  });

  test("a plugin's prompt is shown while it waits, and its output is not", async () => {
    const done = join(dir, 'logged-in');
    const script = `console.error('Open the login page');
      const timer = setInterval(() => fs.existsSync(process.argv[1]) && (clearInterval(timer), console.log(${plugin.args[1]})), 10);`;
    const file = writeKubeconfig(dir, 'test', url, { exec: { ...plugin, args: ['-e', script, done] } });
    const io = captureIo();
    const err = (text: string): void => {
      io.err(text);
      if (text.includes('Open the login page')) writeFileSync(done, '');
    };
    const flags = ['--kubeconfig', file, '--endpoint', cluster.traceUrl, '--namespace=default'];
    await runProgram({ ...io, err }, ['conformance', 'specs/create-pod/diagram.txt', ...flags], '0');
    // Only a request with the token gets this far.
    expect(io.complained()).toContain('use an empty one');
    expect(io.complained()).not.toContain(TOKEN);
  });

  test.each(['utf16le', 'utf16be'])('a kubeconfig in %s is read', async (encoding) => {
    const file = writeKubeconfig(dir, 'test', url, { token: TOKEN });
    const bytes = Buffer.from(`\ufeff${readFileSync(file, 'utf8')}`, 'utf16le');
    writeFileSync(file, encoding === 'utf16be' ? bytes.swap16() : bytes);
    expect(await runWith(file)).toEqual(ONE_POD_CONFORMS);
  });

  test("a user who may not create namespaces gets the context's, if it is empty", async () => {
    const inNamespace = (namespace: string | undefined) => {
      const file = writeKubeconfig(dir, 'test', url, { token: TOKEN });
      const contexts = [{ name: 'test', context: { cluster: 'test', user: 'test', namespace } }];
      writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), contexts }));
      return runWith(file);
    };
    // With the right, a namespace that has other workloads is left alone.
    expect(await inNamespace('default')).toEqual(ONE_POD_CONFORMS);
    intercept = ({ url: path }, response) =>
      path === '/api/v1/namespaces' && response.writeHead(403).end().writableEnded;
    expect(await inNamespace(undefined)).toEqual(result(2, /cannot create a namespace/));
    expect(await inNamespace('default')).toEqual(result(2, /the namespace default has pods/));
    await request(cluster.apiUrl)
      .post('/api/v1/namespaces')
      .send({ metadata: { name: 'team' } });
    expect(await inNamespace('team')).toEqual(ONE_POD_CONFORMS);
    await request(cluster.apiUrl).delete('/api/v1/namespaces/team').expect(200);
  });

  test.each([
    [{}, result(2, /503/)],
    [{ 'retry-after': '0' }, ONE_POD_CONFORMS],
  ])('a 503 is repeated only if it has Retry-After: %j', async (headers, expected) => {
    intercept = ({ method }, response) => {
      if (method !== 'POST') return false;
      intercept = undefined;
      return response.writeHead(503, headers).end().writableEnded;
    };
    expect(await runAs({ token: TOKEN })).toEqual(expected);
  });

  test('an unknown context and an untrusted server are reported', async () => {
    expect(await runAs({}, '--context=other')).toEqual(result(2, /KUB202 .*\nhint: use --context with one of: test/));
    expect(await run(['--target', url, '--endpoint', cluster.traceUrl])).toEqual(result(2, /KUB205/));
  });

  test('invalid YAML is reported without quoting the file', async () => {
    const { text } = await runWith(written('broken', `users:\n  a: ${TOKEN}: [`));
    expect(text).toMatch(/KUB202 .*line 2/);
    expect(text).not.toContain(TOKEN);
  });

  test('a report cannot overwrite the kubeconfig', async () => {
    expect((await runAs({ token: TOKEN }, '--html', join(dir, 'test.kubeconfig'))).code).toBe(2);
    expect(read('test.kubeconfig').toString()).toContain(TOKEN);
  });
});
