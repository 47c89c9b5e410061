/** Decides what each arrow of a diagram means for recorded calls, and which calls fit it. */
import { lockedName, messagesIn, NEEDS_REVIEW, nodesOf, wordsMatcher } from '../../../diagrams/contract/index.ts';
import type { Contract, ContractMessage } from '../../../diagrams/contract/index.ts';
import { areOpposed, effectOfName, effectOfVerb } from '../../../traces/conventions/index.ts';
import type { CallsFacts, TraceEvent } from '../../../traces/trace/index.ts';
import { labelTestOf } from '../adaptation/label-test.ts';
import { testOf } from '../matching/selectors.ts';
import type { Callee } from './call-tree.ts';
import { layersOf } from './layers.ts';
import { hasMark } from './marks.ts';
import { foldIdentifier, LOOKS_LIKE_CODE, namesOf, SQL, textOfMessage, wordsOfName } from './names.ts';
import type { Participants } from './participants.ts';

/** An arrow that stands for a call. */
export interface CallArrow {
  readonly message: ContractMessage;
  readonly parent: number | undefined;
  /**
   * - `named`: it names functions, which are in `names` without case and separators.
   * - `request`: it shows an HTTP request.
   * - `prose`: any call between its two participants fits, unless another arrow names that call.
   * - `stale`: it names a function that the source lacks. The call that took its place fits, as for prose.
   * - `unrecorded`: it names a function that the recording was not made for.
   */
  readonly kind: 'named' | 'request' | 'prose' | 'stale' | 'unrecorded';
  /** The label or the binding names the operation. It may still need review if only a guess ties it to a recorded call. */
  readonly isKnown: boolean;
  /** Why it fits no call until somebody says what it means. Without a lock, most such arrows are guessed instead. */
  readonly unsettled: string | undefined;
  /** A guess may tie it to a call, as it may in a project without a lock. */
  readonly allowsGuess: boolean;
  /** The lock shows that a test made this call. */
  readonly isLocked: boolean;
  readonly names: readonly string[];
  /** The first name as it is drawn, and whether the receiver's source declares one of the names. */
  readonly drawnName: string;
  readonly isDeclared: boolean;
  /** The drawn name before the function's, unless it is the receiver's own. */
  readonly qualifier: string | undefined;
  /** The first word of the label that says whether it reads or writes. */
  readonly verb: string;
  readonly absent: CallsFacts['absent'][number] | undefined;
  /** The label or the binding lets the call repeat, or the label names several functions. */
  readonly mayRepeat: boolean;
  /** The binding gives its pattern, so the two ends of a call are not enough. */
  readonly isBound: boolean;
  readonly hasLabel: (event: TraceEvent) => boolean;
  readonly meetsCondition: (event: TraceEvent) => boolean;
}

/**
 * How a call fits an arrow. `label`: by its name, request or statement. `ends`: only by its participants. `guess`: by a
 * common name, although nothing shows that the callee is the receiver.
 */
export type Fit = 'label' | 'ends' | 'guess' | undefined;

const REPEATS = /\b(?:each|every|per)\b|[×*] ?n\b/iu;

/** The arrows that stand for calls, by message. */
export function callArrowsOf(
  contract: Contract,
  participants: Participants,
  facts: CallsFacts,
): Map<number, CallArrow> {
  const recorded = new Set(facts.functions.map(foldIdentifier));
  const repeated = new Set(
    nodesOf(contract.term).flatMap((node) =>
      node.kind === 'loop' && node.fragment === null && node.max === null ? messagesIn(node) : [],
    ),
  );
  const locked = new Set(contract.lock?.entry?.paths.flatMap(({ calls }) => calls));
  const arrows = new Map<number, CallArrow>();
  for (const [index, layer] of layersOf(contract)) {
    const message = contract.messages[index];
    if (message === undefined || layer.kind !== 'call') continue;
    const { certain, possible, qualifier } = namesOf(contract, message);
    const units = participants.unitsOf(message.to);
    const declared =
      units.length === 0 ? recorded : new Set(units.flatMap((unit) => unit.functions.map(foldIdentifier)));
    const absent = facts.absent.find(({ name }) => certain.includes(name));
    const names = [
      ...[...certain, absent?.renamedTo ?? []].flat().map(foldIdentifier),
      ...possible.map(foldIdentifier).filter((name) => declared.has(name) && recorded.has(name)),
    ];
    const kindOfName = names.some((name) => recorded.has(name)) ? 'named' : 'unrecorded';
    const kindOfText = message.match.template === undefined ? 'prose' : 'request';
    const text = textOfMessage(contract, message);
    const comment = text.replace(/\(.*\)/u, '');
    const drawn = contract.drawn[message.drawn];
    const isLocked = drawn !== undefined && locked.has(lockedName(drawn));
    const isIdentifier = !text.includes(' ') && LOOKS_LIKE_CODE.test(text);
    const isNamed = certain.length > 0 || (names.length > 0 && (isIdentifier || participants.isCertain(message.to)));
    const isKnown =
      absent === undefined
        ? isNamed || (message.match.template ?? message.pattern) !== undefined || SQL.test(text)
        : isLocked || (absent.commit ?? absent.isEdited) !== undefined;
    const isListed =
      !isKnown && absent === undefined && contract.checked?.some((one) => one.arrows.includes(message.drawn));
    const allowsGuess =
      (contract.lock === undefined || isListed === true) &&
      (isKnown || !hasMark(contract, message.drawn, NEEDS_REVIEW));
    const why = absent === undefined ? NEEDS_REVIEW : `${NEEDS_REVIEW}: the source has no function ${absent.name}`;
    arrows.set(index, {
      message,
      parent: layer.parent,
      kind: absent !== undefined ? 'stale' : names.length > 0 ? kindOfName : kindOfText,
      ...{ isKnown, allowsGuess, isLocked, unsettled: isKnown || allowsGuess ? undefined : why },
      names,
      drawnName: certain[0] ?? '',
      isDeclared: names.some((name) => declared.has(name)),
      qualifier: qualifier === undefined || participants.isCalled(message.to, qualifier) ? undefined : qualifier,
      verb: comment.split(' ').find((word) => effectOfVerb(word) !== 'unknown') ?? '',
      absent,
      mayRepeat: new Set(certain).size > 1 || repeated.has(index) || REPEATS.test(comment),
      isBound: absent === undefined && message.pattern !== undefined,
      hasLabel: labelTestOf(message.match),
      meetsCondition: testOf(message.match.when) ?? (() => true),
    });
  }
  return arrows;
}

