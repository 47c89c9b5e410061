/** The ordered rules that decide whether a recorded call is an arrow. The first rule that applies decides. */
import { lockedName } from '../../lock-entries/index.ts';
import type { WrittenCall } from '../../../../core/contract/index.ts';
import { areOpposed, effectOfName, effectOfVerb } from '../../../../core/operations/index.ts';
import type { TraceEvent } from '../../../../core/trace/index.ts';
import { layersInside } from '../diagram/layers.ts';
import { policyOf } from '../policy.ts';
import type { CallArrow, Project } from './arrows.ts';
import { receiversOf, type Callee } from './callees.ts';
import { foldIdentifier, isConstructorName, wordsOfName } from './names.ts';
import { hasQualifier, isAlias, isOtherClass, isOtherClassMock, isOtherPart, isReceiver } from './receivers.ts';
import { hasUncertainReceiver, isOnReceiver, isOtherModel, isOtherStore } from './receivers.ts';
import { isOwnWrapper, isSendersOwn, isSimilarVariable, isVariableGone, mayBeReceiver } from './receivers.ts';
import { isOtherRoute } from './routes.ts';

/**
 * - `exact`: the call is the arrow.
 * - `fallback`: it is the arrow unless another call in the same tree is an exact fit.
 * - `optional`: it is the arrow if the run has a place for it, and otherwise an undrawn call.
 * - `guess`: it has the arrow's name, but may well be another function.
 * - `review`: like `guess`, but only a binding can make it the arrow.
 * - `possible`: it is one of the calls between the arrow's participants, and the order of the run chooses among them.
 * - `replacement`: like `possible`, for a function that is gone.
 */
export type Fit = 'exact' | 'fallback' | 'optional' | 'guess' | 'review' | 'possible' | 'replacement';

/** An arrow and a call. */
export interface Pair extends Project {
  readonly arrow: CallArrow;
  readonly callee: Callee;
  readonly event: TraceEvent;
}

/** One rule. README.md lists them, and testdata/rules.txt has an example of each. */
export interface Rule {
  readonly name: string;
  /** The pairs that it is for: the arrow shows a request, the call has the arrow's name, or it has another. */
  readonly on: 'request' | 'same name' | 'other name';
  readonly sentence: string;
  readonly fit: Fit | 'no';
  readonly applies: (pair: Pair) => boolean;
}

const BINDING_RULES: readonly Rule[] = [
  {
    name: 'other-part',
    on: 'same name',
    sentence: '`order.create` is not `prisma.user.create`: another part of a library or mock is another object.',
    fit: 'no',
    applies: (pair) => isOtherPart(pair) || isOtherModel(pair),
  },
  {
    name: 'bound-call',
    on: 'same name',
    sentence:
      'The binding gives a call as written, and this call has its quoted strings and the functions that it passes.',
    fit: 'exact',
    applies: ({ arrow, callee }) => isBoundCall(arrow) && hasArguments(arrow, callee.written),
  },
  {
    name: 'unwritten-call',
    on: 'same name',
    sentence: 'The binding gives a call as written, but the recording lacks the text of this call.',
    fit: 'guess',
    applies: ({ arrow, callee }) => isBoundCall(arrow) && callee.written === undefined,
  },
  {
    name: 'other-arguments',
    on: 'same name',
    sentence: 'The binding gives a call as written, and this call has other arguments.',
    fit: 'no',
    applies: ({ arrow }) => isBoundCall(arrow),
  },
  {
    name: 'bound-object',
    on: 'same name',
    sentence:
      'The binding names the class, file, library or variable of this call, as in `OrderRepo.save` or `Till.charge_*`.',
    fit: 'exact',
    applies: (pair) => pair.arrow.isBound && (hasQualifier(pair) || isSelectedByObject(pair)),
  },
  {
    name: 'adapter',
    on: 'same name',
    sentence:
      "The receiver's function is not the bound call of the same name that it makes itself, or made in the lock.",
    fit: 'no',
    applies: isAdapter,
  },
  {
    name: 'renamed-variable',
    on: 'same name',
    sentence: 'The binding names a variable that the calling file no longer has, and the callee may be the receiver.',
    fit: 'fallback',
    applies: (pair) => isOtherObject(pair) && isVariableGone(pair) && mayBeReceiver(pair),
  },
  {
    name: 'aliased-variable',
    on: 'same name',
    sentence:
      'The binding names a variable, and the calling file passes or assigns only that one to the variable of this call.',
    fit: 'exact',
    applies: (pair) => isOtherObject(pair) && isAlias(pair),
  },
  {
    name: 'other-object',
    on: 'same name',
    sentence:
      'The binding names another class, file or variable. A variable that is named after its class or participant is the same.',
    fit: 'no',
    applies: isOtherObject,
  },
  {
    name: 'bound-elsewhere',
    on: 'same name',
    sentence: "The binding names this function, and it is outside the code that has the receiver's name.",
    fit: 'fallback',
    applies: (pair) => pair.arrow.isBound && !mayBeReceiver(pair) && isCodeElsewhere(pair),
  },
  {
    name: 'registration',
    on: 'other name',
    sentence: "The arrow shows the call that registers this handler, as in `router.post('/guests')`.",
    fit: 'fallback',
    applies: isRegistered,
  },
];

