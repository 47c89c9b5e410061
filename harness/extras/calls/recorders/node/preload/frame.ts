/** The object through which a running function body reports what it does. See rewrite/bodies.ts for the callers. */
import { types } from 'node:util';
import type { FunctionInfo } from '../rewritten.ts';
import { enterCallback, expectCallback, expectsCallbacks } from './callbacks.ts';
import {
  currentCall,
  dropCall,
  enclosingCalls,
  endCall,
  enterBody,
  isOpen,
  openCall,
  skippedCall,
  swapHandOff,
  switchTo,
} from './calls.ts';
import type { Call, HandOff } from './calls.ts';
import { attemptInCall } from './guard.ts';
import { awaitQuery } from './lazy.ts';
import { askerOf, runsForCreator } from './owners.ts';
import { drawnNames } from './plan.ts';
import { running, endEpoch, type Probe } from './probe.ts';
import { newestPromise, soon } from './promises.ts';
import { endWithResult } from './results.ts';
import type { Callable } from './tests.ts';
import { classesOf, errorName } from './values.ts';
import { latestTime, now } from './writer.ts';

/** A frame remembers this many hand-offs of one function, which may never run. */
const HAND_OFFS_MAX = 1000;

/**
 * Starts a body. It is a call of its own, the rest of the call that a site has opened, or part of its caller. `outer`
 * is the frame that created the function, and `argument` is described by `FunctionInfo.parameter`.
 */
export function enter(probe: Probe<FunctionInfo>, self: unknown, outer: Frame | undefined, argument: unknown): Frame {
  const { id, info } = probe;
  const promise = info.promise === 'own' ? newestPromise() : undefined;
  const current = currentCall();
  const site = current !== undefined && leadsTo(current, id, info) ? current : undefined;
  if (site !== undefined && !callsValue(site, probe)) return enterFromSite(site, info, self, argument);
  const creator = outer?.owner;
  const { parent, handOff } = placeOf(probe, site?.parent ?? current, outer, argument);
  if (site !== undefined) {
    if (parent === site.parent) return enterFromSite(site, info, self, argument);
    dropCall(site);
  }
  const isPart = parent !== undefined && !drawnNames.has(info.name) && isHelper(info, parent);
  const call = isPart ? undefined : openCall(parent, { body: info, bodyId: id, classes: classesOf(self) });
  if (call !== undefined && info.parameter === 'callback') expectCallback(call, argument);
  const isLeftOut = call === undefined && !isPart;
  const hasContext = parent !== current || handOff !== undefined;
  const owner = isLeftOut ? ownerOfLeftOut(info, parent, hasContext) : (call ?? parent);
  if (owner !== current || handOff !== undefined) return new Frame(owner, { call, promise, handOff });
  const isSkipped = isLeftOut && isSynchronous(info);
  const frame = new Frame(owner, undefined, Number(isSkipped));
  if (outer === undefined || (creator === current && !expectsCallbacks(creator))) probe.miss(frame);
  return frame.start();
}

function enterFromSite(call: Call, info: FunctionInfo, self: unknown, argument: unknown): Frame {
  enterBody(call, info);
  if (classesOf(self).length > 0) call.details.classes = classesOf(self);
  if (info.parameter === 'callback') expectCallback(call, argument);
  return new Frame(call);
}

/** Whether a site calls a function that it was given, as a queue does with `job()`. That may be another call's work. */
const callsValue = ({ details: { site }, hasChildren }: Call, { info }: Probe<FunctionInfo>): boolean =>
  site?.isWanted === false && site.name !== info.name && !hasChildren;

/** The call that a body runs for, and when that call handed it off. */
function placeOf(
  { id, info }: Probe<FunctionInfo>,
  context: Call | undefined,
  outer: Frame | undefined,
  argument: unknown,
): { readonly parent: Call | undefined; readonly handOff?: HandOff | undefined } {
  const creator = outer?.owner;
  const caller = (): Call | undefined => enclosingCall(askerOf(id, context), info.file);
  if (outer === undefined || creator === undefined) return { parent: caller() };
  const time = outer.takeHandOff(id) ?? latestTime();
  const handOff = time === latestTime() ? undefined : { call: creator, time };
  const around = enclosingCalls(context);
  const error = info.parameter === 'error' ? { value: argument } : undefined;
  if (enterCallback(id, creator, around, error)) return { parent: creator };
  return { parent: runsForCreator(info, creator, around) ? creator : caller(), handOff };
}

const isSynchronous = ({ promise, isGenerator }: FunctionInfo): boolean =>
  promise === undefined && isGenerator !== true;

