/** Opens and ends calls, and tracks the call that the running code belongs to. */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { CallRecord } from '../../protocol.ts';
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { endSettledCalls } from './library-promises.ts';
import { drawnNames, plan } from './plan.ts';
import { endEpoch, running } from './probe.ts';
import { isRepeatedTooOften, isUtility, noteDrawnCall, noteUsage } from './repeats.ts';
import { currentTestId, isInTest } from './tests.ts';
import { describeCallee } from './values.ts';
import { flush, now, write } from './writer.ts';

/** What a call is. A call site learns its `body` when that starts. */
export interface CallDetails {
  body?: FunctionInfo;
  /** The classes of the object that is called. */
  classes?: readonly string[];
  readonly site?: SiteInfo;
  /** The ID of its body, or of the one that the site's callee has. */
  readonly bodyId?: string | undefined;
  readonly isMock?: boolean;
  statement?: string | undefined;
  /** The function that is to get the reply. */
  callback?: object | undefined;
  ranCallback?: true;
  isUnsent?: true;
  /** Its promise is being watched, and nothing has consumed it yet. */
  isUnawaited?: boolean;
  /** Its async body has returned a plain value, so it only waits for the next microtask to end. */
  hasReturned?: boolean;
  delayMs?: number | undefined;
  http?: NonNullable<CallRecord['http']>;
}

export interface Call {
  readonly id: number;
  readonly parent: Call | undefined;
  readonly root: Call | undefined;
  /** The test of its outermost call. */
  readonly test: number | undefined;
  readonly handedOff: number | undefined;
  readonly details: CallDetails;
  /** `running.skipped` at its start. */
  readonly skipped: number;
  start: number;
  /** It has returned, but stays open for a callback or lazy work. It ends at this time unless that is seen. */
  lastSeen: number | undefined;
  /** For an outermost call, the number of calls below it. */
  descendants: number;
  /** For `record`: the names and body IDs of the calls that it made too often. */
  cut?: Set<string | undefined>;
}

/** The work that is running was handed off by this call, at this time. */
export interface HandOff {
  readonly call: Call;
  readonly time: number;
}

const storage = new AsyncLocalStorage<Call | undefined>();
const openCalls = new Set<Call>();
/** The open calls with `lastSeen`. */
const lingering = new Set<Call>();
const codeIds = new Map<FunctionInfo | SiteInfo, { details: CallDetails; id: number }[]>();
let handOff: HandOff | undefined;
let lastCallId = 0;
let lastCodeId = 0;

export const currentCall = (): Call | undefined => storage.getStore();
export const isOpen = (call: Call): boolean => openCalls.has(call);

/** Makes the running code, and all that it starts, part of a call. The caller must switch back. */
export function switchTo(call: Call | undefined): void {
  endEpoch();
  storage.enterWith(call);
}

/** Runs a function as part of a call. */
export function within<T>(call: Call | undefined, run: () => T): T {
  endEpoch();
  try {
    return storage.run(call, run);
  } finally {
    endEpoch();
  }
}

/** Sets the hand-off of the running code, and returns the previous one. */
export function swapHandOff(next: HandOff | undefined): HandOff | undefined {
  const previous = handOff;
  handOff = next;
  return previous;
}

/** A call and the calls around it, the innermost first. */
export function enclosingCalls(innermost: Call | undefined): Call[] {
  const calls = [];
  for (let call = innermost; call !== undefined; call = call.parent) calls.push(call);
  return calls;
}

/** Whether a diagram may name the call. */
export const isDrawn = ({ site, body, http, statement }: CallDetails): boolean =>
  (http ?? statement) !== undefined ||
  site?.isDrawn === true ||
  body?.isDrawn === true ||
  drawnNames.has(site?.name ?? '') ||
  drawnNames.has(body?.name ?? '');

/** Starts a call. Returns undefined if it is repeated too often, or if its outermost call already has too many. */
export function openCall(parent: Call | undefined, details: CallDetails): Call | undefined {
  endSettledCalls();
  const root = parent?.root ?? parent;
  const test = parent === undefined ? currentTestId() : parent.test;
  const code = details.site ?? details.body;
  if (plan.isForDrawing === true && isInSkippedCode(parent)) return undefined;
  if (code === undefined || isDrawn(details)) noteDrawnCall(root, parent);
  else if (isInSkippedCode(parent) || isCut(code, details, parent, test)) return undefined;
  if (root !== undefined && ++root.descendants > plan.callsMax) {
    if (root.descendants === plan.callsMax + 1)
      write({
        kind: 'gap',
        root: root.id,
        reason: `a call made more than ${plan.callsMax} others (raise --max-nested-calls)`,
      });
    return undefined;
  }
  const handedOff = handOff?.call === parent ? handOff?.time : undefined;
  const id = ++lastCallId;
  const { skipped } = running;
  const call = {
    id,
    parent,
    root,
    test,
    handedOff,
    details,
    skipped,
    start: now(),
    lastSeen: undefined,
    descendants: 0,
  };
  openCalls.add(call);
  return call;
}

