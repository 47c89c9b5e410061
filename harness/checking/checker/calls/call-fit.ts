/** Decides whether a recorded call fits an arrow. */
import type { WrittenCall } from '../../../diagrams/contract/index.ts';
import { areOpposed, effectOfName, effectOfVerb } from '../../../traces/conventions/index.ts';
import type { TraceEvent } from '../../../traces/trace/index.ts';
import type { CallArrow } from './arrows.ts';
import type { Callee } from './call-tree.ts';
import { FIT, objectFit } from './name-fit.ts';
import { foldIdentifier, holdersOf, wordsOfName } from './names.ts';
import type { Participants } from './participants.ts';

/**
 * - `label`: by its name, request or statement.
 * - `indirect`: by a name in a string, by its registration, or by a bound name outside the receiver's code. It counts
 *   only in a run where no call fits by its label.
 * - `guess`: by its name, although its callee or its arguments may well be others.
 * - `ends`: only by its participants.
 * - `instead`: it took the place of a function that is gone.
 */
export type Fit = 'label' | 'indirect' | 'guess' | 'ends' | 'instead' | undefined;

/** Whether the call fits the arrow, whoever made it. */
export function fitOf(arrow: CallArrow, callee: Callee, event: TraceEvent, participants: Participants): Fit {
  const { from, to, match } = arrow.message;
  const { call, owner, standsFor } = callee;
  if (arrow.unsettled !== undefined || !arrow.meetsCondition(event)) return undefined;
  if (arrow.kind === 'request') return call.role !== 'function' && arrow.hasLabel(event) ? 'label' : undefined;
  if (hasName(arrow, callee)) return fitByName(arrow, callee, participants);
  if (isRegistered(arrow, callee)) return 'indirect';
  const words = (callee.written?.strings ?? []).map((text) => (/\s/u.test(text) ? [] : text.split(/[^\w$]+/u)));
  const [, holder = ''] =
    words.find((one) => arrow.names.includes(foldIdentifier(one.at(-1) ?? '')))?.toReversed() ?? [];
  if (holder !== '' && participants.isCalled(to, holder)) return 'indirect';
  const isReceiver = owner === undefined ? standsFor.includes(to ?? -1) : owner === to;
  const isFunction = event.span?.protocol === 'other';
  if (!isFunction && call.role !== 'request' && (arrow.isBound || !participants.isCertain(to)) && from !== to)
    if (arrow.hasLabel(event)) return 'label';
  if (event.span?.isHousekeeping === true) return undefined;
  if (owner === to && arrow.isReplacedBy?.(event.label) === true) return 'instead';
  if (arrow.kind === 'named' || arrow.kind === 'unrecorded' || from === to) return undefined;
  if (arrow.isBound)
    return (match.label ?? match.words) === undefined && (isReceiver || !isFunction) ? 'label' : undefined;
  if (contradictsStatement(arrow, callee, event)) return undefined;
  if (call.file === undefined && call.role === 'function' && isOpposed(arrow, event)) return undefined;
  const isSomeServer = call.role === 'outgoing' && standsFor.length === 0 && participants.mayBeRemote(to);
  if (!isReceiver && !isSomeServer) return undefined;
  return arrow.kind === 'stale' && arrow.isReplacedBy === undefined ? 'instead' : 'ends';
}

/** A function has its own name, and the alias that it is called by. An expression has been tested already. */
const hasName = ({ selects, names, message }: CallArrow, { call, name, written }: Callee): boolean =>
  selects === undefined
    ? names.includes(name) || (written !== undefined && names.includes(foldIdentifier(written.name)))
    : message.match.words === undefined || selects(call);

const isRegistered = (arrow: CallArrow, { registration }: Callee): boolean =>
  registration !== undefined &&
  (arrow.isBound || arrow.strings.length > 0) &&
  arrow.names.includes(foldIdentifier(registration.name)) &&
  hasArguments(arrow, registration);

const hasArguments = ({ strings, callbacks }: CallArrow, written: WrittenCall | undefined): boolean =>
  strings.every((one) => written?.strings.includes(one)) &&
  callbacks.every((one) => written?.identifiers.includes(one));

/** Whether the call only passes the drawn one on, as a bus does. Its body is then not the receiver's. */
export const isRelay = (arrow: CallArrow, callee: Callee): boolean =>
  arrow.kind === 'named' &&
  (hasName(arrow, callee)
    ? arrow.strings.length + arrow.callbacks.length > 0 && callee.owner !== arrow.message.to
    : !isRegistered(arrow, callee));