const LABEL_RULES: readonly Rule[] = [
  {
    name: 'request',
    on: 'request',
    sentence: 'The process served or sent a request with the drawn method and path.',
    fit: 'exact',
    applies: (pair) =>
      pair.callee.call.role !== 'function' &&
      pair.arrow.hasLabel(pair.event) &&
      !isOtherRoute(pair, pair.arrow, pair.event),
  },
  {
    name: 'drawn-class',
    on: 'same name',
    sentence: "The label names a class, as in `Employee.create()`, and the function is that class's.",
    fit: 'exact',
    applies: (pair) => pair.callee.call.owners?.includes(pair.arrow.className ?? '') === true && !isSendersOwn(pair),
  },
  {
    name: 'other-class',
    on: 'same name',
    sentence: 'The label names a class, and the function is that of an unrelated class.',
    fit: 'no',
    applies: isOtherClass,
  },
  {
    name: 'mock-of-other-class',
    on: 'same name',
    sentence: 'The callee is a mock of a class in the project that is neither the receiver nor one of its base types.',
    fit: 'no',
    applies: isOtherClassMock,
  },
  {
    name: 'other-store',
    on: 'same name',
    sentence: 'The receiver and the variable of the call are named as stores of different things.',
    fit: 'no',
    applies: isOtherStore,
  },
  {
    name: 'misnamed-mock',
    on: 'same name',
    sentence: 'Only the name of its variable says that this mock stands for another participant.',
    fit: 'possible',
    applies: (pair) => !mayBeReceiver(pair) && isAnonymousMock(pair.callee),
  },
  {
    name: 'other-code',
    on: 'same name',
    sentence: "The function is another participant's, or it is undrawn code while the receiver's own code is known.",
    fit: 'no',
    applies: (pair) => !(mayBeReceiver(pair) || hasUncertainReceiver(pair)) || isOwnWrapper(pair),
  },
  {
    name: 'uncertain-receiver',
    on: 'same name',
    sentence:
      "The receiver is uncertain: the sender's own function, guessed code, or other code in a variable of that name.",
    fit: 'review',
    applies: (pair) => isSendersOwn(pair) || !mayBeReceiver(pair),
  },
  {
    name: 'other-string',
    on: 'same name',
    sentence:
      "The label has other quoted strings than the call, which may be examples: `emit('paid')` for `emit('sent')`.",
    fit: 'guess',
    applies: mayHaveOtherString,
  },
  {
    name: 'receiver',
    on: 'same name',
    sentence: "The function is the receiver's own or an inherited one, or a mock or library stands for the receiver.",
    fit: 'exact',
    applies: isOnReceiver,
  },
  {
    name: 'common-name',
    on: 'same name',
    sentence: 'The name is one word, such as `parse`, in code that is not known to be the receiver.',
    fit: 'guess',
    applies: isCommonName,
  },
  {
    name: 'built-in',
    on: 'same name',
    sentence: 'The function is part of the language, and the receiver may have its own of that name.',
    fit: 'fallback',
    applies: ({ callee: { call } }) => call.isMock !== true && (call.file ?? call.library ?? call.module) === undefined,
  },
  {
    name: 'name',
    on: 'same name',
    sentence: 'The function or its import alias has the drawn name, and nothing ties it to another participant.',
    fit: 'exact',
    applies: () => true,
  },
  {
    name: 'name-in-string',
    on: 'other name',
    sentence: "The call names the receiver and the function in a string, as `bus.call('Rooms:assignRoom')` does.",
    fit: 'fallback',
    applies: isNamedInString,
  },
  {
    name: 'helper-statement',
    on: 'other name',
    sentence: 'Undrawn code runs the drawn statement, as a helper in a file of its own does.',
    fit: 'optional',
    applies: (pair) => isDrawnStatement(pair) && isFromUndrawnCode(pair),
  },
  {
    name: 'statement',
    on: 'other name',
    sentence: 'The call has the drawn statement, such as `INSERT orders`.',
    fit: 'exact',
    applies: isDrawnStatement,
  },
  {
    name: 'housekeeping',
    on: 'other name',
    sentence: 'A statement such as `BEGIN` or `PRAGMA` is an arrow only if the label shows it.',
    fit: 'no',
    applies: ({ event }) => event.span?.isHousekeeping === true,
  },
  {
    name: 'renamed-function',
    on: 'other name',
    sentence: 'The receiver lacks the bound function, and the lock shows that this call to it is new.',
    fit: 'replacement',
    applies: (pair) => pair.arrow.mayBeRenamed && pair.callee.owner === pair.arrow.message.to && isNewCall(pair),
  },
  {
    name: 'bound-condition',
    on: 'other name',
    sentence: 'The binding gives only a condition, and this call to the receiver meets it.',
    fit: 'exact',
    applies: (pair) => isOnlyCondition(pair.arrow) && (isReceiver(pair) || pair.event.span?.protocol !== 'other'),
  },
];