const isInSkippedCode = (parent: Call | undefined): boolean => running.skipped > (parent?.skipped ?? 0);

/** Counts a call of undrawn code, and says whether to leave it out. */
function isCut(
  code: FunctionInfo | SiteInfo,
  details: CallDetails,
  parent: Call | undefined,
  test: number | undefined,
): boolean {
  const root = parent?.root ?? parent;
  if (plan.isForDrawing !== true) return isRepeatedTooOften(code, root, test) || isUtility(details, root);
  // A body would otherwise be recorded after its call site was left out.
  if (code === details.body && parent?.cut?.has(details.bodyId) === true) return true;
  if (!isRepeatedTooOften(code, root, test)) return false;
  if (parent !== undefined) reportCut(parent, code.name, details.bodyId);
  return true;
}

function reportCut(parent: Call, name: string, bodyId: string | undefined): void {
  const cut = (parent.cut ??= new Set());
  if (!cut.has(name)) write({ kind: 'gap', call: parent.id, name, reason: `${name} was called too often to record` });
  cut.add(name).add(bodyId);
}

/** Stands for an asynchronous call that is left out. It is never written, and all code inside it counts as skipped. */
export const skippedCall = (parent: Call | undefined): Call => ({
  ...{ id: 0, parent, root: parent?.root ?? parent, test: parent?.test ?? currentTestId(), details: {}, skipped: -1 },
  ...{ handedOff: undefined, start: 0, lastSeen: undefined, descendants: 0 },
});

export function endCall(call: Call, error?: string): void {
  endSettledCalls();
  if (!openCalls.delete(call)) return;
  lingering.delete(call);
  writeCall(call, now(), error);
  noteUsage(call);
  extendCallers(call);
  // A test flushes when it ends. Other processes, such as a server that a test has started, may be killed at any time.
  if (isInTest() || openCalls.has(call.root ?? call)) return;
  const staysUnseen = ({ details: { callback } }: Call): boolean => !callback || !describeCallee(callback).bodyId;
  for (const other of lingering) if (other.root === call && staysUnseen(other)) endAsLastSeen(other);
  flush();
}

/** Keeps a call open after its return. */
export function linger(call: Call): void {
  call.lastSeen = now();
  lingering.add(call);
  extendCallers(call);
}

/** A callback that is called unseen comes after the calls that were made on the way to it. */
function extendCallers({ parent }: Call): void {
  for (const call of lingering.size === 0 ? [] : enclosingCalls(parent))
    if (lingering.has(call) && call.details.callback !== undefined && openCalls.has(call.parent ?? call))
      call.lastSeen = now();
}

export function endAsLastSeen(call: Call): void {
  lingering.delete(call);
  if (openCalls.delete(call)) writeCall(call, call.lastSeen, undefined);
}

/** Forgets a call that nothing refers to. */
export function dropCall(call: Call): void {
  openCalls.delete(call);
}

/** Writes the calls that have not ended, because this thread may now exit or be killed. */
export function writeOpenCalls(): void {
  endSettledCalls();
  for (const call of openCalls) endAsLastSeen(call);
  flush();
}

function writeCall(
  { id, parent, root, test, handedOff, start, details }: Call,
  end: number | undefined,
  error: string | undefined,
): void {
  const { http, statement, isUnsent, delayMs } = details;
  // A generator that starts within its call site is a compiled `async` function, and does not yield to its caller.
  const ranCallback = details.site === undefined ? details.body?.isGenerator : details.ranCallback;
  const record = {
    kind: 'call',
    id,
    parent: parent?.id,
    root: root?.id,
    code: codeIdOf(details),
    test: parent === undefined ? test : undefined,
    start,
    end,
    handedOff,
    isUnsent,
    error,
    ranCallback,
    delayMs,
    http,
    statement,
  };
  // JSON leaves out the undefined fields.
  write(record as CallRecord);
  if (details.isUnawaited === true) write({ kind: 'await', call: id });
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
    name: body !== undefined && drawnNames.has(body.name) ? body.name : info.name,
    ...(body && { file: body.file, line: body.line }),
    ...(owners.length > 0 && { owners }),
    ...(site && { callerFile: site.file, callerLine: site.line }),
    ...(site?.written !== undefined && { written: site.written }),
    ...(body?.registration !== undefined && { registration: body.registration }),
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
