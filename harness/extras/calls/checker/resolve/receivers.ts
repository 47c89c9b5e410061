/** Tests whether the object of a call is the receiver of an arrow. `rules.ts` puts these tests in order. */
import type { CallsFacts } from '../../../../core/trace/index.ts';
import type { CallArrow, Project } from './arrows.ts';
import { receiversOf, type Callee } from './callees.ts';
import { FIT, objectFit } from './name-fit.ts';
import { filesWith, holdersOf, isClassName, stemOf, wordsOfName } from './names.ts';

interface Pair extends Project {
  readonly arrow: CallArrow;
  readonly callee: Callee;
}

/** Whether the callee is the receiver's code, or stands for it. */
export const isReceiver = ({ arrow, callee }: Pair): boolean =>
  receiversOf(callee).some((one) => one === arrow.message.to);

/** Like `isReceiver`, for a call with the drawn name. `Locker.objects.get()` goes to Locker, whatever code runs it. */
export function isOnReceiver(pair: Pair): boolean {
  const { owner, call } = pair.callee;
  const classes = pair.participants.classesOf(pair.arrow.message.to);
  return isReceiver(pair) || (owner === undefined && classes.some((one) => call.receiver?.slice(0, -1).includes(one)));
}

/** Whether only a guess gives the callee to another participant, or its variable has the receiver's name. */
export function hasUncertainReceiver({ arrow, callee, participants }: Pair): boolean {
  const { from, to } = arrow.message;
  // People draw an imported plain function as a self-call.
  if (from === to) return !arrow.isBound && (callee.call.receiver ?? callee.call.owners) === undefined;
  if (arrow.isBound || receiversOf(callee).some((one) => participants.isCertain(one))) return false;
  return callee.owner !== undefined || participants.isCalled(to, callee.call.receiver?.at(-1) ?? '');
}

/** Whether the label has `Locker.objects`, and the call is on `Parcel.objects` or `models.Parcel.objects`. */
export function isOtherModel({ arrow, callee: { call } }: Pair): boolean {
  const [, model, manager] = /^(\p{Lu}\w*)\.(objects|query)\./u.exec(arrow.drawn.text) ?? [];
  const own = call.receiver?.find((_, at, names) => names[at + 1] === manager) ?? '';
  return !arrow.isBound && model !== undefined && isClassName(own) && own !== model;
}

/** Whether the arrow goes to PacketRepository, and the call to `memberRepository`. */
export function isOtherStore(pair: Pair): boolean {
  const { arrow, callee, participants } = pair;
  const { from, to } = arrow.message;
  return from !== to && participants.isOtherStore(to, callee.call.receiver?.at(-1) ?? '') && !isOnReceiver(pair);
}

/** Whether nothing says that the callee is something else than the receiver. */
export function mayBeReceiver(pair: Pair): boolean {
  if (isOnReceiver(pair)) return true;
  if (isOtherParticipant(pair)) return false;
  return !pair.participants.isCertain(pair.arrow.message.to) || mayBeOwnCode(pair);
}

/** A guess about whose code it is never overrides a binding. People label a query with the sender's own helper. */
function isOtherParticipant({ arrow, callee, participants }: Pair): boolean {
  const { from, to } = arrow.message;
  const isTrusted = (one: number): boolean => !arrow.isBound || participants.isCertain(one);
  const isOwnHelper = (one: number): boolean => one === from && !participants.isFound(to);
  return !callee.isInSubclass && receiversOf(callee).some((one) => isTrusted(one) && !isOwnHelper(one));
}

/** Whether the call stays in the sender's code. Such a function may wrap the drawn call, or may have lost it. */
export function isSendersOwn(pair: Pair): boolean {
  const { arrow, callee } = pair;
  const { from, to } = arrow.message;
  // An object literal in the sender's file is another object.
  const { receiver, owners } = callee.call;
  const isOtherObject =
    (receiver !== undefined && owners === undefined) ||
    holdersOf(callee.call).some((one) => one.toLowerCase() === receiverLabelOf(pair)?.toLowerCase());
  return !arrow.isBound && from !== to && callee.owner === from && !isOtherObject;
}

/** Whether the sender's own function was called, although the label spells out a call on the receiver. */
export const isOwnWrapper = (pair: Pair): boolean =>
  isSendersOwn(pair) && pair.arrow.drawn.text.startsWith(`${receiverLabelOf(pair)}.${pair.arrow.drawnName}(`);

const receiverLabelOf = ({ arrow, contract }: Pair): string | undefined =>
  contract.lifelines.find((_, at) => at === arrow.message.to)?.label;

/** A mock may be held in a variable of any name. A self-arrow may name a helper in any file, unless the participant has one. */
function mayBeOwnCode({ arrow, callee: { call, isInSubclass }, participants }: Pair): boolean {
  const { from, to } = arrow.message;
  const isUnknown = call.isMock === true || !isOtherCode(call);
  if (from !== to) return isUnknown;
  const isCalledByIt = participants.unitsOf(to).some(({ file }) => file === (call.callerFile ?? file));
  return !arrow.isDeclared || isInSubclass || (isUnknown && isCalledByIt);
}

/** The project's own functions have a file. One without it that is called on an object, as `json.dump` is, is built in. */
const isOtherCode = ({ file, library, module, receiver = [], owners = [] }: Callee['call']): boolean =>
  (file ?? library) !== undefined || (module === undefined && receiver.length > 0 && owners.length === 0);

/** Whether the name before the drawn function is the call's variable, class, file or library. */
export const hasQualifier = ({ arrow: { qualifier }, callee }: Pair): boolean =>
  qualifier !== undefined &&
  holdersOf(callee.call).some((one) => wordsOfName(one).join() === wordsOfName(qualifier).join());

