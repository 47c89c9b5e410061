/** Opens and ends calls, and tracks the call that the running code belongs to. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { types } from 'node:util';
import type { CallRecord } from '../../protocol.ts';
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { delayResult } from './delays.ts';
import { plan } from './plan.ts';
import { whenSettled } from './promises.ts';
import { currentTestId, isInTest } from './tests.ts';
import { flush, now, write } from './writer.ts';

/** What a call is. A call site learns its `body` when that starts. */
export interface CallDetails {
  body?: FunctionInfo;
  /** The classes of the object that is called. */
  classes?: readonly string[];
  readonly site?: SiteInfo;
  /** The ID of the body that the site's callee has. */
  readonly bodyId?: string | undefined;
  readonly isMock?: boolean;
  readonly statement?: string | undefined;
  ranCallback?: true;
  delayMs?: number | undefined;
  http?: NonNullable<CallRecord['http']>;
}

export interface Call {
  readonly id: number;
  readonly parent: Call | undefined;
  readonly root: Call | undefined;
  readonly test: number | undefined;
  readonly start: number;
  readonly details: CallDetails;
  /** For an outermost call, the number of calls below it. */
  descendants: number;
  repeats?: Repeats;
}

/** How often each function or call site was reached. */
type Repeats = Map<FunctionInfo | SiteInfo, number>;

const storage = new AsyncLocalStorage<Call | undefined>();
const openCalls = new Set<Call>();
const codeIds = new Map<FunctionInfo | SiteInfo, { details: CallDetails; id: number }[]>();
let outermost: { readonly test: number | undefined; readonly repeats: Repeats } | undefined;
let lastCallId = 0;
let lastCodeId = 0;

export const currentCall = (): Call | undefined => storage.getStore();
export const isOpen = (call: Call): boolean => openCalls.has(call);

/** Makes the running code, and all that it starts, part of a call. The caller must switch back. */
export function switchTo(call: Call | undefined): void {
  storage.enterWith(call);
}

/** Runs a function as part of a call. */
export const within = <T>(call: Call | undefined, run: () => T): T => storage.run(call, run);

/** Starts a call. Returns undefined if its outermost call already has too many. */
export function openCall(parent: Call | undefined, details: CallDetails): Call | undefined {
  const root = parent?.root ?? parent;
  if (hasRepeatedEnough(root, details)) return undefined;
  if (root !== undefined && ++root.descendants > plan.callsMax) {
    if (root.descendants === plan.callsMax + 1)
      write({
        kind: 'gap',
        root: root.id,
        reason: `a call made more than ${plan.callsMax} others (raise --max-nested-calls)`,
      });
    return undefined;
  }
  const test = parent === undefined ? currentTestId() : undefined;
  const call = { id: ++lastCallId, parent, root, test, start: now(), details, descendants: 0 };
  openCalls.add(call);
  return call;
}

function hasRepeatedEnough(root: Call | undefined, { site, body }: CallDetails): boolean {
  const info = site ?? body;
  if (plan.repeatsMax === undefined || info === undefined || plan.functions.includes(info.name)) return false;
  const test = root === undefined ? currentTestId() : outermost?.test;
  if (outermost === undefined || outermost.test !== test) outermost = { test, repeats: new Map() };
  const repeats = root === undefined ? outermost.repeats : (root.repeats ??= new Map() as Repeats);
  const count = (repeats.get(info) ?? 0) + 1;
  repeats.set(info, count);
  return count > plan.repeatsMax;
}

/** Ends a call now, or when the promise that it returned settles. A mere thenable may be lazy, and is left alone. */
export function endWithResult(call: Call, result: unknown): void {
  call.details.delayMs = delayResult(result, call.root?.test, call.details.site, call.details.body);
  if (!types.isPromise(result)) endCall(call);
  else
    whenSettled(result, (error) => {
      endCall(call, error);
    });
}

export function endCall(call: Call, error?: string): void {
  if (!openCalls.delete(call)) return;
  writeCall(call, now(), error);
  // A test flushes when it ends. Other processes, such as a server that a test has started, may be killed at any time.
  if (!isInTest() && !openCalls.has(call.root ?? call)) flush();
}

/** Forgets a call that nothing refers to. */
export function dropCall(call: Call): void {
  openCalls.delete(call);
}

/** Writes the calls that have not ended, because this thread may now exit or be killed. */
export function writeOpenCalls(): void {
  for (const call of openCalls) writeCall(call, undefined, undefined);
  openCalls.clear();
  flush();
}

function writeCall(
  { id, parent, root, test, start, details }: Call,
  end: number | undefined,
  error: string | undefined,
): void {
  const { http, statement, ranCallback, delayMs } = details;
  const record = {
    kind: 'call',
    id,
    parent: parent?.id,
    root: root?.id,
    code: codeIdOf(details),
    test,
    start,
    end,
    error,
    ranCallback,
    delayMs,
    http,
    statement,
  };
  // JSON leaves out the undefined fields.
  write(record as CallRecord);
}

function codeIdOf(details: CallDetails): number | undefined {
  const { body, site, classes, isMock } = details;
  const info = site ?? body;
  if (info === undefined) return undefined;
  const variants = codeIds.get(info) ?? [];
  const known = variants.find(
    ({ details: other }) => other.body === body && other.isMock === isMock && isSameList(other.classes, classes),
  );
  if (known !== undefined) return known.id;
  const id = ++lastCodeId;
  codeIds.set(info, [...variants, { details, id }]);
  const owners = [...new Set([...(body?.owners ?? []), ...(classes ?? [])])];
  write({
    kind: 'code',
    id,
    // A function may be called under another name than its own. The diagram's name wins.
    name: body !== undefined && plan.functions.includes(body.name) ? body.name : info.name,
    ...(body && { file: body.file, line: body.line }),
    ...(owners.length > 0 && { owners }),
    ...(site && { callerFile: site.file, callerLine: site.line }),
    ...(site && site.receiver.length > 0 && { receiver: site.receiver }),
    ...(site?.module !== undefined && { module: site.module }),
    ...(site?.library !== undefined && { library: site.library }),
    ...(isMock === true && body === undefined && { isMock }),
  });
  return id;
}

function isSameList(a: readonly string[] = [], b: readonly string[] = []): boolean {
  return a === b || (a.length === b.length && a.every((name, index) => name === b[index]));
}