const PROSE_RULES: readonly Rule[] = [
  {
    name: 'other-statement',
    on: 'other name',
    sentence: 'A drawn statement is not another statement, nor a library call that does something else.',
    fit: 'no',
    applies: contradictsStatement,
  },
  {
    name: 'opposite-verb',
    on: 'other name',
    sentence: 'Prose that says "store" is not the `find` of a library or mock, nor the other way around.',
    fit: 'no',
    applies: hasOppositeVerb,
  },
  {
    name: 'stale-name',
    on: 'other name',
    sentence: 'The source lacks the drawn function, so any call to the receiver may have taken its place.',
    fit: 'replacement',
    applies: (pair) => pair.arrow.kind === 'stale' && !pair.arrow.mayBeRenamed && fitsParticipants(pair),
  },
  {
    name: 'participants',
    on: 'other name',
    sentence: 'Prose may be any call to its receiver.',
    fit: 'possible',
    applies: fitsParticipants,
  },
];

/** All rules, in their order. */
export const RULES: readonly Rule[] = [...BINDING_RULES, ...LABEL_RULES, ...PROSE_RULES];

/** The rule that decides a pair. If there is none, the call is not the arrow. */
export function ruleFor(pair: Pair, rules: readonly Rule[]): Rule | undefined {
  const byName = hasName(pair.arrow, pair.callee) ? 'same name' : 'other name';
  const on = pair.arrow.kind === 'request' ? 'request' : byName;
  return rules.find((rule) => rule.on === on && rule.applies(pair));
}

/** Whether the call only passes the drawn one on, as a bus does. Its body is then not the receiver's. */
export function isRelay(pair: Pair): boolean {
  const { arrow, callee } = pair;
  if (arrow.kind !== 'named') return false;
  return hasName(arrow, callee) ? showsArguments(arrow) && callee.owner !== arrow.message.to : !isRegistered(pair);
}

/** A function has its own name, and the alias that it is called by. An expression is tested as the arrow's condition. */
function hasName({ selects, names, drawnName, message }: CallArrow, callee: Callee): boolean {
  const { call, name, written } = callee;
  if (selects !== undefined) return message.match.words === undefined || selects(call);
  if (isConstructorName(drawnName) && call.owners?.some((one) => one === call.name) === true)
    return receiversOf(callee).some((one) => one === message.to);
  return names.includes(name) || names.includes(foldIdentifier(written?.name ?? ''));
}

const showsArguments = ({ strings, callbacks }: CallArrow): boolean => strings.length + callbacks.length > 0;

const isBoundCall = (arrow: CallArrow): boolean => arrow.isBound && showsArguments(arrow);

const hasArguments = ({ strings, callbacks }: CallArrow, written: WrittenCall | undefined): boolean =>
  strings.every((one) => written?.strings.includes(one)) &&
  callbacks.every((one) => written?.identifiers.includes(one));

/** The arguments of a test's own call are not recorded. It counts only as the start of what is drawn inside it. */
function mayHaveOtherString({ arrow, callee: { written, call }, participants, contract }: Pair): boolean {
  const { from, index } = arrow.message;
  if (hasArguments(arrow, written)) return false;
  if (written !== undefined) return written.strings.length > 0;
  return call.callerFile === undefined && participants.isCertain(from) && layersInside(contract, index).length === 0;
}

const isSelectedByObject = ({ arrow, callee }: Pair): boolean =>
  arrow.selects?.({ role: 'function', name: callee.call.name }) === false;

function isOtherObject(pair: Pair): boolean {
  return pair.arrow.isBound && pair.arrow.qualifier !== undefined && !isSimilarVariable(pair, pair.arrow.qualifier);
}

