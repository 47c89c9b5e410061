/** Opens and ends calls, and tracks the call that the running code belongs to. */
import { AsyncLocalStorage } from 'node:async_hooks';
import type { CallRecord } from '../../protocol.ts';
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import { endSettledCalls } from './library-promises.ts';
import { drawnNames, plan } from './plan.ts';
import { endEpoch, running } from './probe.ts';
import { isRepeatedTooOften, noteDrawnCall } from './repeats.ts';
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
  /** A run may begin at it, or at a call around it. */
  isInRun: boolean;
  hasChildren: boolean;
  hasDrawnCall: boolean;
  /** It made calls that were left out. */
  isCut: boolean;
  /** The IDs of the bodies whose call sites were left out. */
  cutBodies: Set<string | undefined> | undefined;
}

/** The work that is running was handed off by this call, at this time. */
export interface HandOff {
  readonly call: Call;
  readonly time: number;
}

/** A function that schedules itself nests without bound, and each step would otherwise look at all earlier ones. */
const ENCLOSING_MAX = 128;
const SKIPPED_ID = 0;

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

/** A call and the calls around it, the innermost first. Of a longer chain than `ENCLOSING_MAX`, the middle is left out. */
export function enclosingCalls(innermost: Call | undefined): Call[] {
  const calls = [];
  for (let call = innermost; call !== undefined; call = calls.length < ENCLOSING_MAX ? call.parent : call.root)
    calls.push(call);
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
export function openCall(context: Call | undefined, details: CallDetails): Call | undefined {
  endSettledCalls();
  const parent = recordedCallOf(context);
  const hasName = isDrawn(details);
  if (hasName) noteDrawnCall(parent);
  else if (isCut(details, context)) {
    if (parent !== undefined) reportCut(parent);
    return undefined;
  }
  if (parent !== undefined && !hasRoom(parent.root ?? parent)) return undefined;
  const call = newCall(++lastCallId, parent, details, running.skipped);
  if (parent !== undefined) parent.hasChildren = true;
  call.isInRun ||= hasName;
  call.start = now();
  openCalls.add(call);
  return call;
}

const testOf = (parent: Call | undefined): number | undefined => (parent === undefined ? currentTestId() : parent.test);

const newCall = (id: number, parent: Call | undefined, details: CallDetails, skipped: number): Call => ({
  id,
  parent,
  root: parent?.root ?? parent,
  test: testOf(parent),
  handedOff: handOff?.call === parent ? handOff?.time : undefined,
  details,
  skipped,
  start: 0,
  lastSeen: undefined,
  descendants: 0,
  isInRun: parent?.isInRun ?? plan.entries === undefined,
  hasChildren: false,
  hasDrawnCall: false,
  isCut: false,
  cutBodies: undefined,
});

/** Counts one more call below an outermost call, and reports the first that exceeds the limit. */
function hasRoom(root: Call): boolean {
  if (root.descendants++ === plan.callsMax) {
    const reason = `a call made more than ${plan.callsMax} others (raise --max-nested-calls)`;
    write({ kind: 'gap', root: root.id, reason });
  }
  return root.descendants <= plan.callsMax;
}

const isInSkippedCode = (context: Call | undefined): boolean => running.skipped > (context?.skipped ?? 0);

/** Counts a call of undrawn code, and says whether to leave it out. */
function isCut(details: CallDetails, context: Call | undefined): boolean {
  const code = details.site ?? details.body;
  if (code === undefined || isInSkippedCode(context)) return true;
  // A body would otherwise be recorded after its call site was left out.
  if (code === details.body && context?.cutBodies?.has(details.bodyId) === true) return true;
  if (!isRepeatedTooOften(code, details, context, testOf(context))) return false;
  noteCutSite(details, context);
  return true;
}

function noteCutSite({ site, bodyId }: CallDetails, parent: Call | undefined): void {
  if (site !== undefined && parent !== undefined) (parent.cutBodies ??= new Set()).add(bodyId);
}

/** Joins a body that starts to the call that its site has opened. The site may know a drawn function by another name. */
export function enterBody(call: Call, body: FunctionInfo): void {
  call.details.body = body;
  if (!isDrawn(call.details)) return;
  call.isInRun = true;
  noteDrawnCall(call);
}

function reportCut(parent: Call): void {
  if (!parent.isCut) write({ kind: 'cut', call: parent.id });
  parent.isCut = true;
}

/** Stands for an asynchronous call that is left out. It is never written, and all code inside it counts as skipped. */
export const skippedCall = (context: Call | undefined): Call =>
  context?.id === SKIPPED_ID ? context : newCall(SKIPPED_ID, context, {}, -1);

/** The innermost call of a context that is not left out. */
export const recordedCallOf = (context: Call | undefined): Call | undefined =>
  context?.id === SKIPPED_ID ? context.parent : context;

export function endCall(call: Call, error?: string): void {
  endSettledCalls();
  if (!openCalls.delete(call)) return;
  lingering.delete(call);
  writeCall(call, now(), error);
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
    ...(site && { callerFile: site.file, callerLine: site.line, isUnused: site.isUnused }),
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
