/** Reads what the label or the binding of each arrow says about its call, before any call is seen. */
import { lockedName } from '../../lock-entries/index.ts';
import { messagesIn, NEEDS_REVIEW, nodesOf, type Contract } from '../../../../core/contract/index.ts';
import { effectOfVerb } from '../../../../core/operations/index.ts';
import type { RecordedCall } from '../../../spans/conventions/index.ts';
import type { CallsFacts, SourceUnit, TraceEvent } from '../../../../core/trace/index.ts';
import { labelTestOf } from '../../../../core/checker/planning/label-test.ts';
import { testOf } from '../../../../core/checker/matching/selectors.ts';
import { callsOf, type Layer } from '../diagram/layers.ts';
import { hasMark } from '../diagram/marks.ts';
import { policyOf } from '../policy.ts';
import {
  filesWith,
  foldIdentifier,
  functionsOf,
  namesOf,
  SQL,
  textOfMessage,
  wordsOfName,
  type DrawnNames,
} from './names.ts';
import type { Participants } from './participants.ts';

/** The functions that an arrow names. */
interface Naming {
  /** Without case and separators. */
  readonly names: readonly string[];
  /** The first name as it is drawn, and whether the receiver's source declares one of the names. */
  readonly drawnName: string;
  readonly isDeclared: boolean;
  readonly absent: CallsFacts['absent'][number] | undefined;
  /** For a glob or an expression: whether it selects a function. */
  readonly selects: ((call: RecordedCall) => boolean) | undefined;
  /** The functions that must all be called, if the label lists several. */
  readonly parts: readonly string[];
  readonly isList: boolean;
}

/** An arrow that stands for a call. */
export interface CallArrow extends Pick<Layer, 'message' | 'drawn' | 'parent'>, Naming {
  /**
   * - `named`: it names functions.
   * - `request`: it shows an HTTP request.
   * - `prose`: it shows a statement or other text.
   * - `stale`: it names a function that the source lacks.
   * - `unrecorded`: it names a function that the recording was not made for.
   */
  readonly kind: 'named' | 'request' | 'prose' | 'stale' | 'unrecorded';
  /** Why it fits no call until somebody says what it means. */
  readonly unsettled: string | undefined;
  /** A guess may tie it to a call. */
  readonly allowsGuess: boolean;
  /** The lock shows that a test made this call. */
  readonly isLocked: boolean;
  /** The binding gives its pattern, so the two ends of a call are not enough. */
  readonly isBound: boolean;
  /** The files that have the receiver's name, but make the bound call for the sender. */
  readonly adapters: readonly SourceUnit[];
  /** Only the binding names its function, and the receiver lacks it. */
  readonly mayBeRenamed: boolean;
  /** The drawn name before the function's, unless it is the receiver's own. */
  readonly qualifier: string | undefined;
  /** That name, if the label gives it and it is a class of the project. */
  readonly className: string | undefined;
  /** The quoted arguments, and the functions of the source that the binding shows as arguments. */
  readonly strings: readonly string[];
  readonly callbacks: readonly string[];
  /** The first word of the label that says whether it reads or writes. */
  readonly verb: string;
  /** The variable of a built-in collection on which the sender's source may make this call unseen. */
  readonly collection: string | undefined;
  /** The label or the binding lets the call repeat, or the label names several functions. */
  readonly mayRepeat: boolean;
  readonly hasLabel: (event: TraceEvent) => boolean;
  readonly meetsCondition: (event: TraceEvent) => boolean;
}

/** A diagram and the source that it is read against. */
export interface Project {
  readonly contract: Contract;
  readonly participants: Participants;
  readonly facts: CallsFacts;
}

/** One arrow while it is read. */
interface Subject extends Project, Layer {
  readonly label: DrawnNames;
  readonly text: string;
  /** The names whose calls were recorded in every file. */
  readonly recorded: ReadonlySet<string>;
  readonly isLocked: boolean;
}

const REPEATS = /\b(?:each|every|per)\b|[×*] ?n\b/iu;