/** Once the bound call is dropped, only the lock shows that this function was not the arrow. */
function isAdapter(pair: Pair): boolean {
  const { arrow, callee } = pair;
  if (!arrow.isBound || arrow.qualifier === undefined || callee.owner !== arrow.message.to) return false;
  return arrow.adapters.some(({ file }) => file === callee.call.file) || (arrow.isLocked && !isNewCall(pair));
}

const isProjectOrLibrary = ({ call }: Callee): boolean =>
  call.isMock !== true && (call.file ?? call.library) !== undefined;

const isAnonymousMock = ({ call }: Callee): boolean =>
  call.isMock === true && (call.module ?? call.owners) === undefined;

/** The participant's name may fit the wrong code, unless the binding names that code or it has the function. */
function isCodeElsewhere({ arrow, callee, participants }: Pair): boolean {
  const { to } = arrow.message;
  return isProjectOrLibrary(callee) && !participants.isMapped(to) && !(arrow.isDeclared && participants.isCertain(to));
}

function isRegistered({ arrow, callee: { registration } }: Pair): boolean {
  const isNamed = arrow.names.includes(foldIdentifier(registration?.name ?? ''));
  return isNamed && (arrow.isBound || arrow.strings.length > 0) && hasArguments(arrow, registration);
}

function isCommonName(pair: Pair): boolean {
  const { arrow, callee } = pair;
  const isSpecific =
    arrow.isBound || hasQualifier(pair) || (showsArguments(arrow) && hasArguments(arrow, callee.written));
  const isOneWord = wordsOfName(callee.written?.name ?? callee.call.name ?? '').length === 1;
  return !isSpecific && isOneWord && isProjectOrLibrary(callee) && arrow.message.from !== arrow.message.to;
}

function isNamedInString({ arrow, callee, participants }: Pair): boolean {
  const paths = (callee.written?.strings ?? [])
    .filter((text) => !/\s/u.test(text))
    .map((text) => text.split(/[^\w$]+/u));
  const object = paths.find((words) => arrow.names.includes(foldIdentifier(words.at(-1) ?? '')))?.at(-2);
  return object !== undefined && participants.isCalled(arrow.message.to, object);
}

/** An arrow to a class of the project means one of its functions, unless the binding says otherwise. */
function isDrawnStatement({ arrow, callee, event, participants }: Pair): boolean {
  const { from, to } = arrow.message;
  const isSent = event.span?.protocol !== 'other' && callee.call.role !== 'request';
  return isSent && from !== to && (arrow.isBound || !participants.isCertain(to)) && arrow.hasLabel(event);
}

/** A statement that a library sends has no call site. */
const isFromUndrawnCode = ({ callee: { call }, facts }: Pair): boolean =>
  call.callerFile !== undefined && facts.units.every(({ file }) => file !== call.callerFile);

function isNewCall({ arrow, event, contract }: Pair): boolean {
  const name = lockedName({ ...arrow.drawn, text: `${event.label}()` });
  return arrow.isLocked && policyOf(contract).locked?.undrawn.includes(name) === false;
}

const isProse = ({ kind, message }: CallArrow): boolean =>
  ['prose', 'stale'].includes(kind) && message.from !== message.to;

const isOnlyCondition = (arrow: CallArrow): boolean =>
  arrow.isBound && isProse(arrow) && (arrow.message.match.label ?? arrow.message.match.words) === undefined;

function contradictsStatement({ arrow, callee, event: { span, label } }: Pair): boolean {
  const text = arrow.message.match.label ?? '';
  const verb = /^(?:SELECT|INSERT|UPDATE|DELETE)\b/u.exec(text)?.[0];
  if (verb === undefined) return false;
  if (span?.protocol === 'database') return /^\w+ (?:INTO |FROM )?[\w."]+$/u.test(text) || !label.startsWith(verb);
  return callee.call.library !== undefined && isProjectOrLibrary(callee) && effectOfName(label) !== effectOfVerb(verb);
}

/** The project's own functions may do more than their names say. */
function hasOppositeVerb({ arrow, callee: { call }, event: { label } }: Pair): boolean {
  const effect = effectOfName(label.split(' ')[0] ?? '');
  return call.file === undefined && call.role === 'function' && areOpposed(arrow.verb, { label, effect });
}

function fitsParticipants(pair: Pair): boolean {
  const { arrow, callee, participants } = pair;
  const isToSomeServer = callee.call.role === 'outgoing' && receiversOf(callee).length === 0;
  const mayReach = isReceiver(pair) || (isToSomeServer && participants.mayBeRemote(arrow.message.to));
  return isProse(arrow) && !arrow.isBound && mayReach;
}
