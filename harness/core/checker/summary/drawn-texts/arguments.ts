/** Says of each argument of an arrow whether it is checked. */
import { groupBy } from '../../../base/collections/index.ts';
import { MASK, maskText } from '../../../base/secrets/index.ts';
import {
  foldValueName,
  foldLabel,
  namesRead,
  plainLabel,
  type Contract,
  type ContractMessage,
  type DrawnArrow,
  type PlaceholderUse,
} from '../../../contract/index.ts';
import type { TraceEvent } from '../../../trace/index.ts';
import type { DrawnText } from '../../../verdict/index.ts';
import { hasDrawnArguments, hasDrawnConstant } from '../../matching/arguments.ts';
import { operationOf } from '../../matching/named-operation.ts';
import { placeholderValues } from '../../matching/placeholder-values.ts';
import { checked, unchecked, type Reading, type Subject } from './evidence.ts';

/** The arguments of these arrows. The contract's own readings of an arrow win. */
export function readArguments(subject: Subject, arrows: readonly DrawnArrow[]): DrawnText[] {
  const { messages, textReadings = [] } = subject.contract;
  const given = groupBy(
    textReadings.filter((one) => one.kind === 'argument'),
    ({ drawn }) => drawn,
  );
  const byArrow = groupBy(
    messages.filter(({ entry }) => entry === undefined),
    ({ drawn }) => drawn,
  );
  return arrows.flatMap(({ index, text: label, file, line, column }) => {
    const own = subject.evidence.kind === 'calls' ? undefined : given.get(index);
    const readings =
      own ?? argumentsIn(label).map((text) => ({ text, ...readArgument(subject, byArrow.get(index) ?? [], text) }));
    // Only the rest of the label may show that an argument is a secret.
    const masked = readings.length === 0 ? label : maskText(label);
    const isSecret = (text: string): boolean => label.includes(text) && !masked.includes(text);
    return readings.map(({ text, isChecked, how }): DrawnText => {
      const words = isSecret(text)
        ? { text: MASK, how: isChecked ? 'it is compared' : 'it is not compared' }
        : { text, how };
      return { kind: 'argument', file, line, column, isChecked, ...words };
    });
  });
}

/** Keeps events with arguments apart from those without, where one event is an example for many. */
export const argumentsKey = ({ label }: TraceEvent): string => (label.endsWith(')') ? '()' : '');

/** Only this many characters of a label are read. */
const LABEL_MAX = 2_000;
const TOKEN = /"[^"]*"|(?<![\p{L}\p{N}])'[^']*'|./gsu;
const DEPTHS: Readonly<Partial<Record<string, number>>> = { '(': 1, '[': 1, '{': 1, ')': -1, ']': -1, '}': -1 };

/** `find(id, {a, b}).save(x)` has three. Brackets after a space hold a comment, and `pod(s)` is a plural. */
export function argumentsIn(label: string): string[] {
  const text = label.slice(0, LABEL_MAX);
  const found: string[] = [];
  let [depth, start] = [0, 0];
  for (const { 0: token, index } of text.includes('(') ? text.matchAll(TOKEN) : []) {
    if (depth === 0 && !opensArguments(text, index)) continue;
    if (depth === 1 && /^[,)]$/u.test(token)) found.push(text.slice(start, index).trim());
    if (depth === 0 || (depth === 1 && token === ',')) start = index + 1;
    depth += DEPTHS[token] ?? 0;
  }
  return found.filter((one) => /[\p{L}\p{N}]/u.test(one));
}

const opensArguments = (text: string, index: number): boolean =>
  index > 0 && /^[\p{L}\p{N}_]\((?!s\))/u.test(text.slice(index - 1, index + 3));

/** An argument of one of its arrow's messages. */
interface Argument extends Subject {
  readonly message: ContractMessage;
  readonly text: string;
}

/** The ways in which an argument can be checked. Each gives a phrase if it applies. */
const CHECKS: readonly ((argument: Argument) => string | undefined)[] = [
  byReplicas,
  byCondition,
  byPlaceholder,
  byConstant,
  byLabel,
];

function readArgument(subject: Subject, messages: readonly ContractMessage[], text: string): Reading {
  const { evidence, contract } = subject;
  const [first] = messages;
  if (first === undefined) return unchecked('its arrow is not checked');
  if (evidence.kind === 'calls')
    return isQuoted(text) && evidence.quoted.has(first.drawn)
      ? checked("the call's source must have this string")
      : unchecked('recorded calls have no values');
  const [how] = messages.flatMap((message) => CHECKS.flatMap((check) => check({ ...subject, message, text }) ?? []));
  if (how !== undefined) return checked(how);
  if (isReadByVocabulary(contract, first)) return unchecked('the vocabulary reads only verbs, objects and counts');
  const why =
    evidence.kind === 'none' ? "it is compared only if the event's label has the same text" : 'any value passes';
  return unchecked(`${why}; to test a value, give the arrow \`when\` in the binding`);
}