function fitByName(arrow: CallArrow, callee: Callee, participants: Participants): Fit {
  const { isBound, qualifier, message } = arrow;
  const { from, to } = message;
  const { call, owner, standsFor, written } = callee;
  const byArguments = arrow.strings.length + arrow.callbacks.length > 0;
  const isHolder = qualifier !== undefined && holdersOf(call).some((one) => isSameName(one, qualifier));
  if (!isHolder && hasOtherQualifier(arrow, callee, participants)) return undefined;
  if (isBound && byArguments)
    return hasArguments(arrow, written) ? 'label' : written === undefined ? 'guess' : undefined;
  if (isBound && (isHolder || arrow.selects?.({ role: 'function', name: call.name }) === false)) return 'label';
  const isReceiver = owner === undefined ? standsFor.includes(to ?? -1) : owner === to;
  // A mock is often held in a variable of any name. Undrawn code fits unless the receiver's own code is known.
  const isForeign = call.isMock !== true && (call.file ?? call.library) !== undefined;
  // A guess about whose code it is never overrides a binding. People label a query with the sender's own helper.
  const others = (owner === undefined ? standsFor : [owner]).filter(
    (one) => (!isBound || participants.isCertain(one)) && (one !== from || participants.isFound(to)),
  );
  const isUnknown = others.length === 0 || callee.isInSubclass;
  // A self-arrow may name a helper in any file, unless the participant has a function of that name.
  const isHelper = from === to && (!arrow.isDeclared || callee.isInSubclass);
  const isOthersFake = from === to && !participants.unitsOf(to).some(({ file }) => file === (call.callerFile ?? file));
  const mayBeReceiver = isUnknown && (isHelper || !(isForeign || isOthersFake) || !participants.isCertain(to));
  if (isReceiver || mayBeReceiver) {
    // The strings in a label may be examples.
    const hasOwnStrings = byArguments && hasArguments(arrow, written);
    if (!hasOwnStrings && byArguments && written !== undefined && written.strings.length > 0) return 'guess';
    const isCommon =
      !isBound && !isHolder && !hasOwnStrings && wordsOfName(written?.name ?? call.name ?? '').length === 1;
    return !isReceiver && isForeign && isCommon && from !== to ? 'guess' : 'label';
  }
  // The participant's name may fit the wrong code.
  if (isBound && isForeign && !participants.isMapped(to) && !(arrow.isDeclared && participants.isCertain(to)))
    return 'indirect';
  // The name of a mock's variable is only a sign that it stands for another participant.
  return call.isMock === true && (call.module ?? call.owners) === undefined ? 'ends' : undefined;
}

/**
 * `orders.find()` is not `db.users.find()`. In a label, the receiver's own variable may have any name. In a binding,
 * it may have been renamed if either name is short for the callee's class.
 */
function hasOtherQualifier(arrow: CallArrow, { call, owner }: Callee, participants: Participants): boolean {
  const { qualifier, message, isBound, strings, callbacks } = arrow;
  const { receiver = [], owners = [], file } = call;
  const last = receiver.at(-1) ?? '';
  const isPart = file === undefined && receiver.length > 1;
  if (qualifier === undefined) return false;
  if (!isBound) return isPart && !participants.isCalled(message.to, last);
  if (isPart || strings.length + callbacks.length > 0) return isPart;
  const isShortFor = (variable: string, name: string): boolean =>
    objectFit(wordsOfName(name), wordsOfName(variable), true) < FIT.none;
  const isPartOf = (one: string, other: string): boolean =>
    objectFit(wordsOfName(other), wordsOfName(one), false) < FIT.none;
  // A class never stands for another, but a mock may not show its class.
  if (/^\p{Lu}/u.test(qualifier) && (file !== undefined || owners.length > 0)) return true;
  if (owner === message.to && [qualifier, last].some((one) => participants.isCalled(owner, one))) return false;
  if (/^\p{Lu}/u.test(qualifier) && participants.isCalled(message.to, last)) return false;
  return !(owners.some((one) => isShortFor(qualifier, one)) || isPartOf(qualifier, last) || isPartOf(last, qualifier));
}

const isSameName = (one: string, other: string): boolean => wordsOfName(one).join() === wordsOfName(other).join();

/** "Store the order" is not a `findOne` or a `SELECT`. The project's own functions may do more than their names say. */
const isOpposed = ({ verb }: CallArrow, { label }: TraceEvent): boolean =>
  areOpposed(verb, { label, effect: effectOfName(label.split(' ')[0] ?? '') });

/** An arrow that shows a statement is not matched by another statement, nor by a library's `bindparams()`. */
function contradictsStatement({ message }: CallArrow, { call }: Callee, { span, label }: TraceEvent): boolean {
  const text = message.match.label ?? '';
  const verb = /^(?:SELECT|INSERT|UPDATE|DELETE)\b/u.exec(text)?.[0];
  if (verb === undefined) return false;
  if (span?.protocol === 'database') return /^\w+ (?:INTO |FROM )?[\w."]+$/u.test(text) || !label.startsWith(verb);
  return call.library !== undefined && call.isMock !== true && effectOfName(label) !== effectOfVerb(verb);
}
