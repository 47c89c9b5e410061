/** Says which recorded calls matter outside the project's code. docs/reference/lock.md lists the rules. */
import type { TraceEvent } from '../../../core/trace/index.ts';
import type { RecordedCall } from './call.ts';
import * as words from './effect-words.ts';
import { effectOf, effectOfCacheCommand, effectOfName } from '../../../core/operations/index.ts';
import { isComputingModule, storesOf } from './stores.ts';

/** What a call does outside. Neither name depends on the helper that makes it. */
export interface CallEffect {
  readonly target: string;
  readonly operation: string;
  readonly isWrite: boolean;
}

/** A call, with its names in the form of `spaced`. `holders` are its variables, its classes and its library. */
interface Subject {
  readonly call: RecordedCall;
  readonly event: TraceEvent;
  readonly method: string;
  readonly library: string;
  readonly holders: readonly string[];
}

type Rule = readonly [name: string, applies: (subject: Subject) => boolean, effect?: (subject: Subject) => CallEffect];

/** The first rule that applies decides. A call that meets none is computation. */
const RULES: readonly Rule[] = [
  ['statement', ({ event }) => event.span?.protocol === 'database', statementEffect],
  ['request', ({ call }) => call.role === 'outgoing', requestEffect],
  ['diagnostics', isDiagnosticCall],
  ['reply', (subject) => subject.call.role === 'request' || isHeldBy(words.REPLY, subject)],
  ['file', ({ library }) => words.FILE_LIBRARY.test(library), systemEffect('files', words.FILE_CHANGE)],
  ['process', ({ library }) => words.PROCESS_LIBRARY.test(library), systemEffect('processes', words.PROCESS_START)],
  ['stream or transaction', opensStreamOrTransaction, (subject) => ({ ...methodEffect(subject), isWrite: true })],
  ['preparation', ({ call: { name = '' }, method }) => words.PREPARATION.test(method) || /^(?:[A-Z]|__)/u.test(name)],
  ['own store', isOwnStore, methodEffect],
  ['own code', ({ call }) => call.file !== undefined],
  ['mock', ({ call }) => call.isMock === true, methodEffect],
  ['client', isClient, methodEffect],
];

const decisions = new WeakMap<RecordedCall, { readonly rule: string; readonly effect: CallEffect | undefined }>();

function decide(call: RecordedCall, event: TraceEvent): NonNullable<ReturnType<typeof decisions.get>> {
  return decisions.getOrInsertComputed(call, () => {
    const { name = '', library = '', receiver = [], owners = [] } = call;
    const holders = [...receiver, ...owners, library].map(words.spaced);
    const subject = { call, event, method: words.spaced(name), library: words.spaced(library), holders };
    const [rule, , effect] = RULES.find(([, applies]) => applies(subject)) ?? ['computation'];
    return { rule, effect: effect?.(subject) };
  });
}

/** Undefined if the call itself is no effect. `event` is its start. */
export const effectOfCall = (call: RecordedCall, event: TraceEvent): CallEffect | undefined =>
  decide(call, event).effect;

/** Whether the call logs, measures or reads a clock. Nothing inside such a call is an effect either. */
export const isDiagnostics = (call: RecordedCall, event: TraceEvent): boolean =>
  decide(call, event).rule === 'diagnostics';

const isHeldBy = (pattern: RegExp, { holders }: Subject): boolean => holders.some((one) => pattern.test(one));

/** The project's own `TimerService` may be its business, so its code counts only if it is a logger. */
function isDiagnosticCall(subject: Subject): boolean {
  const { call, method } = subject;
  if (call.file !== undefined) return /\blog(?:ger|ging)?\.\w+$/iu.test(call.file) || isHeldBy(/logger$/u, subject);
  return isHeldBy(words.DIAGNOSTICS, subject) || words.DIAGNOSTIC_METHOD.test(method);
}

/** A repository that keeps its data in memory stands for a database, as a mock does. */
function isOwnStore(subject: Subject): boolean {
  const { file, callerFile = file } = subject.call;
  return file !== undefined && file !== callerFile && isHeldBy(words.STORE, subject);
}

function opensStreamOrTransaction(subject: Subject): boolean {
  const { file, isMock } = subject.call;
  return words.STREAM_OR_TRANSACTION.test(subject.method) && (isMock ?? (file === undefined && isClient(subject)));
}

function isClient(subject: Subject): boolean {
  const { call, method } = subject;
  // Python's own queues and collections are recorded only if a diagram names them.
  if (call.library === undefined && call.callerFile?.endsWith('.py') === true) return false;
  if (words.SENDING.test(method)) return true;
  if (isComputingModule(call.library)) return false;
  // Streams, parsers and documents extend `EventEmitter`.
  const own = { ...subject, holders: subject.holders.filter((one) => one !== 'event emitter') };
  return storesOf(call).length > 0 || isHeldBy(words.STORE, own) || isHeldBy(words.CLIENT, own);
}

/** A segment with a digit may be another one in each run. */
const withoutIds = (label: string): string => label.replace(/(?<=[/ ])[^/ ]*\d[^/ ]*/gu, '{id}');

function statementEffect({ event }: Subject): CallEffect {
  const isWrite = effectOf(event) === 'write' || /^(?:COMMIT|ROLLBACK)$/u.test(event.label);
  return { target: 'database', operation: event.label.replace(/\d{3,}/gu, '{id}'), isWrite };
}

function requestEffect({ event }: Subject): CallEffect {
  const target = event.to.replace(/:\d+$/u, '');
  return { target, operation: withoutIds(event.label), isWrite: effectOf(event) === 'write' };
}

function systemEffect(target: string, changes: RegExp): (subject: Subject) => CallEffect {
  return ({ call: { name = '' }, method }) => ({
    target,
    operation: `${name.replace(/Sync$/u, '')}()`,
    isWrite: changes.test(method),
  });
}

function methodEffect({ call, method }: Subject): CallEffect {
  const { name = '', receiver = [], owners = [], library = owners[0] ?? '' } = call;
  const path = receiver.filter((one, at) => at === 0 || !words.PREPARATION.test(words.spaced(one)));
  const target = path.slice(-2).join('.') || library;
  const byVerb = [effectOfName(name), effectOfCacheCommand(name)].find((effect) => effect !== 'unknown');
  const isWrite = byVerb === undefined ? words.CHANGE.test(method) || isCommand(call, method) : byVerb === 'write';
  return { target, operation: `${name}()`, isWrite };
}

/** A bare `next()` or `done()` only hands control back to its test. */
const isCommand = ({ isUnused, receiver, module, library }: RecordedCall, method: string): boolean =>
  isUnused === true && !words.INSPECTION.test(method) && (receiver ?? module ?? library) !== undefined;
