/** Decides what each arrow of a diagram means for recorded calls. */
import { lockedName, messagesIn, NEEDS_REVIEW, nodesOf } from '../../../diagrams/contract/index.ts';
import type { Contract, ContractMessage } from '../../../diagrams/contract/index.ts';
import { effectOfVerb, type RecordedCall } from '../../../traces/conventions/index.ts';
import type { CallsFacts, TraceEvent } from '../../../traces/trace/index.ts';
import { labelTestOf } from '../adaptation/label-test.ts';
import { testOf } from '../matching/selectors.ts';
import { layersOf } from './layers.ts';
import { hasMark } from './marks.ts';
import { foldIdentifier, functionsOf, namesOf, SQL, textOfMessage, wordsOfName } from './names.ts';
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
  /** For a glob or an expression: whether it selects a function. */
  readonly selects: ((call: RecordedCall) => boolean) | undefined;
  /** The quoted arguments, and the functions of the source that the binding shows as arguments. */
  readonly strings: readonly string[];
  readonly callbacks: readonly string[];
  /** The functions that must all be called, if the label lists several. */
  readonly parts: readonly string[];
  /** The first word of the label that says whether it reads or writes. */
  readonly verb: string;
  readonly absent: CallsFacts['absent'][number] | undefined;
  /** The label or the binding lets the call repeat, or the label names several functions. */
  readonly mayRepeat: boolean;
  /** The binding gives its pattern, so the two ends of a call are not enough. */
  readonly isBound: boolean;
  /** Only the binding names its function, and the receiver lacks it. Tells whether a call to the receiver is new. */
  readonly isReplacedBy: ((name: string) => boolean) | undefined;
  readonly hasLabel: (event: TraceEvent) => boolean;
  readonly meetsCondition: (event: TraceEvent) => boolean;
}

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
    const { phrase, possible, qualifier, selects, strings = [], identifiers = [], ...own } = namesOf(contract, message);
    const units = participants.unitsOf(message.to);
    const declared =
      units.length === 0 ? recorded : new Set(units.flatMap((unit) => unit.functions.map(foldIdentifier)));
    const isPresent = (name: string): boolean => declared.has(name) && recorded.has(name);
    const certain = phrase !== undefined && isPresent(foldIdentifier(phrase)) ? [phrase] : own.certain;
    const absent = facts.absent.find(({ name }) => certain.includes(name));
    const listed =
      certain.length > 0
        ? certain
        : own.isList === true
          ? possible.filter((name) => isPresent(foldIdentifier(name)))
          : [];
    const names =
      certain.length > 0
        ? [...certain, absent?.renamedTo ?? []].flat().map(foldIdentifier)
        : possible.map(foldIdentifier).filter(isPresent);
    const isDeclared =
      selects === undefined ? names.some((name) => declared.has(name)) : units.flatMap(functionsOf).some(selects);
    // Calls into a participant's file from another file are recorded whatever their names.
    const senders = participants.unitsOf(message.from);
    const isAcross = isDeclared && units.length > 0 && !units.some((unit) => senders.includes(unit));
    const kindOfName =
      selects !== undefined || names.some((name) => recorded.has(name)) || (isAcross && message.pattern !== undefined)
        ? 'named'
        : 'unrecorded';
    const kindOfText = message.match.template === undefined ? 'prose' : 'request';
    const text = textOfMessage(contract, message);
    const comment = text.replace(/\(.*\)/u, '');
    const drawn = contract.drawn[message.drawn] ?? { from: '', to: '', text: '' };
    const isLocked = locked.has(lockedName(drawn));
    const isBound = (message.pattern ?? selects) !== undefined;
    const isIdentifier = !text.includes(' ') && wordsOfName(text).length > 1;
    // In `Get or set key=hash(payload)`, the call is only an aside.
    const isAside = own.isAmidProse === true && !isLocked && !(units.length > 0 && isDeclared);
    const isNamed =
      certain.length > 0 ? !isAside : names.length > 0 && (isIdentifier || participants.isCertain(message.to));
    const isKnown =
      absent === undefined
        ? isNamed || isBound || kindOfText === 'request' || SQL.test(text)
        : isLocked || (absent.commit ?? absent.isEdited) !== undefined;
    const isListed = !isKnown && contract.checked?.some((one) => one.arrows.includes(message.drawn)) === true;
    const isMarked = !isKnown && hasMark(contract, message.drawn, NEEDS_REVIEW);
    const allowsGuess = (contract.lock === undefined || isListed) && !isMarked;
    // Dashed prose back to whoever began the diagram is a result, and no call.
    const isResult = message.to === contract.messages[0]?.from && message.from !== message.to;
    const isData = isResult && contract.drawn[message.drawn]?.style === 'dashed' && absent === undefined && !isMarked;
    const why = absent === undefined ? NEEDS_REVIEW : `${NEEDS_REVIEW}: the source has no function ${absent.name}`;
    const isOnlyBound = isBound && certain.some((name) => !drawn.text.includes(`${name}(`));
    const isNew = (name: string): boolean =>
      isLocked && contract.lock?.entry?.undrawn.includes(lockedName({ ...drawn, text: `${name}()` })) === false;
    arrows.set(index, {
      message,
      parent: layer.parent,
      kind: absent !== undefined ? 'stale' : names.length > 0 || selects !== undefined ? kindOfName : kindOfText,
      ...{ isKnown, allowsGuess, isLocked, unsettled: isKnown || allowsGuess || isData ? undefined : why },
      ...{ names, isDeclared, selects, strings, absent },
      drawnName: certain[0] ?? '',
      qualifier: !isBound && participants.isCalled(message.to, qualifier ?? '') ? undefined : qualifier,
      callbacks: identifiers.filter((name) => facts.functions.includes(name)),
      parts: own.isList === true ? listed.filter((name) => units.length > 0 && declared.has(foldIdentifier(name))) : [],
      verb: comment.split(' ').find((word) => effectOfVerb(word) !== 'unknown') ?? '',
      mayRepeat: new Set(listed).size > 1 || repeated.has(index) || REPEATS.test(comment),
      isBound: isBound && absent === undefined,
      isReplacedBy: isOnlyBound && (absent !== undefined || !isDeclared) ? isNew : undefined,
      hasLabel: labelTestOf(message.match),
      meetsCondition: testOf(message.match.when) ?? (() => true),
    });
  }
  return arrows;
}
