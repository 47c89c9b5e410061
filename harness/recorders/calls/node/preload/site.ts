/** Decides whether a call site's call is recorded, and makes it. See rewrite/sites.ts for the callers. */
import { types } from 'node:util';
import type { SiteInfo } from '../rewritten.ts';
import { isSql } from '../sql.ts';
import { currentCall, dropCall, endCall, endWithResult, openCall, switchTo } from './calls.ts';
import { enclosingCall } from './frame.ts';
import type { Callable } from './tests.ts';
import { classesOf, describeCallee, errorName, isBuiltIn } from './values.ts';

/** Stands for the receiver in an optional chain that has stopped. */
export const MISSING: object = {};

const { apply, construct } = Reflect;
const { bind } = Function.prototype as { bind: Callable };

/** Returns the function for a site to call. If the call is not recorded, that function adds no stack frame. */
export function calleeFor(site: SiteInfo, self: unknown, callee: Callable): unknown {
  const { isMock, isNative, bodyId } = describeCallee(callee);
  const mayRecord = currentCall() !== undefined && (site.isWanted || isMock || site.mayTakeSql);
  if (!mayRecord || (isNative && isBuiltIn(self))) {
    if (self === undefined) return callee;
    // `bind` would read properties of a proxy.
    return types.isProxy(callee) ? (...args: unknown[]) => apply(callee, self, args) : apply(bind, callee, [self]);
  }
  return function recordedCall(this: unknown, ...args: unknown[]): unknown {
    // A compiled optional call supplies its receiver through `call`.
    const receiver = self === undefined ? this : self;
    const outer = currentCall();
    const statement = site.mayTakeSql ? statementOf(args[0]) : undefined;
    const isRecorded = site.isWanted || isMock || statement !== undefined;
    const classes = classesOf(site.isNew ? callee : receiver);
    const details = { site, classes, isMock, bodyId, statement };
    const call = isRecorded ? openCall(enclosingCall(outer, site.file), details) : undefined;
    if (call === undefined) return site.isNew ? construct(callee, args) : apply(callee, receiver, args);
    switchTo(call);
    try {
      const result: unknown = site.isNew ? construct(callee, args) : apply(callee, receiver, args);
      // A generator's body has not started yet. It will be a call of its own.
      if (bodyId !== undefined && call.details.body === undefined && types.isGeneratorObject(result)) dropCall(call);
      else endWithResult(call, result);
      return result;
    } catch (error) {
      endCall(call, errorName(error));
      throw error;
    } finally {
      switchTo(outer);
    }
  };
}

/** The SQL in a string, the parts of a tagged template, or the `text` or `sql` of a query object. */
function statementOf(argument: unknown): string | undefined {
  if (typeof argument === 'string') return isSql(argument) ? argument : undefined;
  if (typeof argument !== 'object' || argument === null || types.isProxy(argument)) return undefined;
  if (Array.isArray(argument)) return 'raw' in argument ? statementOf(argument.join('?')) : undefined;
  const texts = ['text', 'sql'].map((key): unknown => Object.getOwnPropertyDescriptor(argument, key)?.value);
  return statementOf(texts.find((text) => typeof text === 'string'));
}
