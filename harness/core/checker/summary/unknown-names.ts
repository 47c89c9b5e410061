import {
  foldName,
  mistypedFrom,
  namesRead,
  placeName,
  type Contract,
  type Lifeline,
  type Selector,
} from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import { testOf, valueOf } from '../matching/matcher.ts';
import { EventMatcher } from '../matching/pattern.ts';
import { isMark } from '../matching/value-marks.ts';
import { firstOf, truncated } from './arrow-names.ts';
import { suggestAttribute, missingAttributes, missingParticipants, participantNames } from './trace-names.ts';

/** Limits on the participants in one warning, and on the locations listed for one name. */
const REPORTED_MAX = 10;
const PLACES_MAX = 3;

/** An expression of the binding, with its location. */
interface ExpressionUse {
  readonly place: string;
  readonly text: string;
}

/** `causes` may explain why nothing matched, most likely first. */
export interface UnknownNameWarnings {
  readonly causes: readonly string[];
  readonly others: readonly string[];
}

interface WarningOptions {
  readonly isVacuous: boolean;
  readonly isSingleTrace: boolean;
  /** The real number of events, if `events` holds only examples. */
  readonly count: number;
  /** Attributes that get no warning. */
  readonly knownMissing?: readonly string[];
}

/**
 * Warns about participants, attributes and events that the binding names but the trace lacks. That may be harmless,
 * but a typo would otherwise pass forever.
 */
export function unknownNameWarnings(
  contract: Contract,
  events: readonly SourcedEvent[],
  { isVacuous, isSingleTrace, count, knownMissing = [] }: WarningOptions,
): UnknownNameWarnings {
  if (events.length === 0) return { causes: [], others: [] };
  const only = unmatchedOnlyWarnings(contract, events, count);
  return {
    causes: [
      ...only,
      ...truncated(mistypedLifelines(contract, events)),
      ...(isVacuous && isSingleTrace ? unseenLifelines(contract, events) : []),
      ...attributeWarnings(contract, events, count, knownMissing),
    ],
    others: [
      ...truncated(unknownEnds(contract, events)),
      ...(isVacuous || !isSingleTrace ? [] : truncated(unusedForbidden(contract, events))),
      ...(only.length > 0 || !isSingleTrace ? [] : unseenEnding(contract, events, count)),
    ],
  };
}

const didYouMean = (meant: string | undefined): string => (meant === undefined ? '' : `; did you mean ${meant}?`);

function unmatchedOnlyWarnings({ only }: Contract, events: readonly SourcedEvent[], count: number): readonly string[] {
  const test = testOf(only);
  if (test === null || events.some(({ event }) => test(event))) return [];
  return [`\`only\` matches none of the ${count} events`];
}

/** Participants that occur in no event, and that are either mapped by the binding or similar to a traced name. */
function mistypedLifelines(contract: Contract, events: readonly SourcedEvent[]): readonly string[] {
  const named = tracedNames(contract);
  const missing = missingParticipants(events, named);
  if (missing.size === 0) return [];
  const taken = new Set(named.map(foldName));
  const free = participantNames(events).filter((name) => !taken.has(foldName(name)));
  return contract.lifelines.flatMap((lifeline) => {
    if ((lifeline.members?.length ?? 0) > 0 && lifeline.group?.expression === undefined) return [];
    const unseen = lifeline.traced.map(({ name }) => name).filter((name) => isMissing(name, missing));
    const isUnseen = unseen.length > 0 && unseen.length === lifeline.traced.length;
    const near = unseen.map((name) => mistypedFrom(name, free)).find((name) => name !== undefined);
    if (near === undefined && !(isUnseen && isBound(lifeline))) return [];
    const names = unseen.join(' or ');
    const how = foldName(names) === foldName(lifeline.label) ? '' : `, traced as ${names},`;
    return [`${lifeline.label}${how} does not occur in this trace${didYouMean(near)}`];
  });
}

