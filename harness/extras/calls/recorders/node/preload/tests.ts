/** Tracks which test or set-up code is running. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { readFileSync } from 'node:fs';
import { types } from 'node:util';
import { originOf, projectFile } from '../paths.ts';
import { around, guarded, type Outcome } from './guard.ts';
import { plan } from './plan.ts';
import { endSettledCalls } from './library-promises.ts';
import { endEpoch } from './probe.ts';
import { whenSettled } from './promises.ts';
import { logResult } from './run-log.ts';
import { readSharedTest } from './shared-test.ts';
import { flush, write } from './writer.ts';

/** A test or a hook. A hook has no name. */
export interface TestPlace {
  readonly name?: string | undefined;
  readonly path?: string | undefined;
}

interface Stretch extends TestPlace {
  id?: number;
  /** It returned a generator or a lazy thenable, such as a supertest request. It lasts until the next one starts. */
  endsUnseen?: true;
}

/** How a runner has called the function of a test or a hook. */
interface Invocation {
  readonly args: unknown[];
  readonly arity: number;
  readonly isSkipped: () => boolean;
}

export type Callable = (...args: unknown[]) => unknown;

/** A top-level `jest.mock('a', …)`, with the lines that continue it. */
const MODULE_MOCK =
  /^(?:jest|vi)\.(?:mock|doMock|unstable_mockModule)\(\s*(?:import\()?['"`]([^'"`]+).*(?:\r?\n(?:[ \t)}].*)?)*/gm;
/** The statement names its module a second time, as in `jest.requireActual('a')`, or asks for the original. */
const KEEPS_ORIGINAL = /^[^'"`]*.([^'"`]+)[^]*Actual\b.*\1|importOriginal|importActual\(\)|spy: *true/;

const SUBJECT = 'the start or end of a test';
const TEST_VARIABLE = 'ASDRAWN_CALLS_NODE_TEST';

const read = readFileSync;
const { parse } = JSON;
const inheritedText = process.env[TEST_VARIABLE];
const inherited = inheritedText === undefined ? undefined : (JSON.parse(inheritedText) as Stretch);
const storage = new AsyncLocalStorage<Stretch>();
const scopedFunctions = new WeakSet<object>();
const mockedFiles = new Map<string, string[]>();
let running: Stretch[] = [];
let setup: Stretch | undefined;
let shared: { readonly text: string; readonly stretch: Stretch } | undefined;
let setupPaths: readonly string[] = [];
let lastId = 0;

/** Says that a runner is about to load tests. From now on, code outside the tests is set-up. */
export function startSetup(path?: string, setupFiles: readonly string[] = []): void {
  running = [];
  setup = { path };
  setupPaths = setupFiles;
}

export const hasRunner = (): boolean => setup !== undefined;
export const isInTest = (): boolean => running.length > 0;

/**
 * Wraps the function of a test or a hook. It ends when it returns, its promise settles, or it calls its `done`. A test
 * that makes no call is recorded only if it passes, because most runners skip a running test by throwing an error.
 */
export function scoped<T>(body: T, place: TestPlace, isSkipped = (): boolean => false): T {
  if (typeof body !== 'function' || scopedFunctions.has(body)) return body;
  const proxy = new Proxy(body, {
    apply: (target, self, args: unknown[]): unknown =>
      around(
        SUBJECT,
        (): unknown => Reflect.apply(target, self, args),
        (proceed) => {
          runStretch({ ...place }, { args, arity: target.length, isSkipped }, proceed);
        },
      ),
  });
  scopedFunctions.add(proxy);
  return proxy;
}

function runStretch(stretch: Stretch, { args, arity, isSkipped }: Invocation, proceed: () => Outcome): void {
  const finish = guarded(SUBJECT, () => {
    endStretch(stretch);
  });
  const notePass = guarded(SUBJECT, (error?: string) => {
    if (error === undefined && stretch.name !== undefined && !isSkipped()) idOf(stretch);
  });
  startStretch(stretch);
  const done = args.at(-1);
  const takesDone = typeof done === 'function' && arity >= args.length;
  if (takesDone) args[args.length - 1] = beforeEachCall(done, finish);
  const { value, isThrown } = storage.run(stretch, proceed);
  if (isThrown) finish();
  else if (types.isPromise(value)) {
    whenSettled(value, notePass);
    whenSettled(value, finish);
  } else {
    notePass();
    if (isLazy(value)) stretch.endsUnseen = true;
    else if (!takesDone) finish();
  }
}

const isLazy = (value: unknown): boolean =>
  types.isGeneratorObject(value) || (typeof value === 'object' && value !== null && 'then' in value);

function startStretch(stretch: Stretch): void {
  const { name, path = setup?.path } = stretch;
  endEpoch();
  running = [...running.filter(({ endsUnseen }) => !endsUnseen), stretch];
  flush();
  if (name !== undefined) logResult('started', { name, path });
}

function endStretch(stretch: Stretch): void {
  endSettledCalls();
  running = running.filter((other) => other !== stretch);
  flush();
}

/** A server that a hook has started serves the test that is running now. */
function currentStretch(): Stretch | undefined {
  const own = storage.getStore();
  return own !== undefined && running.includes(own) ? own : (running.at(-1) ?? setup ?? inherited ?? shared?.stretch);
}

/** A server without tests of its own calls this for each request, to find the test that another process is running. */
export function followSharedTest(): void {
  if ((setup ?? inherited) !== undefined) return;
  const text = readSharedTest();
  // The file is empty while it is being rewritten.
  if (text === shared?.text || text === '') return;
  shared = text === undefined ? undefined : { text, stretch: parse(text) as Stretch };
}

/** The variable that names the running test to a child. A child of a hook gets none, because it may serve any test. */
export function testVariable(): Record<string, string> {
  const { name, path = setup?.path } = currentStretch() ?? {};
  return name === undefined ? {} : { [TEST_VARIABLE]: JSON.stringify({ name, path }) };
}

/** The ID of the running test or set-up code. */
export function currentTestId(): number | undefined {
  const stretch = currentStretch();
  return stretch && idOf(stretch);
}

/** Writes the record of a test when it is first asked for. */
function idOf(stretch: Stretch): number {
  if (stretch.id !== undefined) return stretch.id;
  stretch.id = ++lastId;
  const path = stretch.path ?? setup?.path;
  const file = path === undefined ? undefined : projectFile(plan, path);
  const mocked = [...setupPaths, ...(path === undefined ? [] : [path])].flatMap(mockedBy);
  write({
    kind: 'test',
    id: stretch.id,
    name: stretch.name ?? 'set-up',
    ...(file !== undefined && { file }),
    ...(stretch.name === undefined && { isSetup: true }),
    ...(mocked.length > 0 && { mocked }),
  });
  return stretch.id;
}

function beforeEachCall<T extends object>(target: T, observe: () => void): T {
  return new Proxy(target, {
    apply(original, self, args: unknown[]): unknown {
      observe();
      return Reflect.apply(original as Callable, self, args);
    },
  });
}

/** The project files that a test file replaces as a whole. */
function mockedBy(path: string): string[] {
  try {
    const files =
      mockedFiles.get(path) ??
      [...read(path, 'utf8').matchAll(MODULE_MOCK)]
        .filter(([statement]) => !KEEPS_ORIGINAL.test(statement))
        .flatMap(([, specifier = '']) => originOf(plan, specifier, path).module ?? []);
    mockedFiles.set(path, files);
    return files;
  } catch {
    return [];
  }
}
