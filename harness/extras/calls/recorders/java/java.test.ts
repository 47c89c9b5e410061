import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { createResource, type Span, type SpanAttributes } from '../../../../sources/span-files/span.ts';
import { callTrees } from '../testing/call-trees.ts';
import { TEST_PATTERN, type CallsRecord, type RecordingPlan } from '../protocol.ts';
import { expectResults, readResults } from '../run-results.ts';
import { findClasses } from './classes.ts';
import { startJavaRecorder } from './index.ts';
import { createRecording } from './recording.ts';
import { javaEnvironment, writeSettings } from './settings.ts';
import { AGENT_VERSION, buildExtension, fetchAgent } from './toolchain.ts';

const temporary = mkdtempSync(join(tmpdir(), 'asdrawn-java-'));
afterAll(() => {
  rmSync(temporary, { recursive: true });
});

const MAIN = 'src/main/java/shop';
const SOURCES = {
  [`${MAIN}/Checkout.java`]: 'package shop; public class Checkout { class Inner {} }',
  [`${MAIN}/Store.java`]: 'package shop; public interface Store {}',
  [`${MAIN}/Orders.java`]: 'package shop; interface Orders extends JpaRepository<Order, Long> {}',
  'src/test/java/shop/CheckoutTest.java': 'package shop; class CheckoutTest {}',
};

function project(files: Record<string, string> = SOURCES): RecordingPlan {
  const root = mkdtempSync(join(temporary, 'project-'));
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
    if (text.startsWith('#!')) chmodSync(join(root, file), 0o755);
  }
  const folder = mkdtempSync(join(temporary, 'records-'));
  const participants = [`${MAIN}/Checkout.java`, `${MAIN}/Store.java`];
  return {
    root,
    folder,
    files: participants,
    functions: ['save'],
    objects: [],
    testPattern: TEST_PATTERN,
    repeatsMax: 20,
    callsMax: 9,
  };
}

describe('classes', () => {
  const rolesOf = async (files: Record<string, string>) =>
    Object.fromEntries([...(await findClasses(project(files)))].map(([name, { role }]) => [name, role]));

  test('are named by their package, and not by comments, strings or nested classes', async () => {
    const text = `/* package old; class Old */ package other.place;
      @Import({A.class}) @Named("class Fake {") class First { char c = '{'; class Nested {} String s = """
      }"""; } // class Gone
      record Second(int x) {}`;
    expect(await rolesOf({ [`${MAIN}/First.java`]: text })).toEqual({
      'other.place.First': 'SOURCE',
      'other.place.Second': 'SOURCE',
    });
  });

  test('play a participant that they implement or extend, but not one that they only mention', async () => {
    expect(
      await rolesOf({
        [`${MAIN}/Store.java`]: 'interface Store {}',
        [`${MAIN}/A.java`]: 'class Cached extends SqlStore {} class SqlStore implements Closeable, shop.Store {}',
        [`${MAIN}/B.java`]: 'class Stores extends Pool<List<Store>> {} record Holder(Store store) {}',
        'src/test/java/Fake.java': 'class Fake implements Store {}',
      }),
    ).toEqual({
      ...{ Store: 'PARTICIPANT', SqlStore: 'PARTICIPANT', Cached: 'PARTICIPANT' },
      ...{ Stores: 'SOURCE', Holder: 'SOURCE', Fake: 'TEST' },
    });
  });

  test('are tests by their source set, and build output is not read', async () => {
    expect(
      await rolesOf({
        'pom.xml': '',
        'target/generated/A.java': 'class A {}',
        'src/main/java/build/spec/B.java': 'class B {}',
        'api/src/integrationTest/java/C.java': 'class C {}',
      }),
    ).toEqual({ B: 'SOURCE', C: 'TEST' });
  });
});

test('a test has failed unless its JVM says that it passed', async () => {
  const plan = project();
  const results = ['pays\tpassed', 'throws\tfailed', 'exits\tstarted'].map((one) => `test\tshop.CheckoutTest ${one}\n`);
  writeFileSync(join(plan.folder, '1-1.jvm'), `${results.join('')}spans\t0\n`);
  await expectResults(plan.folder);
  await createRecording(plan, await findClasses(plan), plan.folder).finish();
  const failed = ['exits', 'throws'].map((name) => `src/test/java/shop/CheckoutTest.java#CheckoutTest.${name}`);
  expect(await readResults(plan.folder)).toEqual({ failed, passedCount: 1, losses: [], skipped: [] });
});