/** The arrows that stand for calls, by message. */
export function callArrowsOf(project: Project): Map<number | undefined, CallArrow> {
  const { contract, facts } = project;
  const recorded = new Set(facts.functions.map(foldIdentifier));
  const locked = new Set(policyOf(contract).locked?.paths.flatMap(({ calls }) => calls));
  const arrows = callsOf(contract).map((layer) =>
    arrowOf({
      ...project,
      ...layer,
      label: namesOf(contract, layer.message),
      text: textOfMessage(contract, layer.message),
      recorded,
      isLocked: locked.has(lockedName(layer.drawn)),
    }),
  );
  return new Map(arrows.map((arrow) => [arrow.message.index, arrow]));
}

function arrowOf(subject: Subject): CallArrow {
  const { contract, participants, facts, message, drawn, parent, label, text, isLocked } = subject;
  const { qualifier = '', strings = [], identifiers = [] } = label;
  const naming = namingOf(subject);
  const hasPattern = (message.pattern ?? label.selects) !== undefined;
  const comment = text.replace(/\(.*\)/u, '');
  const isOnlyBound = hasPattern && label.certain.some((name) => !drawn.text.includes(`${name}(`));
  const adapters = hasPattern ? adaptersOf(subject, naming) : [];
  return {
    ...{ message, drawn, parent, isLocked, strings, adapters },
    ...naming,
    ...certaintyOf(subject, naming),
    kind: kindOf(subject, naming),
    isBound: hasPattern && naming.absent === undefined,
    mayBeRenamed: isOnlyBound && isLacking(naming, adapters),
    qualifier: !hasPattern && participants.isCalled(message.to, qualifier) ? undefined : label.qualifier,
    className: hasPattern ? undefined : facts.classes?.find(({ name }) => name === qualifier)?.name,
    callbacks: identifiers.filter((name) => facts.functions.includes(name)),
    verb: comment.split(' ').find((word) => effectOfVerb(word) !== 'unknown') ?? '',
    mayRepeat: naming.isList || isRepeatedByBinding(contract, message.index) || REPEATS.test(comment),
    collection: collectionOf(subject, naming),
    hasLabel: labelTestOf(message.match),
    meetsCondition: testOf(message.match.when) ?? (() => true),
  };
}

/** A call that the lock has seen was not made on a collection. */
function collectionOf(
  { participants, facts, message: { from, to }, isLocked }: Subject,
  { drawnName }: Naming,
): string | undefined {
  if (isLocked || participants.isCertain(to)) return undefined;
  return facts.collectionCalls
    ?.filter(({ file }) => participants.unitsOf(from).some((unit) => unit.file === file))
    .find(({ name, variable }) => name === drawnName && participants.isCalled(to, variable))?.variable;
}

const isLacking = ({ absent, isDeclared }: Naming, adapters: readonly SourceUnit[]): boolean =>
  absent !== undefined || (!isDeclared && adapters.length === 0);

/** If the binding says `sdk.capture`, and only the class Bank calls that, the drawn Bank is what lies behind that class. */
function adaptersOf({ participants, facts, message, label }: Subject, { drawnName, isDeclared }: Naming): SourceUnit[] {
  const { from, to } = message;
  const { qualifier = '' } = label;
  const unitsWith = (lifeline: number | null, name: string): SourceUnit[] =>
    participants.unitsOf(lifeline).filter(({ file }) => filesWith(facts, name)?.includes(file));
  const written = qualifier === '' ? drawnName : `${qualifier}.${drawnName}`;
  const namesReceiver = qualifier === '' || participants.isCalled(to, qualifier);
  // `bank.capture` means the receiver's own function, if it has one.
  if (from === to || unitsWith(from, written).length > 0 || (isDeclared && namesReceiver)) return [];
  // The adapter may have renamed its variable.
  return unitsWith(to, isDeclared || namesReceiver ? written : drawnName).filter(
    ({ owners }) => !owners.includes(qualifier),
  );
}

