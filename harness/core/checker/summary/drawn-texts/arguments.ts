/** Says whether an argument is checked although it is not read as a field. */
import {
  foldValueName,
  foldLabel,
  namesRead,
  plainLabel,
  type Contract,
  type ContractMessage,
  type PlaceholderUse,
} from '../../../contract/index.ts';
import type { TraceEvent } from '../../../trace/index.ts';
import { hasDrawnArguments, hasDrawnConstant } from '../../matching/arguments.ts';
import { placeholderValues } from '../../matching/placeholder-values.ts';
import { checked, unchecked, type Reading, type Subject } from './evidence.ts';
import { showsPart } from './shown-parts.ts';

/** An argument of one of its arrow's messages. */
interface Argument extends Subject {
  readonly message: ContractMessage;
  readonly text: string;
}

/** The ways in which an argument can be checked. Each gives a phrase if it applies. */
const CHECKS: readonly ((argument: Argument) => string | undefined)[] = [
  byReplicas,
  byState,
  byCondition,
  byPlaceholder,
  byConstant,
  byLabel,
];

/** How an argument is read that is no value. */
export function readArgument(subject: Subject, messages: readonly ContractMessage[], text: string): Reading {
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

/** Whether the Kubernetes vocabulary says what the message is. */
export const isReadByVocabulary = ({ readings = [] }: Contract, message: ContractMessage): boolean =>
  readings.some(({ drawn }) => drawn === message.drawn);

/** `createDeployment(replicas=3)`. */
function byReplicas({ contract: { flow }, message: { index }, text }: Argument): string | undefined {
  const { replicas, desired } = flow?.steps[index] ?? {};
  const number = Number(/\d+$/u.exec(text.slice(-10))?.[0]);
  return [replicas?.desired, desired].includes(number) ? 'the workload must have this number of replicas' : undefined;
}

/** `update status (Ready=True)`. */
function byState({ contract: { flow }, message: { index }, text }: Argument): string | undefined {
  const state = text.toLowerCase().replace(/[ "]/gu, '').replace(':', '=');
  const spellings = [state, `phase=${state}`, `${state}=true`];
  const isRead = flow?.steps[index]?.request?.once.some((effect) => spellings.includes(effect));
  return isRead === true ? 'the object must enter this state' : undefined;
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

function byLabel({ contract, eventsOf, message, text }: Argument): string | undefined {
  const events = eventsOf(message.index);
  const hasText = (event: TraceEvent): boolean => showsPart(contract, message, event, { kind: 'argument', text });
  return events.length > 0 && events.every(hasText) ? "it is matched as text in the event's label" : undefined;
}