/** All participants that occur in no event. Used when nothing matched. */
function unseenLifelines(contract: Contract, events: readonly SourcedEvent[]): readonly string[] {
  const labels = absentLifelines(contract, events).flatMap((lifeline) => (isBound(lifeline) ? [] : lifeline.label));
  if (labels.length === 0) return [];
  return [`these participants do not occur in this trace: ${firstOf(labels, REPORTED_MAX, ', and')}`];
}

function absentLifelines(contract: Contract, events: readonly SourcedEvent[]): readonly Lifeline[] {
  const missing = missingParticipants(events, tracedNames(contract));
  return contract.lifelines.filter(({ traced }) => traced.every(({ name }) => isMissing(name, missing)));
}

const tracedNames = ({ lifelines }: Contract): string[] =>
  lifelines.flatMap(({ traced }) => traced.map(({ name }) => name));

const isMissing = (name: string, missing: ReadonlySet<string>): boolean => missing.has(foldName(name));

/** Whether the binding maps the participant to another name. */
const isBound = ({ id, label, traced }: Lifeline): boolean =>
  traced.some(({ name }) => foldName(name) !== foldName(id) && foldName(name) !== foldName(label));

/** Unknown participants in `forbid`, `ends` and `via`, which cannot be validated without a trace. */
function unknownEnds(contract: Contract, events: readonly SourcedEvent[]): readonly string[] {
  const drawn = new Set(tracedNames(contract).map(foldName));
  const named: ExpressionUse[] = [];
  const add = (place: string, selectors: readonly Selector[] | null): void => {
    for (const { name } of selectors ?? []) if (!drawn.has(foldName(name))) named.push({ place, text: name });
  };
  for (const { name, from, to } of contract.forbidden ?? [])
    for (const end of [from, to]) add(`\`forbid: ${name}\``, end);
  for (const end of [contract.ends?.from, contract.ends?.to]) add('`ends`', end ?? null);
  for (const { match, drawn: arrow } of contract.messages)
    for (const relay of match.via?.relays ?? []) add(`\`via\` of ${placeName(contract, contract.drawn[arrow])}`, relay);
  if (named.length === 0) return [];
  const missing = missingParticipants(
    events,
    named.map(({ text }) => text),
  );
  const known = [...new Set([...contract.lifelines.map(({ label }) => label), ...participantNames(events)])];
  const remarks = named
    .filter(({ text }) => isMissing(text, missing))
    .map(
      ({ place, text }) =>
        `the binding's ${place} names ${text}, which is in neither the diagram nor the trace${didYouMean(mistypedFrom(text, known))}`,
    );
  return [...new Set(remarks)];
}

/** `forbid` entries that name a participant of the diagram which occurs in no event. */
function unusedForbidden(contract: Contract, events: readonly SourcedEvent[]): readonly string[] {
  if (contract.forbidden === undefined) return [];
  const unseen = absentLifelines(contract, events);
  return contract.forbidden.flatMap(({ name, from, to }) => {
    const lifeline = unseen.find(({ traced }) => [from, to].some((end) => end?.[0]?.name === traced[0]?.name));
    return lifeline === undefined
      ? []
      : [`\`forbid: ${name}\` was not used, because ${lifeline.label} does not occur in this trace`];
  });
}