/** A name that is written as a call counts as it stands. A plain word counts if the receiver declares it. */
function namingOf({ participants, facts, message, label, recorded }: Subject): Naming {
  const { phrase, possible, selects } = label;
  const units = participants.unitsOf(message.to);
  const own = new Set(units.flatMap(({ functions }) => functions.map(foldIdentifier)));
  const declared = units.length === 0 ? recorded : own;
  const isPresent = (name: string): boolean => [declared, recorded].every((names) => names.has(foldIdentifier(name)));
  const certain = phrase !== undefined && isPresent(phrase) ? [phrase] : label.certain;
  const absent = facts.absent.find(({ name }) => certain.includes(name));
  const written = certain.length > 0 ? certain : possible.filter(isPresent);
  const names = written
    .map((name) => (name === absent?.name ? (absent.renamedTo ?? name) : name))
    .map(foldIdentifier)
    .filter(Boolean);
  return {
    ...{ names, absent, selects },
    drawnName: certain[0] ?? '',
    isDeclared: selects ? units.flatMap(functionsOf).some(selects) : names.some((name) => declared.has(name)),
    parts: label.isList === true ? written.filter((name) => own.has(foldIdentifier(name))) : [],
    isList: new Set(names).size > 1,
  };
}

function kindOf(
  { participants, message, recorded }: Subject,
  { absent, selects, names, isDeclared }: Naming,
): CallArrow['kind'] {
  if (absent !== undefined) return 'stale';
  if (selects !== undefined || names.some((name) => recorded.has(name))) return 'named';
  if (names.length === 0) return message.match.template === undefined ? 'prose' : 'request';
  // Calls into a participant's file from another file are recorded whatever their names.
  const senders = participants.unitsOf(message.from);
  const isAcross = !participants.unitsOf(message.to).some((unit) => senders.includes(unit));
  return isDeclared && isAcross && message.pattern !== undefined ? 'named' : 'unrecorded';
}

/** Whether the label or the binding names the operation. A name that the source lacks may be shorthand. */
function isKnown(subject: Subject, naming: Naming): boolean {
  const { message, text, isLocked } = subject;
  const { absent, selects } = naming;
  if (absent !== undefined) return isLocked || (absent.commit ?? absent.isEdited) !== undefined;
  const isTechnical = (message.pattern ?? selects ?? message.match.template) !== undefined || SQL.test(text);
  return isTechnical || namesFunction(subject, naming);
}

function namesFunction(
  { participants, message, label, text, isLocked }: Subject,
  { names, drawnName, isDeclared }: Naming,
): boolean {
  // In `Get or set key=hash(payload)`, the call is only an aside.
  if (drawnName !== '')
    return label.isAmidProse !== true || isLocked || (isDeclared && participants.isFound(message.to));
  const isIdentifier = !text.includes(' ') && wordsOfName(text).length > 1;
  return names.length > 0 && (isIdentifier || participants.isCertain(message.to));
}

function certaintyOf(subject: Subject, naming: Naming): Pick<CallArrow, 'unsettled' | 'allowsGuess'> {
  const { contract, message, drawn } = subject;
  const { guessesProse } = policyOf(contract);
  if (isKnown(subject, naming)) return { unsettled: undefined, allowsGuess: guessesProse };
  const why = naming.absent === undefined ? '' : `: the source has no function ${naming.absent.name}`;
  const open = { unsettled: NEEDS_REVIEW + why, allowsGuess: false };
  if (hasMark(contract, drawn.index, NEEDS_REVIEW)) return open;
  // A binding from before there were reviews lists the prose that it was written to guess.
  const isListed = contract.checked?.some(({ arrows }) => arrows.includes(drawn.index)) === true;
  if (guessesProse || isListed) return { unsettled: undefined, allowsGuess: true };
  // Dashed prose back to whoever began the diagram is a result, and no call.
  const isResult = drawn.style === 'dashed' && message.to === contract.messages[0]?.from && message.from !== message.to;
  return isResult && naming.absent === undefined ? { unsettled: undefined, allowsGuess: false } : open;
}

const isRepeatedByBinding = ({ term }: Contract, message: number): boolean =>
  nodesOf(term).some(
    (node) => node.kind === 'loop' && (node.fragment ?? node.max) === null && messagesIn(node).includes(message),
  );
