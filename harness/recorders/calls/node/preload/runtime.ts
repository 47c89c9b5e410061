/** The object that rewritten code calls, and the modules that it knows. */
import vm from 'node:vm';
import { receiveMessageOnPort, type MessagePort } from 'node:worker_threads';
import { RUNTIME, type LoadedModule, type SiteInfo } from '../rewritten.ts';
import { enter, Frame, type Body } from './frame.ts';
import { isUnserved, observeClients, serve, serveFetch } from './http.ts';
import { noteReference } from './owners.ts';
import { correctStacks, hasInsertions, restoreFunctionTexts, trackPositions } from './positions.ts';
import { NODE_TEST_IMPORT } from './prepare.ts';
import { trackPromises } from './promises.ts';
import { observeNodeTest, runners } from './runners.ts';
import { calleeFor, MISSING } from './site.ts';
import type { Callable } from './tests.ts';
import { addTestText } from './values.ts';
import { flush, write } from './writer.ts';

/** The classes of a context. Jest runs each test file in a context of its own. */
interface Realm {
  readonly Error: ErrorConstructor;
  readonly Function: FunctionConstructor;
  readonly TypeError: TypeErrorConstructor;
}

const { runInContext, runInThisContext } = vm;
const functions = new Map<string, Body>();
const sites = new Map<string, SiteInfo>();
const realms = new WeakMap<object, Realm>();
const known = new WeakSet<LoadedModule>();
const ports: MessagePort[] = [];

/** Declares the runtime in a context, or in the main one. A `let` is no property of `globalThis`, so tests do not see it. */
export function exposeRuntime(context: object = globalThis): void {
  let realm = realms.get(context);
  if (realm === undefined) {
    const code = `let ${RUNTIME}; ({ Error, Function, TypeError, set(value) { ${RUNTIME} = value; } })`;
    const declared = (context === globalThis ? runInThisContext(code) : runInContext(code, context)) as Realm & {
      set: Callable;
    };
    declared.set(runtimeFor(declared));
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
    if (NODE_TEST_IMPORT.test(module.text)) observeNodeTest(module.path);
  } else {
    trackPromises();
    if (!hasInsertions()) observeClients();
    trackPositions(module);
    for (const [id, info] of Object.entries(module.functions)) functions.set(id, { id, info });
    for (const [id, info] of Object.entries(module.sites)) sites.set(id, info);
  }
}

/** Receives the modules that Node's thread for module hooks has prepared. */
export function receiveModules(port: MessagePort): void {
  trackPromises();
  ports.push(port);
  port.on('message', addModule).unref();
}

/** A module may run before its message has been delivered. */
export function drainModules(): void {
  for (const port of ports)
    for (let next = receiveMessageOnPort(port); next; next = receiveMessageOnPort(port))
      addModule(next.message as LoadedModule);
}

function lookUp<T>(table: ReadonlyMap<string, T>, id: string): T | undefined {
  const info = table.get(id);
  if (info === undefined) drainModules();
  return info ?? table.get(id);
}

function runtimeFor(realm: Realm): object {
  let isChainBroken = false;
  const runtime = {
    runners,
    serve,
    serveFetch,
    isUnserved,
    missing: MISSING,
    /** A call's receiver, while its method is read. */
    held: undefined as unknown,
    hold(self: unknown): unknown {
      runtime.held = isChainBroken ? MISSING : self;
      isChainBroken = false;
      return runtime.held;
    },
    /** Passes on the `a` of `a?.b.c()`. */
    link(object: unknown): unknown {
      isChainBroken = object === undefined || object === null;
      return object;
    },
    enter(id: string, self: unknown, outer: Frame | undefined, argument: unknown): Frame {
      const body = lookUp(functions, id);
      return body === undefined ? new Frame(undefined) : enter(body, self, outer, argument);
    },
    refer(id: string, value: unknown): unknown {
      const site = lookUp(sites, id);
      if (site !== undefined) noteReference(site, value);
      return value;
    },
    site(id: string, self: unknown, callee: unknown): unknown {
      runtime.held = undefined;
      const site = lookUp(sites, id);
      if (site === undefined)
        throw new Error(`asdrawn: the call site ${id} belongs to a module that was never prepared`);
      if (self === MISSING || (site.isOptional && (callee === undefined || callee === null))) return undefined;
      if (typeof callee === 'function') return calleeFor(site, self, callee as Callable);
      return function fail(): never {
        const error = new realm.TypeError(`${site.text} is not a ${site.isNew ? 'constructor' : 'function'}`);
        realm.Error.captureStackTrace(error, fail);
        throw error;
      };
    },
  };
  return runtime;
}