/** `running.skipped` covers only a body that runs at once in its caller's context. Any other gets a context of its own. */
const ownerOfLeftOut = (info: FunctionInfo, parent: Call | undefined, hasContext: boolean): Call | undefined =>
  hasContext || !isSynchronous(info) ? skippedCall(parent) : parent;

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

function isHelper(info: FunctionInfo, parent: Call): boolean {
  const { file, isLocal, isListener } = info;
  if (isListener === true || isRouteHandler(info)) return false;
  const outer = parent.details.body;
  // A function that is entered again may start a run of its own, even if no arrow names it.
  if (outer === info) return false;
  return outer?.file === file && isLocal;
}

/** A handler may run inside the `next()` of a middleware in its own file. */
const isRouteHandler = ({ registration = '' }: FunctionInfo): boolean => /\(['"`]\//.test(registration);

/** What a body does that has a context of its own. It ends `call`, if it has one. */
interface Activity {
  readonly call: Call | undefined;
  readonly promise: Promise<unknown> | undefined;
  readonly handOff: HandOff | undefined;
}

export class Frame {
  /** The call that the body is part of. */
  readonly owner: Call | undefined;
  readonly #activity: Activity | undefined;
  /** What it adds to `running.skipped`. */
  readonly #skipped: number;
  #outer: Call | undefined;
  #outerHandOff: HandOff | undefined;
  #handOffs: Map<string, number[]> | undefined;
  #isRunning = false;
  /** The body waits or has ended, so it is not on the stack. */
  #isAway = false;
  #result: unknown;
  #error: string | undefined;

  /** Without an `activity`, the body runs in its caller's context. */
  constructor(owner: Call | undefined, activity?: Activity, skipped = 0) {
    this.#skipped = skipped;
    this.owner = owner;
    this.#activity = activity;
    if (activity !== undefined) this.resume(undefined);
  }

  /** Starts a body that has no activity. Any number of them may share a frame. */
  start(): this {
    running.skipped += this.#skipped;
    this.#isAway = false;
    return this;
  }

  resume<T>(value: T): T {
    endEpoch();
    this.#isAway = false;
    if (this.#isRunning || this.#activity === undefined) return value;
    this.#isRunning = true;
    this.#outer = currentCall();
    this.#outerHandOff = swapHandOff(this.#activity.handOff);
    switchTo(this.owner);
    return value;
  }

  pause<T>(value: T): T {
    awaitQuery(value);
    this.#isAway = true;
    if (!this.#isRunning) return value;
    this.#isRunning = false;
    switchTo(this.#outer);
    swapHandOff(this.#outerHandOff);
    return value;
  }

  /** Notes the time at which the body gives one of its functions to other code. */
  handOff<T>({ id, idleUntil }: Probe<FunctionInfo>, job: T): T {
    if (this.owner === undefined || idleUntil >= running.epoch) return job;
    const times = (this.#handOffs ??= new Map<string, number[]>()).get(id) ?? [];
    if (times.length < HAND_OFFS_MAX) times.push(now());
    this.#handOffs.set(id, times);
    return job;
  }

  /** A function that runs within the body, as the result of `db.transaction(work)` does, has not waited in a queue. */
  takeHandOff(id: string): number | undefined {
    const time = this.#handOffs?.get(id)?.shift();
    return this.#isAway ? time : undefined;
  }

  /** Wraps the iterable of `for await` or `yield*`, which suspend the body after each step. */
  iterate(iterable: unknown): unknown {
    if (this.#activity === undefined || iterable === undefined || iterable === null) return iterable;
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
    if (this.#activity !== undefined) this.#result = result;
    return result;
  }

  fail(error: unknown): unknown {
    this.#error = errorName(error);
    return error;
  }

  exit(): void {
    this.#isAway = true;
    if (this.#activity === undefined) running.skipped -= this.#skipped;
    else attemptInCall(this.#end.bind(this, this.#activity));
  }

  #end({ call, promise }: Activity): void {
    this.pause(undefined);
    if (call === undefined) return;
    const result = promise ?? this.#result;
    const isValue = !types.isProxy(this.#result) && !('then' in Object(this.#result));
    call.details.hasReturned = promise !== undefined && this.#error === undefined && isValue;
    if (call.details.body?.promise === 'unknown' && !types.isPromise(result))
      soon(() => {
        endCall(call, this.#error);
      });
    else if (this.#error === undefined) endWithResult(call, result);
    else endCall(call, this.#error);
  }
}