const isQuoted = (text: string): boolean => /^(["']).*\1$/su.test(text);

const isReadByVocabulary = ({ readings = [] }: Contract, message: ContractMessage): boolean =>
  readings.some(({ drawn }) => drawn === message.drawn);

/** `createDeployment(replicas=3)`. */
function byReplicas({ contract: { flow }, message: { index }, text }: Argument): string | undefined {
  const { replicas, desired } = flow?.steps[index] ?? {};
  const number = Number(/\d+$/u.exec(text.slice(-10))?.[0]);
  return [replicas?.desired, desired].includes(number) ? 'the workload must have this number of replicas' : undefined;
}

function byCondition({ contract, message, text }: Argument): string | undefined {
  const { when } = message.match;
  if (when === undefined || isReadByVocabulary(contract, message)) return undefined;
  const own = foldValueName(text.split(/[=:]/u, 1).join(''));
  const isRead = namesRead(when).some(({ name }) =>
    [name, name.slice(name.lastIndexOf('.') + 1)].map(foldValueName).includes(own),
  );
  return isRead ? "the binding's `when` tests it" : undefined;
}

function byPlaceholder({ contract, evidence, eventsOf, message, text }: Argument): string | undefined {
  const { placeholders = [], parameters, key } = contract;
  const words = text.split(/[^\p{L}\p{N}_.-]+/u);
  const isShown = (name: string): boolean => {
    const example = parameters.find((one) => one.name === name)?.example;
    return words.includes(name) || (example !== undefined && text.includes(example));
  };
  const hasValues = (placeholder: number): boolean =>
    eventsOf(message.index).every((event) =>
      placeholderValues(contract, message.index, event).some(
        (value) => value.placeholder === placeholder && value.forms.length > 0,
      ),
    );
  const isCompared = (use: PlaceholderUse): boolean => isOfOneRun(contract, use, eventsOf(use.message));
  const shared = placeholders.find(({ name, uses }, at) => {
    const compared = isShown(name) ? uses.filter(isCompared) : [];
    return compared.length > 1 && compared.some((use) => use.message === message.index) && hasValues(at);
  });
  const comparesValues = evidence.kind !== 'events' || evidence.comparesValues;
  if (shared !== undefined && comparesValues) return `it must have the same value as the other {${shared.name}}`;
  const isDeclared = (name: string): boolean => parameters.some((one) => one.name === name && !one.guessed);
  return message.keyed && key.filter(isDeclared).some(isShown) ? 'its value identifies the run' : undefined;
}

/** The values of an event are not compared if it lacks the key of the runs, and nothing links it to one. */
const isOfOneRun = ({ key, messages }: Contract, { message }: PlaceholderUse, events: readonly TraceEvent[]): boolean =>
  key.length === 0 ||
  messages[message]?.keyed === true ||
  events.every(({ parent, replyTo }) => (parent ?? replyTo) !== undefined);

/** `Ballot(yes)` is not `Ballot(no)`, but a bare `Ballot` is either. */
function byConstant({ contract, eventsOf, message, text }: Argument): string | undefined {
  const { label, orMessage = label } = message.match;
  const isAsDrawn = message.pattern === undefined && hasDrawnArguments(orMessage);
  const isCompared = ({ span, label: recorded }: TraceEvent): boolean =>
    span === undefined && hasDrawnArguments(recorded) && hasName(contract, message, recorded);
  return isAsDrawn && hasDrawnConstant(`f(${text})`) && eventsOf(message.index).every(isCompared)
    ? "an event's label with arguments must have this value"
    : undefined;
}

/** A reply arrow in prose also takes an event with another name. */
const hasName = ({ drawn }: Contract, message: ContractMessage, label: string): boolean =>
  foldLabel(plainLabel(drawn[message.drawn]?.text ?? '')).startsWith(foldLabel(label.slice(0, label.indexOf('(') + 1)));

/** The event has the drawn text, or the argument is its table, key or topic, as in `send("orders")`. */
function byLabel({ eventsOf, message, text }: Argument): string | undefined {
  const events = eventsOf(message.index);
  const [folded, bare] = [foldLabel(text), foldLabel(isQuoted(text) ? text.slice(1, -1) : text)];
  const hasText = (event: TraceEvent): boolean =>
    argumentsIn(event.label).map(foldLabel).includes(folded) || operationOf(event).targets?.includes(bare) === true;
  return events.length > 0 && events.every(hasText) ? "it is matched as text in the event's label" : undefined;
}