/** Whether the call fits the arrow, whoever made it. */
export function fitOf(arrow: CallArrow, callee: Callee, event: TraceEvent, participants: Participants): Fit {
  const { from, to, match } = arrow.message;
  const { call, owner, standsFor } = callee;
  if (arrow.unsettled !== undefined || !arrow.meetsCondition(event)) return undefined;
  if (arrow.kind === 'request') return call.role !== 'function' && arrow.hasLabel(event) ? 'label' : undefined;
  const isReceiver = owner === undefined ? standsFor.includes(to ?? -1) : owner === to;
  const isNamed = match.words === undefined ? arrow.names.includes(callee.name) : hasWords(arrow, call.name);
  if (isNamed) {
    if (hasOtherQualifier(arrow, callee, participants)) return undefined;
    // A mock is often held in a variable of any name. Undrawn code fits unless the receiver's own code is known.
    const isForeign = call.isMock !== true && (call.file ?? call.library) !== undefined;
    // A guess about whose code it is never overrides a binding. People label a query with the sender's own helper.
    const others = (owner === undefined ? standsFor : [owner]).filter(
      (one) => (!arrow.isBound || participants.isCertain(one)) && (one !== from || participants.isFound(to)),
    );
    const isUnknown = others.length === 0 || callee.isInSubclass;
    // A self-arrow may name a helper in any file, unless the participant has a function of that name.
    const isHelper = from === to && (!arrow.isDeclared || callee.isInSubclass);
    const isOthersFake =
      from === to && !participants.unitsOf(to).some(({ file }) => file === (call.callerFile ?? file));
    const mayBeReceiver = isUnknown && (isHelper || !(isForeign || isOthersFake) || !participants.isCertain(to));
    const isCommon = !arrow.isBound && arrow.qualifier === undefined && wordsOfName(call.name ?? '').length === 1;
    if (isReceiver || mayBeReceiver) return !isReceiver && isForeign && isCommon && from !== to ? 'guess' : 'label';
    // The name of a mock's variable is only a sign that it stands for another participant.
    return call.isMock === true && (call.module ?? call.owners) === undefined ? 'ends' : undefined;
  }
  if (event.span?.protocol !== 'other' && call.role !== 'request' && !participants.isCertain(to) && from !== to)
    if (arrow.hasLabel(event)) return 'label';
  if (arrow.kind === 'named' || arrow.kind === 'unrecorded' || from === to || event.span?.isHousekeeping === true)
    return undefined;
  if (arrow.isBound || contradictsStatement(arrow, event)) return undefined;
  if (call.file === undefined && call.role === 'function' && isOpposed(arrow, event)) return undefined;
  // A library's `bindparams()` or `commit()` is not the drawn `UPDATE`.
  if (
    call.library !== undefined &&
    call.isMock !== true &&
    SQL.test(match.label ?? '') &&
    event.span?.protocol === 'other'
  )
    if (effectOfName(event.label) !== effectOfVerb(arrow.verb)) return undefined;
  const isSomeServer = call.role === 'outgoing' && standsFor.length === 0 && participants.mayBeRemote(to);
  return isReceiver || isSomeServer ? 'ends' : undefined;
}

/** `orders.find()` is not `db.users.find()`. Unless the binding names it, the receiver's own variable may have any name. */
function hasOtherQualifier(arrow: CallArrow, { call, owner }: Callee, participants: Participants): boolean {
  const { qualifier, message, isBound } = arrow;
  const { receiver = [], owners = [], file } = call;
  const last = receiver.at(-1) ?? '';
  const isPart = file === undefined && receiver.length > 1;
  if (qualifier === undefined || owner !== undefined || !(isPart || isBound)) return false;
  const names = [last, ...owners, /([^/.]+)[^/]*$/u.exec(file ?? '')?.[1] ?? ''].map((name) =>
    wordsOfName(name).join(),
  );
  return !participants.isCalled(message.to, last) && !names.includes(wordsOfName(qualifier).join());
}

/** "Store the order" is not a `findOne` or a `SELECT`. The project's own functions may do more than their names say. */
const isOpposed = ({ verb }: CallArrow, { label }: TraceEvent): boolean =>
  areOpposed(verb, { label, effect: effectOfName(label.split(' ')[0] ?? '') });

const hasWords = ({ message: { match } }: CallArrow, name = ''): boolean =>
  match.words !== undefined && wordsMatcher(match.words)(name) !== null;

/** An arrow that shows a statement is not matched by another statement. */
const contradictsStatement = ({ message }: CallArrow, { span, label }: TraceEvent): boolean => {
  const verb = /^(?:SELECT|INSERT|UPDATE|DELETE)\b/u.exec(message.match.label ?? '')?.[0];
  const isOnlyTable = /^\w+ (?:INTO |FROM )?[\w."]+$/u.test(message.match.label ?? '');
  return span?.protocol === 'database' && verb !== undefined && (isOnlyTable || !label.startsWith(verb));
};