/** In a label, the receiver's own variable may have any name, as `db` has in `this.deps.db.find()`. */
export function isOtherPart(pair: Pair): boolean {
  const { arrow, callee, participants } = pair;
  const { receiver = [], file } = callee.call;
  if (arrow.qualifier === undefined || file !== undefined || receiver.length < 2 || hasQualifier(pair)) return false;
  return arrow.isBound || !participants.isCalled(arrow.message.to, receiver.at(-1) ?? '');
}

/** Whether the bound name and the call's variable are short for each other, for the callee's class or for the receiver. */
export function isSimilarVariable(pair: Pair, qualifier: string): boolean {
  const { arrow, callee, participants } = pair;
  const { receiver = [], owners = [] } = callee.call;
  const variable = receiver.at(-1) ?? '';
  const isOwnName = (name: string): boolean => participants.isCalled(arrow.message.to, name);
  const isShortFor = (short: string, name: string, isLoose = false): boolean =>
    objectFit(wordsOfName(name), wordsOfName(short), isLoose) < FIT.none;
  const isAlike = isShortFor(qualifier, variable) || isShortFor(variable, qualifier);
  // A class never stands for another, but a mock may not show its class.
  if (isClassName(qualifier)) return mayImitate(pair, qualifier) && (isAlike || isOwnName(variable));
  if (callee.owner === arrow.message.to && [qualifier, variable].some(isOwnName)) return true;
  return isAlike || owners.some((one) => isShortFor(qualifier, one, true));
}

/** Whether the callee shows no class, or is a test's own fake that is named after no other: `FakeAuditRepo` is no OrderRepo. */
function mayImitate({ callee: { call }, facts: { classes = [] } }: Pair, className: string): boolean {
  const [owner] = call.owners ?? [];
  if (owner === undefined) return call.file === undefined;
  const isFake = call.isMock === true && !classes.some(({ name }) => name === owner);
  const words = wordsOfName(owner);
  const sharedWith = (name: string): number => wordsOfName(name).filter((word) => words.includes(word)).length;
  return isFake && classes.every(({ name }) => sharedWith(name) <= sharedWith(className));
}

/** Whether the bound name is a variable that the source of the calling file no longer has. */
export function isVariableGone({ arrow: { qualifier = '' }, callee, facts }: Pair): boolean {
  const { callerFile } = callee.call;
  const isFile = facts.units.some(({ file }) => stemOf(file) === qualifier);
  if (isClassName(qualifier) || isFile || callerFile === undefined) return false;
  return filesWith(facts, qualifier)?.includes(callerFile) === false;
}

/** Whether the call's variable is another name of the bound one. */
export const isAlias = ({ arrow, callee: { call }, facts: { aliases = [] } }: Pair): boolean =>
  aliases.some(
    ({ name, file, alias }) => name === arrow.qualifier && file === call.callerFile && alias === call.receiver?.at(-1),
  );

/** Whether the label names a class of the project, and the function is that of an unrelated class. */
export function isOtherClass({ arrow: { className }, callee: { call }, facts }: Pair): boolean {
  const owners = call.owners?.filter(isClassName) ?? [];
  return (
    className !== undefined && call.file !== undefined && owners.length > 0 && !withBases(facts, owners).has(className)
  );
}

/** These classes, and all that they extend or implement. */
function withBases({ classes = [] }: CallsFacts, names: readonly string[]): Set<string> {
  const related = new Set(names);
  for (const name of related)
    for (const base of classes.find((one) => one.name === name)?.bases ?? []) related.add(base);
  return related;
}

/** A test's own fake class is not in the project, so it may stand for anything. */
export function isOtherClassMock({ arrow, callee: { call }, participants, facts }: Pair): boolean {
  const { to } = arrow.message;
  const { owners = [] } = call;
  const [imitated = ''] = owners;
  if (call.isMock !== true || !participants.isCertain(to) || !facts.classes?.some(({ name }) => name === imitated))
    return false;
  const own = participants.classesOf(to);
  return own.length > 0 && !withBases(facts, own).has(imitated) && !owners.some((one) => own.includes(one));
}

/** Whether the callee is a mock of undrawn code whose source makes the drawn call. */
export function isMockOfCaller({ arrow, callee: { call, standsFor }, participants, facts }: Pair): boolean {
  if (call.isMock !== true || standsFor.length > 0) return false;
  // The variable `tool_executor` and the class `FakeExecutor` may both stand for `executor.py`.
  const kinds = [call.owners?.[0], call.receiver?.at(-1)].flatMap((name) => wordsOfName(name ?? '').slice(-1));
  const isMocked = (file: string): boolean =>
    file === call.module || kinds.includes(wordsOfName(stemOf(file)).at(-1) ?? '');
  const receivers = participants.unitsOf(arrow.message.to).flatMap(({ file, owners }) => [stemOf(file), ...owners]);
  const knowsReceiver = (file: string): boolean => receivers.some((name) => filesWith(facts, name)?.includes(file));
  return filesWith(facts, arrow.drawnName)?.some((file) => isMocked(file) && knowsReceiver(file)) === true;
}

/** Whether the callee is a mock of a function of the arrow's adapter, or of a type that the adapter extends. */
export function isMockOfAdapter(pair: Pair): boolean {
  const { isMock, name = '', owners = [] } = pair.callee.call;
  const adapters = pair.arrow.adapters.filter(({ functions }) => functions.includes(name));
  if (isMock !== true || adapters.length === 0) return false;
  const types = withBases(
    pair.facts,
    adapters.flatMap((unit) => unit.owners),
  );
  return isReceiver(pair) || owners.some((one) => types.has(one)) || owners.length + pair.callee.standsFor.length === 0;
}
