/** Decides whether a call site's call is recorded, and makes it. See rewrite/sites.ts for the callers. */
import { types } from 'node:util';
import type { SiteInfo } from '../rewritten.ts';
import { BIND_METHOD, PREPARE_FUNCTION } from '../sql.ts';
import { callBack, expectCallback } from './callbacks.ts';
import { currentCall, dropCall, endCall, openCall, switchTo, type Call } from './calls.ts';
import { enclosingCall } from './frame.ts';
import { attemptInCall } from './guard.ts';
import { followChain, mayDropQuery } from './lazy.ts';
import { drawnNames } from './plan.ts';
import type { Probe } from './probe.ts';
import { endWithResult } from './results.ts';
import { noteOwnPreparation, notePrepared, preparedOf, runSiteOf, statementOf } from './statements.ts';
import type { Callable } from './tests.ts';
import { classesOf, describeCallee, errorName, isBuiltIn, methodOf } from './values.ts';

/** Stands for the receiver in an optional chain that has stopped. It has no methods, not even `toString`. */
export const MISSING = Object.create(null) as object;

/** A computed name, and the methods that only chain a library's promise. */
const NOT_METHODS: ReadonlySet<string> = new Set(['', 'then', 'catch', 'finally']);

const { apply, construct } = Reflect;
const namedSites = new WeakMap<SiteInfo, Map<string, SiteInfo>>();

/** Returns the function for a site to call. If the call is not recorded, that function adds no stack frame. */
export function calleeFor(probe: Probe<SiteInfo>, self: unknown, callee: Callable): unknown {
  const written = probe.info;
  const { isMock, isNative, isBindable, bodyId } = describeCallee(callee);
  const site = written.name === '' && isMock ? namedSite(written, self, callee) : written;
  const isFollowed =
    mayDropQuery(site, self) ||
    preparedOf(site, self) !== undefined ||
    (site.mayTakeSql && PREPARE_FUNCTION.test(site.name));
  const isPlain = isNative && isBuiltIn(self);
  const isWanted = site.isWanted || isMock || bodyId !== undefined || isMethodCall(site);
  const isOfInterest = !isPlain && (isWanted || site.mayTakeSql || site.callback === 'calls');
  const mayIdle = isBindable && !isFollowed && (isPlain || !mayFollowChain(site));
  if (!isFollowed && (!isOfInterest || currentCall() === undefined)) {
    if (mayIdle) probe.miss(callee, !isOfInterest);
    if (self === undefined) return callee;
    return isBindable ? callee.bind(self) : (...args: unknown[]) => apply(callee, self, args);
  }
  return function recordedCall(this: unknown, ...args: unknown[]): unknown {
    // A compiled optional call supplies its receiver through `call`.
    const receiver = self === undefined ? this : self;
    const outer = currentCall();
    const context = site.callback === 'calls' && !drawnNames.has(site.name) ? callBack(outer, callee, args) : outer;
    const prepared = preparedOf(site, receiver);
    const sql = site.mayTakeSql ? statementOf(args[0]) : undefined;
    // The project's own `prepare…` function may do anything with a statement.
    const isPreparing = sql !== undefined && bodyId === undefined && PREPARE_FUNCTION.test(site.name);
    const pending = isPreparing ? { statement: sql, site } : BIND_METHOD.test(site.name) ? prepared : undefined;
    const statement = pending === undefined ? (prepared?.statement ?? sql) : undefined;
    const isRecorded = pending === undefined ? isWanted || statement !== undefined : drawnNames.has(site.name);
    const own = prepared === undefined || pending !== undefined ? site : runSiteOf(site, prepared);
    const details = { site: own, classes: classesOf(site.isNew ? callee : receiver), isMock, bodyId, statement };
    const isCall = isRecorded && outer !== undefined && context === outer;
    const call = isCall ? attemptInCall(() => openCall(enclosingCall(outer, site.file), details)) : undefined;
    if (call !== undefined && site.callback === 'passes') expectCallback(call, args.at(-1));
    if (call === undefined && mayIdle && site.callback !== 'calls') probe.miss(callee);
    const isSwitched = (call ?? context) !== outer;
    if (isSwitched) switchTo(call ?? context);
    try {
      const result: unknown = site.isNew ? construct(callee, args) : apply(callee, receiver, args);
      attemptInCall(() => {
        noteOwnPreparation(details, result);
        if (call !== undefined) returnFrom(call, result);
        if (pending !== undefined) notePrepared(result, pending);
        followChain(site, receiver, args, result);
      });
      return result;
    } catch (error) {
      if (call !== undefined)
        attemptInCall(() => {
          endCall(call, errorName(error));
        });
      throw error;
    } finally {
      if (isSwitched) switchTo(outer);
    }
  };
}

/** The object may be a library's, although no import leads to it, as in `this.prisma.user.create()`. */
const isMethodCall = ({ name, receiver }: SiteInfo): boolean => !NOT_METHODS.has(name) && receiver.length > 0;

/** Gives `a[key]()` the name under which the receiver has this mock, if a diagram has that name. */
function namedSite(site: SiteInfo, self: unknown, callee: Callable): SiteInfo {
  const name = [...drawnNames].find((drawn) => methodOf(self, drawn) === callee) ?? '<computed>';
  const variants = namedSites.get(site) ?? new Map<string, SiteInfo>();
  const named = variants.get(name) ?? { ...site, name };
  namedSites.set(site, variants.set(name, named));
  return named;
}

/** Whether a site's receiver matters, even if its callee stays the same. */
const mayFollowChain = ({ use, isOnResult }: SiteInfo): boolean =>
  use === 'chained' || (use === 'dropped' && isOnResult === true);

function returnFrom(call: Call, result: unknown): void {
  const { bodyId, body } = call.details;
  // A generator's body has not started yet. It will be a call of its own.
  if (bodyId !== undefined && body === undefined && types.isGeneratorObject(result)) dropCall(call);
  else endWithResult(call, result);
}
