/** The object through which a running function body reports what it does. See rewrite/bodies.ts for the callers. */
import { types } from 'node:util';
import type { FunctionInfo } from '../rewritten.ts';
import { currentCall, endCall, endWithResult, isOpen, openCall, switchTo, type Call } from './calls.ts';
import { plan } from './plan.ts';
import { newestPromise, soon } from './promises.ts';
import type { Callable } from './tests.ts';
import { classesOf, errorName } from './values.ts';

const drawnNames = new Set(plan.functions);

/** Starts a body. It is a call of its own, the rest of the call that a site has opened, or part of its caller. */
export function enter(id: string, body: FunctionInfo | undefined, self: unknown): Frame {
  const promise = body?.promise === 'own' ? newestPromise() : undefined;
  const current = currentCall();
  if (body === undefined) return new Frame(undefined, undefined);
  if (current !== undefined && leadsTo(current, id, body)) {
    current.details.body = body;
    if (classesOf(self).length > 0) current.details.classes = classesOf(self);
    return new Frame(undefined, undefined);
  }
  const parent = enclosingCall(current, body.file);
  if (parent !== undefined && !drawnNames.has(body.name) && isHelper(body, parent))
    return new Frame(parent === current ? undefined : parent, undefined);
  const call = openCall(parent, { body, classes: classesOf(self) });
  return new Frame(call, call, promise);
}

/**
 * The call that code in a file belongs to. A callback that the file has given to a library or a mock belongs to the
 * file's own call, and so does any code that runs after the library has returned.
 */
export function enclosingCall(current: Call | undefined, file: string): Call | undefined {
  if (current?.details.site === undefined || current.details.body !== undefined) return current;
  if (current.details.site.file !== file && isOpen(current)) return current;
  current.details.ranCallback = true;
  return enclosingCall(current.parent, file);
}

/** Whether a body is the callee of a call site, either directly or through a spy or a wrapper. */
function leadsTo(call: Call, id: string, { name }: FunctionInfo): boolean {
  const { site, body, bodyId } = call.details;
  return site !== undefined && body === undefined && (bodyId === id || site.name === name) && isOpen(call);
}

function isHelper({ file, owners: [owner], isLocal }: FunctionInfo, parent: Call): boolean {
  const outer = parent.details.body;
  return outer?.file === file && (isLocal || (plan.repeatsMax === undefined && owner === outer.owners[0]));
}

export class Frame {
  readonly #context: Call | undefined;
  readonly #call: Call | undefined;
  readonly #promise: Promise<unknown> | undefined;
  #outer: Call | undefined;
  #isRunning = false;
  #result: unknown;
  #error: string | undefined;

  /** The body runs as part of `context`, and ends `call`. Without them, the frame does nothing. */
  constructor(context: Call | undefined, call: Call | undefined, promise?: Promise<unknown>) {
    this.#context = context;
    this.#call = call;
    this.#promise = promise;
    this.resume(undefined);
  }

  resume<T>(value: T): T {
    if (this.#isRunning || this.#context === undefined) return value;
    this.#isRunning = true;
    this.#outer = currentCall();
    switchTo(this.#context);
    return value;
  }

  pause<T>(value: T): T {
    if (this.#isRunning) switchTo(this.#outer);
    this.#isRunning = false;
    return value;
  }

  /** Wraps the iterable of `for await` or `yield*`, which suspend the body after each step. */
  iterate(iterable: unknown): unknown {
    if (this.#context === undefined || iterable === undefined || iterable === null) return iterable;
    const key = Symbol.asyncIterator in Object(iterable) ? Symbol.asyncIterator : Symbol.iterator;
    const open = (iterable as Record<symbol, unknown>)[key];
    if (typeof open !== 'function') return iterable;
    const iterator = open.call(iterable) as Record<string, Callable | undefined>;
    const steps = ['next', 'return', 'throw'].map((name): [string, Callable | undefined] => {
      const step = iterator[name];
      const forward: Callable = (...args) => this.pause(this.resume(step)?.apply(iterator, args));
      return [name, step && forward];
    });
    return { [key]: () => Object.fromEntries(steps) };
  }

  returns<T>(result: T): T {
    this.#result = result;
    return result;
  }

  fail(error: unknown): unknown {
    this.#error = errorName(error);
    return error;
  }

  exit(): void {
    this.pause(undefined);
    const call = this.#call;
    if (call === undefined) return;
    const result = this.#promise ?? this.#result;
    if (call.details.body?.promise === 'unknown' && !types.isPromise(result))
      soon(() => {
        endCall(call, this.#error);
      });
    else if (this.#error === undefined) endWithResult(call, result);
    else endCall(call, this.#error);
  }
}