function attributeWarnings(
  contract: Contract,
  events: readonly SourcedEvent[],
  count: number,
  knownMissing: readonly string[],
): readonly string[] {
  const uses = new Map<string, { readonly places: Set<string>; isOnlyAskedFor: boolean }>();
  for (const { place, text } of expressionsOf(contract))
    for (const { name, isOnlyAskedFor } of namesRead(text).filter((one) => !isMark(one.name))) {
      const use = uses.get(name) ?? { places: new Set<string>(), isOnlyAskedFor: true };
      use.places.add(place);
      use.isOnlyAskedFor &&= isOnlyAskedFor;
      uses.set(name, use);
    }
  const missing = missingAttributes(events, uses.keys());
  const remarks = [...uses].flatMap(([name, { places, isOnlyAskedFor }]) => {
    if (!missing.has(name) || knownMissing.includes(name)) return [];
    const near = suggestAttribute(name, events);
    const absence = `\`${name}\` (${firstOf([...places], PLACES_MAX, ', and')}) does not occur in this trace`;
    // Only a field of the event can be missing and still be the nearest name.
    if (near === name) return [`${absence}; record it as a field of the event, beside \`label\``];
    const isTypo = near !== undefined && isTypoOf(name, near);
    // Only the trace can have the typo. Otherwise the attribute is optional, or the events that carry it are missing.
    if (contract.isBindingShipped) return isTypo ? [`${absence}, which has ${near} instead`] : [];
    // A binding that reads both `k8s.pod.name` and `k8s.node.name` did not mean one by the other.
    if (isTypo || (near !== undefined && !uses.has(near))) return [absence + didYouMean(near)];
    return isOnlyAskedFor ? [] : [`${absence}; check the name, or record it under \`attributes\``];
  });
  return [...truncated(remarks), ...truncated(valuelessParameters(contract, events, { missing, count }))];
}

/** Only the segments that differ are compared, since names such as `k8s.pod.name` share most of their letters. */
function isTypoOf(name: string, other: string): boolean {
  const ownPart = (one: string, rest: string): string =>
    one
      .split('.')
      .filter((segment) => !rest.split('.').includes(segment))
      .join('.');
  return mistypedFrom(ownPart(name, other), [ownPart(other, name)]) !== undefined;
}

/** Every expression of the contract. */
function expressionsOf(contract: Contract): readonly ExpressionUse[] {
  const uses: ExpressionUse[] = [];
  const add = (place: string, text: string | undefined): void => {
    if (text !== undefined) uses.push({ place, text });
  };
  add('only', contract.only);
  for (const { name, from } of contract.parameters) add(`parameter ${name}`, from);
  for (const { label, traced } of contract.lifelines) for (const { when } of traced) add(`participant ${label}`, when);
  for (const { text, when } of contract.guards ?? []) add(`guard ${text}`, when);
  for (const { drawn, match } of contract.messages) {
    const place = placeName(contract, contract.drawn[drawn]);
    add(place, match.when);
    for (const { when } of match.via?.relays.flat() ?? []) add(place, when);
    if (match.via !== undefined && !match.via.isOptional) add(`link of ${place}`, linkName(match.via.link));
  }
  for (const { name, match } of contract.forbidden ?? []) add(`forbid: ${name}`, match.when);
  add('ends', contract.ends?.match.when);
  return uses;
}

/** The name of a relay's link attribute, or undefined if that name cannot be written as a CEL expression. */
const linkName = (link: string): string | undefined =>
  /^[A-Za-z_]\w*(?:\.[A-Za-z_]\w*)*$/u.test(link) ? link : undefined;

/** Parameters that never have a value, although the attributes that they read occur. */
function valuelessParameters(
  { parameters }: Contract,
  events: readonly SourcedEvent[],
  { missing, count }: { readonly missing: ReadonlySet<string>; readonly count: number },
): readonly string[] {
  return parameters.flatMap(({ name, from }) => {
    if (from === undefined || isMark(from) || namesRead(from).some((read) => missing.has(read.name))) return [];
    const read = valueOf(from);
    if (events.some(({ event }) => read(event) !== null)) return [];
    return [`the parameter ${name} has no value in any of the ${count} events; check its expression`];
  });
}

function unseenEnding({ ends, only }: Contract, events: readonly SourcedEvent[], count: number): readonly string[] {
  if (ends === undefined) return [];
  const inScope = testOf(only);
  const matcher = new EventMatcher(ends);
  if (events.some(({ event }) => (inScope === null || inScope(event)) && matcher.match(event) !== null)) return [];
  return [`\`ends\` matches none of the ${count} events`];
}
