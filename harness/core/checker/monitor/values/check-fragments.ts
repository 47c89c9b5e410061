/** Checks that a run takes the branch whose condition is true, and has one iteration for each element of a list. */
import type { DecidedFragment, FragmentValue } from '../../../contract/index.ts';
import { groupsOf } from '../../../base/collections/index.ts';
import { counted } from '../../../base/text/index.ts';
import { eventPlace, type Attribute } from '../../../trace/index.ts';
import { baseMessage } from '../../algebra/ordering.ts';
import { candidatesOfEvent } from '../../matching/matcher.ts';
import { isCounted, messageAt, scopeOf } from '../members/layout.ts';
import { addressOf } from '../members/nodes.ts';
import type { Consumed } from '../members/one-of-many.ts';
import { violationOf } from '../members/texts.ts';
import { elementsOf, evaluate, textOf } from '../../matching/field-values.ts';
import { showValue } from '../../matching/value-marks.ts';
import { areOfOneMember, nameCall, type Given, type RunValues, type ValueFaults } from './run-values.ts';

/** `isFinished`: the run has all that the diagram requires, without an exception. `isComplete`: no more events will come. */
export interface RunState {
  readonly isFinished: boolean;
  readonly isComplete: boolean;
}

/** One pass through the place of a fragment: the whole run, or one iteration of the loop around it. */
interface Pass {
  readonly trigger: Consumed | undefined;
  readonly events: readonly Consumed[];
  /** What it means if an arrow is not there. */
  readonly absence: 'violation' | 'awaited' | 'allowed';
}

/** The value of a condition or a list in one pass. */
interface Evaluated extends FragmentValue {
  readonly value: Attribute | undefined;
  readonly inputs: readonly (Given | undefined)[];
}

type Faults = Partial<ValueFaults>;

export function checkFragment(run: RunValues, fragment: DecidedFragment, state: RunState): Faults {
  const given = fragment.values.map(({ sources }) => sources.map((one) => run.given(one)));
  const all = passesOf(run, fragment, state).map((pass) => {
    const evaluated = fragment.values.map((one, at) => evaluateIn(pass, one, given[at] ?? []));
    const unknown = evaluated.find(({ value }) => typeof value !== (fragment.kind === 'list' ? 'string' : 'boolean'));
    if (unknown !== undefined) return unevaluated(fragment, pass, unknown);
    return (fragment.kind === 'list' ? checkList : checkBranches)(run, fragment, pass, evaluated);
  });
  return all.find(({ violations }) => violations) ?? all.find(({ notes, awaited }) => notes ?? awaited) ?? {};
}

const entriesOf = ({ operands }: DecidedFragment, { events }: Pick<Pass, 'events'>): Consumed[] =>
  events.filter(({ message }) => operands.some(({ messages }) => messages.includes(message)));

function unevaluated(fragment: DecidedFragment, pass: Pass, { expression }: Evaluated): Faults {
  const [example] = pass.events;
  if (example === undefined || (pass.absence === 'allowed' && entriesOf(fragment, pass).length === 0)) return {};
  const key = `${expression.text} has no usable value in a run, so its fragment was not checked`;
  return { notes: [{ key, first: eventPlace(example.event.sourced) }] };
}

/** An iteration lasts from one trigger to the next, on the lifeline that begins the fragment. */
function passesOf(run: RunValues, fragment: DecidedFragment, state: RunState): Pass[] {
  const passOf = (trigger: Consumed | undefined, events: readonly Consumed[], isLast: boolean): Pass => ({
    trigger,
    events,
    absence: absenceIn(run, fragment, events, isLast ? state : { isFinished: true, isComplete: true }),
  });
  if (fragment.trigger === undefined) return [passOf(undefined, run.events, true)];
  const decider = messageAt(run.contract, fragment.operands[0]?.messages[0] ?? fragment.last).from;
  return groupsOf(run.of(fragment.trigger), ({ cast }) => addressOf(cast)).flatMap((triggers) => {
    const own = run.events.filter(({ cast }) => areOfOneMember(cast, triggers[0].cast));
    const passes = [{ trigger: triggers[0], events: [] as Consumed[] }];
    for (const one of own.sort((a, b) => run.positionOn(decider, a) - run.positionOn(decider, b))) {
      if (one.message === fragment.trigger && one !== triggers[0]) passes.push({ trigger: one, events: [] });
      passes.at(-1)?.events.push(one);
    }
    return passes.map(({ trigger, events }, at) => passOf(trigger, events, at === passes.length - 1));
  });
}

function absenceIn(
  { contract }: RunValues,
  { around, breaks, last }: DecidedFragment,
  events: readonly Consumed[],
  { isFinished, isComplete }: RunState,
): Pass['absence'] {
  const hasAny = (messages: readonly number[]): boolean => events.some(({ message }) => messages.includes(message));
  if (!isFinished || hasAny(breaks) || (around.length > 0 && !hasAny(around))) return 'allowed';
  if (scopeOf(contract, last).some(isCounted)) return 'allowed';
  return isComplete || events.some(({ message }) => message > last) ? 'violation' : 'awaited';
}

/** A name has its latest value up to the trigger, or else one that the pass gives it below the trigger. */
function evaluateIn({ trigger, events }: Pass, one: FragmentValue, given: readonly (readonly Given[])[]): Evaluated {
  const isVisible = ({ message, event, cast }: Given): boolean => {
    if (trigger === undefined) return true;
    if (message > trigger.message) return events.some((other) => other.event === event);
    return event.index <= trigger.event.index && areOfOneMember(cast, trigger.cast);
  };
  const inputs = given.map((all) => all.findLast((value) => value.value !== undefined && isVisible(value)));
  return {
    ...one,
    inputs,
    value: evaluate(
      one.expression,
      inputs.map((input) => input?.value),
    ),
  };
}