describe('settings', () => {
  test("keep the user's options, after the launcher", () => {
    const env = { JAVA_TOOL_OPTIONS: '-javaagent:own.jar', GRADLE_OPTS: '-Xmx1g', OTEL_EXPORTER_OTLP_ENDPOINT: 'URL' };
    expect(javaEnvironment(env, '/a b')).toEqual({
      ...env,
      JAVA_TOOL_OPTIONS: '"-javaagent:/a b/recorder.jar=URL,/a b" -javaagent:own.jar',
      GRADLE_OPTS: '-Xmx1g -Dorg.gradle.daemon=false',
    });
  });

  test('name the classes and functions, and turn off other signals and cloud detectors', async () => {
    const plan = project();
    await writeSettings(plan.folder, { ...plan, functions: ['save', 'two\nlines'] }, await findClasses(plan));
    const read = (name: string) => readFileSync(join(plan.folder, `${name}.tsv`), 'utf8');
    expect(read('functions')).toBe('save\t\n');
    expect(read('roles')).toContain('shop.Checkout\tPARTICIPANT\n');
    for (const signal of ['metrics', 'logs']) expect(read('export')).toContain(`otel.${signal}.exporter\tnone`);
    for (const cloud of ['aws', 'azure', 'gcp']) expect(read('export')).toContain(`${cloud}.enabled\tfalse`);
  });
});

describe('the agent', () => {
  const JAR = `opentelemetry-javaagent-${AGENT_VERSION}.jar`;
  const fetchIn = async (files: Record<string, string>, settings: (root: string) => NodeJS.ProcessEnv = () => ({})) => {
    const { root, folder } = project(files);
    const failure = await fetchAgent({ root, folder, env: { HOME: root, PATH: join(root, 'bin'), ...settings(root) } });
    return failure?.message ?? readFileSync(join(folder, 'agent.jar'), 'utf8').trim();
  };
  const cached = {
    [`.m2/repository/io/opentelemetry/javaagent/opentelemetry-javaagent/${AGENT_VERSION}/${JAR}`]: 'm2',
  };
  const maven = (name: string) => `#!/bin/sh\nto=\${6#*=}; /bin/mkdir "$to"; echo ${name} >"$to/${JAR}"`;
  const broken = '#!/bin/sh\necho "[ERROR] no network"; exit 1';

  test("comes from the setting, then from the build tool's cache", async () => {
    const files = { ...cached, 'own.jar': 'own' };
    expect(await fetchIn(files, (root) => ({ ASDRAWN_JAVA_AGENT: join(root, 'own.jar') }))).toBe('own');
    expect(await fetchIn(files)).toBe('m2');
  });

  test('is downloaded by the wrapper, or by the installed tool if the wrapper fails', async () => {
    expect(await fetchIn({ 'pom.xml': '', mvnw: maven('wrapper'), 'bin/mvn': maven('mvn') })).toBe('wrapper');
    expect(await fetchIn({ 'pom.xml': '', mvnw: broken, 'bin/mvn': maven('mvn') })).toBe('mvn');
  });

  test('is reported with what each tool said if none can download it', async () => {
    expect(await fetchIn({ 'pom.xml': '', 'bin/mvn': broken })).toMatch(
      /mvn failed \(.ERROR. no network\); cannot run gradle/,
    );
  });

  test.each([
    ['missing.jar', /cannot read the Java agent/, /ASDRAWN_JAVA_AGENT/],
    ['own.jar', /cannot compile the Java recorder: cannot run jar/, /JAVA_HOME/],
  ])('%s without a JDK is a problem with a hint', async (jar, message, hint) => {
    const plan = project({ 'own.jar': '' });
    const result = await startJavaRecorder(plan, {
      env: { HOME: plan.root, PATH: plan.root, ASDRAWN_JAVA_AGENT: join(plan.root, jar) },
    });
    expect(result).toMatchObject({
      problem: { code: 'CLI452', message: expect.stringMatching(message), hint: expect.stringMatching(hint) },
    });
  });

  test('has its extension compiled once, and again for another agent', async () => {
    const { root } = project({
      'bin/javac':
        '#!/bin/sh\n/bin/mkdir -p recorder/asdrawn/extension; case "$*" in *Launcher.java) echo once >>"$HOME/compiled" ;; esac',
      'bin/jar': '#!/bin/sh\nif [ "$2" = xf ]; then /bin/mkdir inst; else echo jar >"$3"; fi',
    });
    for (const agent of ['one', 'one', 'another']) {
      const folder = mkdtempSync(join(temporary, 'java-'));
      writeFileSync(join(folder, 'agent.jar'), agent);
      expect(await buildExtension({ root, folder, env: { HOME: root, JAVA_HOME: root } })).toBeUndefined();
      expect(readdirSync(folder)).toEqual(expect.arrayContaining(['recorder.jar', 'extension.jar']));
    }
    expect(readFileSync(join(root, 'compiled'), 'utf8')).toBe('once\nonce\n');
  });

  test('is not needed if no participant is in Java, and its absence does not stop other languages', async () => {
    const env = { ASDRAWN_JAVA_AGENT: 'missing.jar' };
    const [without, mixed] = [
      { ...project(), files: ['app.js'] },
      { ...project(), files: ['app.js', 'Main.java'] },
    ];
    expect(await startJavaRecorder(without, { env })).toBeUndefined();
    expect(readdirSync(without.folder)).toEqual([]);
    expect(await startJavaRecorder(mixed, { env })).toBeUndefined();
    expect(callTrees(mixed.folder)).toEqual([expect.stringMatching(/^gap: Main.java: cannot read the Java agent/)]);
  });
});

