/** The spans that `--calls` records: function calls, and the requests and queries among them. */
import type { Attribute } from '../../../core/trace/index.ts';
import type { Attributes, Convention } from '../../../core/operations/index.ts';

/** The attribute that marks a recorded call. Its value is `RecordedCall.role`. */
export const CALL = 'asdrawn.call';

/** What the attributes of a recorded call say. docs/reference/calls.md describes each field. */
export interface RecordedCall {
  /** `request`: an HTTP request that the process served. `outgoing`: one that it sent. */
  readonly role: 'function' | 'request' | 'outgoing';
  readonly name?: string | undefined;
  /** Where the function is defined. Absent unless the project's own code ran. */
  readonly file?: string | undefined;
  readonly line?: number | undefined;
  /** How many conditions the source of that function has. */
  readonly conditions?: number | undefined;
  /** A hash of those conditions, if it has any. */
  readonly digest?: string | undefined;
  readonly owners?: readonly string[] | undefined;
  readonly callerFile?: string | undefined;
  readonly callerLine?: number | undefined;
  readonly receiver?: readonly string[] | undefined;
  /** The call as its source has it, with masked string literals and `…` for computed arguments: `bus.call('a:b', id)`. */
  readonly written?: string | undefined;
  /** For an anonymous function: the call that it is an argument of, in the same form: `app.post('/orders', …)`. */
  readonly registration?: string | undefined;
  readonly module?: string | undefined;
  readonly library?: string | undefined;
  readonly isMock?: boolean | undefined;
  /** Its call site does nothing with its result. */
  readonly isUnused?: boolean | undefined;
  /** The call had not ended when its process did. */
  readonly isOpen?: boolean | undefined;
  /** It ran a callback of its caller, whose calls are recorded beside it. */
  readonly ranCallback?: boolean | undefined;
  /** How long before its start its caller handed the work to a queue, timer, task or thread. */
  readonly queuedMs?: number | undefined;
  /** How long after its start its result was first awaited, unless that happened at once. */
  readonly awaitedAfterMs?: number | undefined;
  /** Nothing awaited its result. */
  readonly isUnawaited?: boolean | undefined;
  /** It only built lazy work, such as a query, which nothing started. */
  readonly isUnsent?: boolean | undefined;
  /** The functions that its code may have called unseen, and why the recorder could not follow the first. */
  readonly unfollowed?: readonly string[] | undefined;
  readonly unfollowedReason?: string | undefined;
  /** A limit left out some calls inside it. Those of the functions that the recording was made for are all there. */
  readonly isCut?: boolean | undefined;
  /** Only under `fuzz --calls`, for an asynchronous call: how late it was to return, which may be 0. */
  readonly delayMs?: number | undefined;
  /** On an outermost call: its test with its file, the files that the test replaces, and why calls below it are missing. */
  readonly test?: string | undefined;
  readonly testFile?: string | undefined;
  readonly mocked?: readonly string[] | undefined;
  readonly gap?: string | undefined;
  /** On an outermost call that stands for several equal ones: their tests. Use `testsOf`. */
  readonly repeats?: string | undefined;
}

/** The calls that a recorder makes return late: the first `callsMax` of each test at these call sites. */
export interface CallDelay {
  readonly sites: readonly Pick<RecordedCall, 'callerFile' | 'callerLine' | 'name'>[];
  readonly delayMs: number;
  readonly callsMax: number;
}

const ATTRIBUTES = {
  role: [CALL, 'string'],
  name: ['code.function.name', 'string'],
  file: ['code.file.path', 'string'],
  line: ['code.line.number', 'number'],
  conditions: ['asdrawn.call.conditions', 'number'],
  digest: ['asdrawn.call.conditions.digest', 'string'],
  owners: ['asdrawn.call.owners', 'list'],
  callerFile: ['asdrawn.call.caller.file', 'string'],
  callerLine: ['asdrawn.call.caller.line', 'number'],
  receiver: ['asdrawn.call.receiver', 'list'],
  written: ['asdrawn.call.written', 'string'],
  registration: ['asdrawn.call.registration', 'string'],
  module: ['asdrawn.call.module', 'string'],
  library: ['asdrawn.call.library', 'string'],
  isMock: ['asdrawn.call.mock', 'boolean'],
  isUnused: ['asdrawn.call.unused', 'boolean'],
  isOpen: ['asdrawn.call.open', 'boolean'],
  ranCallback: ['asdrawn.call.callback', 'boolean'],
  queuedMs: ['asdrawn.call.queued_ms', 'number'],
  awaitedAfterMs: ['asdrawn.call.awaited_after_ms', 'number'],
  isUnawaited: ['asdrawn.call.unawaited', 'boolean'],
  isUnsent: ['asdrawn.call.unsent', 'boolean'],
  unfollowed: ['asdrawn.call.unfollowed', 'list'],
  unfollowedReason: ['asdrawn.call.unfollowed.reason', 'string'],
  isCut: ['asdrawn.call.cut', 'boolean'],
  repeats: ['asdrawn.call.repeats', 'string'],
  delayMs: ['asdrawn.call.delay_ms', 'number'],
  test: ['test.case.name', 'string'],
  testFile: ['asdrawn.call.test.file', 'string'],
  mocked: ['asdrawn.call.mocked', 'list'],
  gap: ['asdrawn.call.gap', 'string'],
} as const satisfies Record<keyof RecordedCall, readonly [string, string]>;

const FIELDS = Object.entries(ATTRIBUTES);
const LIST_SEPARATOR = ', ';
/** `bind` checks one recording many times. */
const recordedCalls = new WeakMap<Attributes, RecordedCall>();

/** Labels a call by its function's name, alone and after its class. A query or request has its own convention. */
export const call: Convention = {
  name: 'call',
  protocol: 'other',
  peer: 'service',
  recognizes: (attributes) => attributes[CALL] !== undefined,
  labels(attributes, spanName) {
    const { name = spanName, owners = [], receiver = [] } = readCall(attributes) ?? {};
    return [name, ...[...owners, ...receiver.slice(-1)].map((owner) => `${owner}.${name}`)];
  },
  hasFixedLabel: (attributes) => call.recognizes(attributes, ''),
};

/** Reads a recorded call. Returns undefined for any other span. Attributes of the wrong type are ignored. */
export function readCall(attributes: Attributes): RecordedCall | undefined {
  const role = attributes[CALL];
  if (role !== 'function' && role !== 'request' && role !== 'outgoing') return undefined;
  const known = recordedCalls.get(attributes);
  if (known !== undefined) return known;
  const fields: Record<string, Attribute | readonly string[]> = {};
  for (const [field, [key, type]] of FIELDS) {
    const value = attributes[key];
    if (type === 'list' && typeof value === 'string') fields[field] = value.split(LIST_SEPARATOR);
    else if (value !== undefined && typeof value === type) fields[field] = value;
  }
  const recorded = { ...fields, role } as const;
  recordedCalls.set(attributes, recorded);
  return recorded;
}

/** The attributes for a recorded call. */
export function writeCall(recorded: Partial<RecordedCall>): Record<string, Attribute> {
  const fields = new Map<string, Attribute | readonly string[] | undefined>(Object.entries(recorded));
  const attributes: Record<string, Attribute> = {};
  for (const [field, [key]] of FIELDS) {
    const value = fields.get(field);
    const written = typeof value === 'object' ? value.join(LIST_SEPARATOR) : value;
    if (written !== undefined && written !== '' && written !== false) attributes[key] = written;
  }
  return attributes;
}