/** `amount was 500`, or `theirs was 4 and mine was 3`. */
function factsText(evaluated: readonly Evaluated[]): string {
  const facts = evaluated.flatMap(({ expression: { names }, inputs }) =>
    names.map((name, at) => `${name} was ${showValue(`${name} ${inputs[at]?.field}`, inputs[at]?.value ?? '')}`),
  );
  return [...new Set(facts)].join(' and ');
}

function checkBranches(run: RunValues, fragment: DecidedFragment, pass: Pass, evaluated: readonly Evaluated[]): Faults {
  const { contract } = run;
  const holding = evaluated.filter(({ value }) => value === true);
  const isAllowed = (operand: number): boolean =>
    evaluated.find((one) => one.operand === operand)?.value === true ||
    (holding.length === 0 && evaluated.every((one) => one.operand !== operand));
  const allowed = fragment.operands.filter((_, operand) => isAllowed(operand));
  const [entry] = entriesOf(fragment, pass);
  const [required] = holding.length === 0 ? [] : allowed.flatMap(({ messages }) => messages);
  const facts = factsText(holding.length > 0 ? holding : evaluated);
  if (entry === undefined) {
    if (required === undefined || allowed.some(({ mayBeEmpty }) => mayBeEmpty)) return {};
    return absent(run, pass, required, `${facts}, so ${nameCall(contract, required)} must happen`);
  }
  const fitting = allowed.flatMap(({ messages }) => messages);
  if (fitting.includes(entry.message)) return {};
  const instead = required === undefined ? '' : `, and ${nameCall(contract, required)} must`;
  const text = `${facts}, so ${nameCall(contract, entry.message)} must not happen${instead}`;
  return (
    unlessAmbiguous(run, [entry], entry.message, text) ?? {
      violations: [violationOf(contract, 'wrong-branch', entry, { text })],
    }
  );
}

/** The monitor chooses among equal arrows without their conditions. If it had a choice, a fault is not certain. */
function unlessAmbiguous(
  run: RunValues,
  events: readonly Consumed[],
  message: number,
  text: string,
): Faults | undefined {
  const rival = events.find(({ event }) => {
    const candidates = new Set(candidatesOfEvent(event).map((one) => baseMessage(run.contract, one)));
    return candidates.has(message) && [...candidates].some((other) => other !== message && isOptional(run, other));
  });
  const key = `${nameCall(run.contract, message)} is drawn twice, so its condition could not be checked`;
  return rival && { notes: [{ key, first: `${eventPlace(rival.event.sourced)}: ${text}` }] };
}

const isOptional = ({ contract }: RunValues, message: number): boolean =>
  contract.fragments?.some(({ operands }) =>
    operands.some(({ arrows }) => arrows.includes(messageAt(contract, message).drawn)),
  ) === true;

function absent(run: RunValues, { absence, events }: Pass, message: number, text: string): Faults {
  if (absence === 'allowed') return {};
  if (absence === 'awaited') return { awaited: [messageAt(run.contract, message).drawn] };
  return (
    unlessAmbiguous(run, events, message, text) ?? {
      violations: [violationOf(run.contract, 'missing', { message }, { text })],
    }
  );
}

function checkList(run: RunValues, fragment: DecidedFragment, pass: Pass, [list]: readonly Evaluated[]): Faults {
  const elements = elementsOf(list?.value ?? '');
  const { messages: [first] = [], mayBeEmpty } = fragment.operands[0] ?? {};
  if (list === undefined || first === undefined) return {};
  if (elements === undefined || mayBeEmpty === true) return unevaluated(fragment, pass, list);
  const entries = entriesOf(fragment, pass);
  const [name, arrow] = [list.expression.text, nameCall(run.contract, first)];
  const { left, stranger } = pairElements(run, fragment, elements, entries);
  const size = `${name} had ${counted(elements.length, 'element')}, but ${arrow} happened ${counted(entries.length, 'time')}`;
  const surplus = entries[elements.length];
  if (stranger !== undefined) {
    const text = `${arrow} has ${stranger.field} ${showValue(name, stranger.value ?? '')}, which is not left in ${name} ${showValue(name, list.value ?? '')}`;
    return { violations: [violationOf(run.contract, 'wrong-value', stranger, { text })] };
  }
  if (surplus !== undefined) return { violations: [violationOf(run.contract, 'repeated', surplus, { text: size })] };
  const lacking = left === undefined ? '' : `; never for ${showValue(name, left)}`;
  return entries.length < elements.length ? absent(run, pass, first, size + lacking) : {};
}

/** Gives each iteration its element, in any order. An object is only counted. */
function pairElements(
  run: RunValues,
  { element }: DecidedFragment,
  elements: readonly Attribute[],
  entries: readonly Consumed[],
): { readonly left?: string | undefined; readonly stranger?: Given | undefined } {
  if (element === undefined || elements.some((one) => /^[[{]/u.test(String(one)))) return {};
  const left = new Map(groupsOf(elements.map(textOf), (one) => one).map((all) => [all[0], all.length]));
  const given = entries.map((one): Given => ({
    ...one,
    field: element.field,
    value: run.valueOf(one.event, element.field),
  }));
  const stranger = given.find(({ value }) => {
    const count = value === undefined ? 1 : (left.get(textOf(value)) ?? 0);
    if (value !== undefined) left.set(textOf(value), count - 1);
    return count < 1;
  });
  return { stranger, left: [...left].find(([, count]) => count > 0)?.[0] };
}