describe('a recording', () => {
  const JVM = { 'asdrawn.java.jvm': '/somewhere/7-1.jvm' };
  /** A span's ID is its path in the tree, such as `12` for the second child of `1`. Short keys are the extension's. */
  function span(id: string, fields: Record<string, string>, rest: Partial<Span> = {}): Span {
    const attributes: SpanAttributes = Object.fromEntries(
      Object.entries(fields).map(([key, value]) => [key.includes('.') ? key : `asdrawn.java.${key}`, value]),
    );
    const startMs = Number(id.padEnd(4, '0'));
    return {
      ...{ traceId: id[0]!, spanId: id, parentSpanId: id.slice(0, -1) || undefined, name: '', kind: 'internal' },
      ...{ startMs, endMs: startMs + 10 ** (4 - id.length) - 1, status: 'unset', attributes, links: [] },
      ...{ resource: createResource(JVM), scope: '', source: '', line: 1, ...rest },
    };
  }
  const place = { name: 'place', types: 'shop.Checkout java.lang.Object', body: 'shop.Checkout 5' };
  const inTest = { test: 'shop.CheckoutTest$Inner places' };
  const save = { name: 'save', site: 'shop.Checkout 6 shop.Store', types: 'shop.Store' };
  const sql = { 'db.system': 'h2', 'db.statement': 'INSERT INTO orders' };
  const repository = { 'code.namespace': 'shop.Orders', 'code.function': 'save' };
  const springData = { scope: 'io.opentelemetry.spring-data-1.8' };

  async function record(spans: readonly Span[], status: string | null = `spans\t${spans.length}\n`, plan = project()) {
    if (status !== null) writeFileSync(join(plan.folder, '7-1.jvm'), status);
    const recording = createRecording(plan, await findClasses(plan), plan.folder);
    const isClaimed = recording.claim([...spans].reverse());
    recording.claim(spans.slice(0, 1));
    await recording.finish();
    const files = readdirSync(plan.folder).filter((file) => file.endsWith('.ndjson'));
    const records = files.flatMap((file) => readFileSync(join(plan.folder, file), 'utf8').trim().split('\n'));
    return {
      isClaimed,
      trees: callTrees(plan.folder),
      records: records.map((line) => JSON.parse(line) as CallsRecord),
    };
  }

  test('has requests, functions, mocks and errors, with their test', async () => {
    const request = { 'http.request.method': 'POST', 'url.path': '/orders', 'url.query': 'a=1' };
    const mock = 'shop.Store$MockitoMock$x shop.Store org.mockito.internal.MockAccess';
    const { isClaimed, trees, records } = await record([
      span('1', { ...inTest, ...request, 'http.response.status_code': '500' }, { kind: 'server', status: 'error' }),
      span('11', place),
      span('111', { ...save, types: mock, mock: 'true', error: 'shop.Store$FullException' }),
      span('2', { ...place, test: 'setup' }),
    ]);
    expect(isClaimed).toBe(true);
    expect(trees).toEqual([
      '[CheckoutTest.Inner.places] server POST /orders?a=1 500',
      '  Checkout.place at Checkout.java:5',
      '    Store.save from Checkout.java:6 mock throws FullException',
      '[set-up] Checkout.place at Checkout.java:5',
    ]);
    expect(records[0]).toEqual({ kind: 'process', language: 'java', pid: 7 });
    expect(records).toContainEqual(expect.objectContaining({ receiver: ['Store'], module: `${MAIN}/Store.java` }));
    expect(records).toContainEqual(expect.objectContaining({ name: 'set-up', isSetup: true }));
  });

  test('has one call to a repository, with or without a call site, and its SQL below it', async () => {
    const orders = { ...save, site: 'shop.Checkout 6 shop.Orders', types: 'shop.Orders org.data.JpaRepository' };
    const { trees } = await record([
      span('1', { ...place, test: 'none' }),
      ...[span('11', orders), span('111', repository, springData), span('1111', sql)],
      ...[span('12', repository, springData), span('121', sql)],
    ]);
    expect(trees).toEqual([
      'Checkout.place at Checkout.java:5',
      '  Orders,JpaRepository.save from Checkout.java:6 in org.data',
      '    execute in h2 INSERT INTO orders',
      '  Orders.save in org.springframework.data',
      '    execute in h2 INSERT INTO orders',
    ]);
  });

  test("leaves out a test's own statements, repository calls and requests", async () => {
    const { trees } = await record([
      ...[span('1', { ...inTest, ...repository }, springData), span('11', sql)],
      span('2', { ...inTest, 'http.request.method': 'GET', 'url.full': 'http://a/' }, { kind: 'client' }),
      span('21', place),
    ]);
    expect(trees).toEqual(['[CheckoutTest.Inner.places] Checkout.place at Checkout.java:5']);
  });

  test('has the calls of a test outside a span that was current when the test began', async () => {
    const { trees } = await record([
      ...[span('1', { ...place, test: 'setup' }), span('11', save)],
      ...[span('12', { ...place, ...inTest, detached: 'true' }), span('121', save)],
    ]);
    expect(trees).toEqual([
      '[set-up] Checkout.place at Checkout.java:5',
      '  Store.save from Checkout.java:6',
      '[CheckoutTest.Inner.places] Checkout.place at Checkout.java:5',
      '  Store.save from Checkout.java:6',
    ]);
  });

  test('joins a call site to its method on another thread, but keeps a recursive call', async () => {
    const body = { name: 'save', types: 'shop.Store', body: 'shop.Store 3' };
    const { trees, records } = await record([
      span('1', { ...place, test: 'none' }),
      ...[span('11', save), span('111', body, { endMs: 5000 })],
      ...[span('12', { ...save, ...body }), span('121', body)],
    ]);
    expect(trees.slice(1)).toEqual([
      '  Store.save at Store.java:3 from Checkout.java:6',
      '  Store.save at Store.java:3 from Checkout.java:6',
      '    Store.save at Store.java:3',
    ]);
    expect(records).toContainEqual(expect.objectContaining({ start: 1_100_000, end: 5_000_000 }));
  });

  test('has the time of a hand-off, the results that nothing used, and the jobs that never ran', async () => {
    const ours = { scope: 'asdrawn' };
    const { trees, records } = await record([
      span('1', { ...place, test: 'none' }),
      ...[span('11', {}, ours), span('111', save), span('12', { unfollowed: 'shop.Checkout 9 save' }, ours)],
      ...[span('13', { ...save, dropped: 'future' }), span('14', { ...save, dropped: 'lazy' })],
    ]);
    expect(trees.slice(1, 4)).toEqual(
      ['handed off', 'not awaited', 'unsent'].map((state) => `  Store.save from Checkout.java:6 ${state}`),
    );
    expect(records).toContainEqual(expect.objectContaining({ handedOff: 1_100_000, start: 1_110_000 }));
    expect(records).toContainEqual({
      ...{ kind: 'gap', call: 1, name: 'save' },
      reason: expect.stringContaining(`${MAIN}/Checkout.java:9`),
    });
  });

  test('has distinct, nested times for calls within one microsecond, and no end for an open call', async () => {
    const instant = { startMs: 1, endMs: 1 };
    const { records } = await record([
      span('1', { ...place, test: 'none' }, instant),
      span('11', save, instant),
      span('12', { ...save, open: 'true' }),
    ]);
    const times = records.filter((one) => one.kind === 'call').map(({ start, end }) => [start, end] as const);
    expect(times.sort(([a], [b]) => a - b)).toEqual([
      [1000, 1003],
      [1001, 1002],
      [1_200_000, undefined],
    ]);
  });

  test("does not claim another SDK's spans, or those of the project's own agent, whose calls it records", async () => {
    const root = { ...place, test: 'none' };
    expect(await record([span('1', root, { resource: createResource({}) })], 'spans\t0')).toMatchObject({
      isClaimed: false,
      trees: [],
    });
    const resource = createResource({ ...JVM, 'asdrawn.java.shared': true });
    expect(await record([span('1', root, { resource })])).toMatchObject({
      isClaimed: false,
      trees: ['Checkout.place at Checkout.java:5'],
    });
  });

  test.each([
    ['spans\t3', { reason: 'Java process 7 lost 2 of its 3 spans' }],
    ['', { reason: expect.stringContaining('Java process 7 was killed') }],
    ['error\tBoom', { reason: 'Java process 7 cannot be recorded: Boom' }],
    [
      'class\tToo large\tshop.Store$1\nspans\t1',
      { reason: 'shop.Store$1 cannot be recorded: Too large', file: `${MAIN}/Store.java` },
    ],
  ])('has a gap for the status %j', async (status, gap) => {
    const { records } = await record([span('1', { ...place, test: 'none' })], status);
    expect(records.filter(({ kind }) => kind === 'gap')).toEqual([{ kind: 'gap', ...gap }]);
  });

  test('names a test that ran without making a call', async () => {
    const { records } = await record([], 'test\tshop.SumTest adds\nspans\t0\n');
    expect(records.filter(({ kind }) => kind === 'test')).toMatchObject([{ name: 'SumTest.adds' }]);
  });

  test('has a gap in only the calls that are too large or lack their parent', async () => {
    const root = { ...place, test: 'none' };
    const { records } = await record([
      span('31', place),
      span('21', { ...save, full: 'true' }),
      span('2', root),
      span('1', root),
    ]);
    expect(records.filter((one) => one.kind === 'gap').sort((a, b) => a.root! - b.root!)).toEqual([
      { kind: 'gap', root: 2, reason: 'a call has more than 9 calls below it (raise --max-nested-calls)' },
      { kind: 'gap', root: 3, reason: 'an enclosing call did not end before its JVM did' },
    ]);
  });

  test('has a gap in a participant of another JVM language', async () => {
    const { records } = await record([], 'spans\t0', {
      ...project(),
      files: ['Cart.kt', `${MAIN}/Store.java`, 'a.py'],
    });
    expect(records.filter(({ kind }) => kind === 'gap')).toEqual([
      { kind: 'gap', file: 'Cart.kt', reason: 'Cart.kt cannot be recorded: of the JVM languages, only Java is' },
    ]);
  });

  test('has a gap in each participant if no JVM was recorded', async () => {
    const { records } = await record([], null);
    expect(records).toEqual(
      ['Checkout', 'Store'].map((name) => ({
        kind: 'gap',
        file: `${MAIN}/${name}.java`,
        reason: expect.stringContaining('--rerun'),
      })),
    );
  });
});
