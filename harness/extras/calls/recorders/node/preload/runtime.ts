/** The object that rewritten code calls, and the modules that it knows. */
import vm from 'node:vm';
import { RUNTIME, type FunctionInfo, type LoadedModule, type SiteInfo } from '../rewritten.ts';
import { enter, Frame } from './frame.ts';
import { attemptInCall } from './guard.ts';
import { isUnserved, observeClients, readRouteWith, serve, serveFetch } from './http.ts';
import { noteReference } from './owners.ts';
import { correctStacks, hasInsertions, restoreFunctionTexts, trackPositions } from './positions.ts';
import { NODE_TEST_IMPORT } from './prepare.ts';
import { running, Probe } from './probe.ts';
import { trackPromises } from './promises.ts';
import { runners } from './runners/table.ts';
import { calleeFor, MISSING } from './site.ts';
import type { Callable } from './tests.ts';
import { addTestText, describeAs } from './values.ts';
import { flush, write } from './writer.ts';

/** The classes of a context. Jest runs each test file in a context of its own. */
interface Realm {
  readonly Error: ErrorConstructor;
  readonly Function: FunctionConstructor;
  readonly TypeError: TypeErrorConstructor;
  readonly runtime: { held?: unknown };
}

const { runInContext, runInThisContext } = vm;
/** Has the probes of each module under its key. */
const modules = Object.create(null) as object;
const realms = new WeakMap<object, Realm>();
const known = new WeakSet<LoadedModule>();

/** Declares the runtime in a context, or in the main one. A `const` is no property of `globalThis`, so tests do not see it. */
export function exposeRuntime(context: object = globalThis): void {
  let realm = realms.get(context);
  if (realm === undefined) {
    const code = `const ${RUNTIME} = {}; ({ Error, Function, TypeError, runtime: ${RUNTIME} })`;
    const declared = (context === globalThis ? runInThisContext(code) : runInContext(code, context)) as Realm;
    Object.setPrototypeOf(Object.assign(declared.runtime, runtimeFor(declared)), modules);
    restoreFunctionTexts(declared.Function);
    realms.set(context, declared);
    realm = declared;
  }
  correctStacks(realm.Error);
  correctStacks(Error);
}

/** Takes note of a module that is about to run in this thread. */
export function addModule(module: LoadedModule | undefined): void {
  if (module === undefined || known.has(module)) return;
  known.add(module);
  if (module.kind === 'failed') {
    write({ kind: 'gap', file: module.file, reason: module.reason });
    flush();
  } else if (module.kind === 'test') {
    addTestText(module.path, module.text);
    if (NODE_TEST_IMPORT.test(module.text)) runners.nodeTest(module.path);
  } else {
    trackPromises();
    if (!hasInsertions()) observeClients();
    trackPositions(module);
    const probes = module.probes.map((info, index) => new Probe(`${module.key}[${index}]`, info));
    if (!Object.hasOwn(modules, module.key))
      Object.defineProperty(modules, module.key, { value: Object.freeze(probes) });
  }
}

const guardedEnter: typeof enter = (probe, self, outer, argument) =>
  attemptInCall(() => enter(probe, self, outer, argument)) ?? new Frame(undefined);

const guardedCallee: typeof calleeFor = (probe, self, callee) =>
  attemptInCall(() => calleeFor(probe, self, callee)) ?? (self === undefined ? callee : callee.bind(self));

/** The functions that rewritten code calls most are short, so that V8 inlines them. */
function runtimeFor(realm: Realm): object {
  const { runtime } = realm;
  let isChainBroken = false;
  let adapted: unknown;
  function checkedSite(probe: Probe<SiteInfo>, self: unknown, callee: unknown): unknown {
    const site = probe.info;
    runtime.held = undefined;
    if (self === MISSING || (site.isOptional && (callee === undefined || callee === null))) return undefined;
    if (typeof callee === 'function') return guardedCallee(probe, self, callee as Callable);
    return function fail(): never {
      const error = new realm.TypeError(`${site.text} is not a ${site.isNew ? 'constructor' : 'function'}`);
      realm.Error.captureStackTrace(error, fail);
      throw error;
    };
  }
  return {
    runners,
    serve,
    serveFetch,
    readRouteWith,
    isUnserved,
    missing: MISSING,
    /** A call's receiver, while its method is read. */
    held: undefined,
    hold: (self: unknown): unknown => (runtime.held = self),
    /** Passes on the `a` of `a?.b.c()`. */
    link(object: unknown): unknown {
      isChainBroken = object === undefined || object === null;
      return object;
    },
    holdLinked(self: unknown): unknown {
      runtime.held = isChainBroken ? MISSING : self;
      isChainBroken = false;
      return runtime.held;
    },
    enter: (probe: Probe<FunctionInfo>, self: unknown, outer: Frame | undefined, argument: unknown): unknown =>
      probe.idleUntil >= running.epoch && (outer === undefined || outer.owner === (probe.last as Frame).owner)
        ? (probe.last as Frame).start()
        : guardedEnter(probe, self, outer, argument),
    site(probe: Probe<SiteInfo>, self: unknown, callee: unknown): unknown {
      if (probe.last !== callee || probe.idleUntil < running.epoch) return checkedSite(probe, self, callee);
      runtime.held = undefined;
      return self === undefined ? callee : (callee as Callable).bind(self);
    },
    /** These pass on the argument and the result of `promisify`. */
    adapt: (original: unknown): unknown => (adapted = original),
    adapter(adapter: unknown): unknown {
      describeAs(adapter, adapted);
      adapted = undefined;
      return adapter;
    },
    refer({ info }: Probe<SiteInfo>, value: unknown): unknown {
      noteReference(info, value);
      return value;
    },
  };
}
