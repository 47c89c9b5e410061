import { GRPC_ERRORS, placeName, type Contract, type DrawnArrow } from '../../contract/index.ts';
import { hasOneDomain, type SourcedEvent } from '../../trace/index.ts';
import { neverSeen, type ArrowVerdict } from '../../verdict/index.ts';
import { unique } from '../automaton/step.ts';
import { grouped } from '../base/group-by.ts';
import { callsOfReplies } from '../matching/call-pairs.ts';
import { statuslessAnswersOf, errorOf, NO_CODE } from '../matching/error-replies.ts';
import { candidatesOfEvent, type LabelledEvent } from '../matching/matcher.ts';
import { EventMatcher } from '../matching/pattern.ts';
import { isStatusChecked, readStatus } from '../matching/status.ts';
import { arrowsText, arrowText, NAMED_MAX } from './arrow-names.ts';
import { exceptionNotes } from '../monitor/exceptions.ts';
import { danglingNames } from './dangling-ids.ts';
import { countAll, type Findings } from './findings.ts';
import { loneDomains } from './isolated-clocks.ts';

/** What a reader should know besides the verdict. */
export function remarksOf(
  findings: Findings,
  arrows: readonly ArrowVerdict[],
  { status, unsure, gaps }: Unchecked,
): string[] {
  const { contract, trace, inside, instances, tally } = findings;
  const remarks: string[] = [];
  const unseen = neverSeen({ arrows, instances });
  if (unseen.length > 0 && unseen.length < arrows.length)
    remarks.push(`never seen in this trace: ${unseen.map((arrow) => arrowText(contract, arrow)).join(', ')}`);
  const isFromSpans = trace.events[0]?.event.span !== undefined;
  if (!isFromSpans && !hasOneDomain(trace.events) && instances.some(({ outcome }) => outcome === 'inconclusive'))
    remarks.push(
      'events in different clock domains are ordered only by replyTo, parent, causes and receivedDomain; record more of these to resolve the inconclusive instances',
    );
  if (findings.isWhole === true && !isFromSpans && !hasOneDomain(trace.events))
    remarks.push(
      ...loneDomains(
        trace.events,
        instances.every(({ outcome }) => outcome === 'conforms'),
      ),
    );
  remarks.push(...status);
  const isRepeated = instances.some(({ violations }) => violations.some(({ kind }) => kind === 'repeated'));
  if (contract.key.length === 0 && isRepeated && !isFromSpans)
    remarks.push('if the repeated message belongs to another run, set `instance` in the binding, or record trace IDs');
  const last = contract.key.at(-1);
  if (last !== undefined) remarks.push(...keylessRemarks(findings, last), ...unsure, ...foreignRemarks(findings, last));
  // A trace that declares its beginning holds what its events name; of any other it matters where something is wrong.
  const isAsked = trace.begun || instances.some(({ outcome }) => outcome !== 'conforms');
  if (findings.isWhole === true && isAsked)
    remarks.push(
      ...(tally?.dangling ??
        danglingNames([...inside.map(({ sourced }) => sourced), ...findings.unmatched], trace.events)),
    );
  return [
    ...remarks,
    ...ruleRemarks(findings),
    ...exceptionNotes(contract, [...instances, ...(tally?.unlisted ?? []).map(({ instance }) => instance)]),
    ...gaps,
  ];
}

/** Remarks that say that something was not checked, or guessed. */
export interface Unchecked {
  readonly status: readonly string[];
  readonly unsure: readonly string[];
  readonly gaps: readonly string[];
}

export const uncheckedIn = (findings: Findings): Unchecked => ({
  status: statusRemarks(findings),
  unsure: unsureRemarks(findings),
  gaps: gapRemarks(findings),
});

/** What was not checked, or guessed, since events do not show their instance. */
function unsureRemarks(findings: Findings): readonly string[] {
  const key = findings.contract.key.at(-1);
  if (key === undefined) return [];
  return [unnamedRemarks, ignoredRemarks, lentRemarks, sharedRemarks, guessedRemarks].flatMap((remarks) =>
    remarks(findings, key),
  );
}

function statusRemarks(findings: Findings): readonly string[] {
  const { contract, inside, tally } = findings;
  const remark = (count: number, where: string): readonly string[] => {
    const replies = count === 1 ? '1 reply has' : `${count} replies have`;
    return count === 0 ? [] : [`${replies} no status, although ${where}, so the status was not checked`];
  };
  const named = inside.filter(({ messages }) =>
    messages.some((one) => contract.messages[one]?.match.status !== undefined),
  );
  const hasUncheckedStatus = ({ messages, sourced }: LabelledEvent): boolean =>
    !messages
      .flatMap((one) => contract.messages[one]?.match.status ?? [])
      .some((rule) => isStatusChecked(rule, sourced.event));
  const ofDrawing = remark(
    countAll(
      named.filter(hasUncheckedStatus).map(({ sourced }) => sourced),
      tally,
    ),
    'the diagram requires one',
  );
  return [
    ...ofDrawing,
    ...remark(tally?.statusless ?? statuslessReplyCount(findings), 'the binding has `errors: violate`'),
  ];
}

/** The number of replies to matched calls that `errors: violate` could not check, because they have no status. */
export function statuslessReplyCount({ contract, trace, inside }: Findings): number {
  if (contract.errors !== 'violate') return 0;
  const matched = new Map(inside.map(({ index, messages }) => [index, messages]));
  const namesStatus = (message: number): boolean => contract.messages[message]?.match.status !== undefined;
  return [...callsOfReplies(trace.events)]
    .filter(([reply, call]) => matched.has(call) && matched.get(reply)?.some(namesStatus) !== true)
    .flatMap(([reply]) => trace.events[reply] ?? [])
    .filter(({ event }) => readStatus(event) === undefined).length;
}

/** A slip in the binding makes one instance of all. */
function unnamedRemarks({ instances }: Findings, key: string): readonly string[] {
  const isBlind = instances.every(({ key: own, outcome }) => outcome === 'conforms' && Object.keys(own).length === 0);
  return isBlind && instances.length > 0
    ? [
        `no matching event has a "${key}" value, so all events were checked as one instance; check the parameter in the binding`,
      ]
    : [];
}

/** Of logs each instance takes what it needs of such events, whatever the others take. */
function sharedRemarks({ contract, shared = [] }: Findings, key: string): readonly string[] {
  const arrows = unique(shared.map((event) => contract.messages[candidatesOfEvent(event)[0] ?? -1]?.drawn ?? -1));
  if (arrows.length === 0) return [];
  return [
    `events without a "${key}" value count for every instance, so missing or extra ones are not detected: ${arrowsText(contract, arrows)}; record the value, "parent" or "replyTo" on them`,
  ];
}

const gapRemarks = ({ contract }: Findings): readonly string[] =>
  (contract.gaps ?? []).map(
    ({ text, ...at }) =>
      `${placeName(contract, at)} refers to${text === '' ? ' another diagram' : ` "${text}"`}, which could not be resolved and was not checked`,
  );

/** Events that carry the parameter by which instances are told apart only through others. */
function keylessRemarks({ contract, inside, tally }: Findings, key: string): readonly string[] {
  // The reply to a keyed call has the call's key: where that did not show it, the call is told.
  const isKeyed = (message: number): boolean => {
    const { keyed = false, replyOf } = contract.messages[message] ?? {};
    return keyed && (replyOf === undefined || contract.messages[replyOf]?.keyed !== true);
  };
  // What has a parent belongs where that belongs.
  const keyless = inside.filter(
    ({ messages, values, sourced }) => messages.some(isKeyed) && !values.has(key) && sourced.event.parent === undefined,
  );
  if (keyless.length === 0) return [];
  const arrows = unique(
    keyless.flatMap(({ messages }) => messages.filter(isKeyed).map((one) => contract.messages[one]?.drawn ?? -1)),
  );
  const count = countAll(
    keyless.map(({ sourced }) => sourced),
    tally,
  );
  const events = count === 1 ? '1 matching event' : `${count} matching events`;
  const self = count === 1 ? 'its' : 'their';
  return [`${events} had no "${key}" value of ${self} own: ${arrowsText(contract, arrows)}`];
}

/** Events that fit an arrow, and that no instance took: each was past it. */
function ignoredRemarks({ contract, ignored = [] }: Findings, key: string): readonly string[] {
  if (ignored.length === 0) return [];
  const byArrow = grouped(ignored, (event) => contract.messages[candidatesOfEvent(event)[0] ?? -1]?.drawn ?? -1);
  const named = [...byArrow].slice(0, NAMED_MAX).map(([arrow, events]) => {
    const [first] = events;
    const place = first === undefined ? '' : `${first.sourced.source}:${first.sourced.line}`;
    return `${arrowText(contract, contract.drawn[arrow])} (${events.length === 1 ? '' : `${events.length} times, first in `}${place})`;
  });
  const more = byArrow.size > NAMED_MAX ? ` and ${byArrow.size - NAMED_MAX} more` : '';
  const [count, them] =
    ignored.length === 1
      ? [`1 event without a "${key}" value was`, 'it']
      : [`${ignored.length} events without a "${key}" value were`, 'them'];
  return [
    `${count} not assigned to any instance: ${named.join(', ')}${more}; record the value on ${them}, or exclude ${them} (\`when\`, \`only\`)`,
  ];
}

/** Arrows whose events show no instance, and of which there were too few for each to have its own. */
const lentRemarks = ({ contract, lent = new Map() }: Findings, key: string): readonly string[] =>
  [...lent].slice(0, NAMED_MAX).map(([arrow, instances]) => {
    const without = instances === 1 ? '1 instance had no such event' : `${instances} instances had no such event`;
    return `${arrowText(contract, contract.drawn[arrow])} has no "${key}" value, and ${without}, so an event was shared and a missing one would not be detected; record the value or "parent" on it`;
  });

/** Something is wrong, and whose the calls are that show no instance was guessed, in none of many ways without a fault. */
function guessedRemarks({ isGuessed, instances }: Findings, key: string): readonly string[] {
  if (isGuessed !== true || instances.every(({ outcome }) => outcome === 'conforms')) return [];
  return [
    `some calls have no "${key}" value, so their instance was guessed (the assignment with the fewest violations is shown); record the value or "parent" on these calls`,
  ];
}

/** Events that may have been set off by the wrong thing: by arrow, the first place of each. */
function foreignRemarks({ contract, foreign = [] }: Findings, key: string): readonly string[] {
  const arrowOf = (event: LabelledEvent): DrawnArrow | undefined =>
    contract.drawn[contract.messages[candidatesOfEvent(event)[0] ?? -1]?.drawn ?? -1];
  const byArrow = grouped(foreign, ({ event }) => arrowOf(event));
  return [...byArrow].slice(0, NAMED_MAX).flatMap(([arrow, found]) => {
    const [first] = found;
    if (first === undefined) return [];
    const [place, other] = [first.event, first.cause].map(({ sourced }) => `${sourced.source}:${sourced.line}`);
    const times = found.length === 1 ? 'once' : `${found.length} times`;
    const cause = arrowOf(first.cause);
    return `${arrowText(contract, arrow)} was caused ${times} by ${arrowText(contract, cause)} of another "${key}" (${place}, by ${other}); to forbid this, add to the binding: \`inside: ${cause?.text ?? ''}\``;
  });
}

/** The arrow that is drawn solid for the reply to this one, with its status. */
function solidReplyTo({ messages }: Contract, arrow: number): number | undefined {
  const reply = messages.find(({ match: { orReply } }) => {
    const calls = orReply?.status === undefined ? null : orReply.calls;
    return calls?.some((call) => messages[call]?.drawn === arrow) === true;
  });
  return reply?.drawn;
}

/** What differs from the drawing without violating it: errors that it does not show, stale entries, references. */
function ruleRemarks(findings: Findings): string[] {
  const { contract, unmatched, failed, tally } = findings;
  const nameOf = (drawn: number): string => arrowText(contract, contract.drawn[drawn]);
  const errors = [...failed].map(([drawn, statuses]) => {
    const count = statuses.length === 1 ? 'once' : `${statuses.length} times`;
    const reply = solidReplyTo(contract, drawn);
    const why = reply === undefined ? 'the diagram has no reply for it' : `the diagram expects ${nameOf(reply)}`;
    return `${nameOf(drawn)} got an error reply ${count} (${statusesText(statuses)}); ${why}`;
  });
  const stale = staleArrows(contract, unmatched).map(({ drawn, kind, events }) => {
    const [first] = events;
    const word = kind === 'absent' ? 'absent' : 'an erratum';
    const times = countAll(events, tally);
    const count = times === 1 ? 'once' : `${times} times`;
    const place = first === undefined ? '' : ` (first in ${first.source}:${first.line})`;
    return `the binding is stale: ${nameOf(drawn)} is declared ${word}, but occurred ${count}${place}; remove the entry`;
  });
  return [...errors, ...statuslessRemarks(findings), ...stale];
}

/** Errors that are the reply as drawn, since a reply that names no status says nothing of it. */
function statuslessRemarks({ contract, inside, isWhole, tally }: Findings): string[] {
  // Where errors violate, that was told.
  const open = contract.errors === 'violate' ? new Set<number>() : statuslessAnswersOf(contract);
  if (open.size === 0) return [];
  const failed = inside.filter(
    ({ messages, sourced }) =>
      messages.length > 0 && messages.every((message) => open.has(message)) && errorOf(sourced.event) !== null,
  );
  const byReply = grouped(failed, ({ messages: [message] }) => contract.messages[message ?? -1]?.drawn ?? -1);
  return [...byReply].map(([reply, events]) => {
    // Caller and callee may both have logged it: the log counts that shows more.
    const logs = isWhole === true ? [events] : [...grouped(events, ({ sourced }) => sourced.source).values()];
    const shown = logs.reduce((most, log) => (log.length > most.length ? log : most)).map(({ sourced }) => sourced);
    const count = countAll(shown, tally);
    const statuses = unique(shown.flatMap(({ event }) => errorOf(event) ?? []));
    const replyOf = contract.messages.find(({ drawn }) => drawn === reply)?.replyOf ?? -1;
    const call = contract.drawn[contract.messages[replyOf]?.drawn ?? -1];
    const place = placeName(contract, contract.drawn[reply]);
    const isBlank = contract.drawn[reply]?.text.trim() === '';
    return `${arrowText(contract, call)} got an error reply ${count === 1 ? 'once' : `${count} times`} (${statusesText(statuses)}); its reply (${place}) has ${isBlank ? 'no label' : 'no status'}`;
  });
}

/** An arrow that the binding takes out or replaces, and that happened as drawn all the same. */
export interface StaleArrow {
  readonly drawn: number;
  readonly kind: 'absent' | 'erratum';
  readonly events: readonly SourcedEvent[];
}

/** Looks among the events that no arrow explains: what another arrow explains proves nothing of this one. */
export function staleArrows(contract: Contract, unmatched: readonly SourcedEvent[]): readonly StaleArrow[] {
  const tracedOf = (lifeline: number | null) =>
    lifeline === null ? null : (contract.lifelines[lifeline]?.traced ?? []);
  return (contract.replaced ?? []).flatMap(({ drawn, kind, from, to, match }) => {
    const matcher = new EventMatcher({ from: tracedOf(from), to: tracedOf(to), isReply: false, match });
    const events = unmatched.filter(({ event }) => matcher.match(event) !== null);
    return events.length === 0 ? [] : [{ drawn, kind, events }];
  });
}

const statusesText = (statuses: readonly number[]): string =>
  unique(statuses)
    .map((status) => (status === NO_CODE ? 'no status code' : (GRPC_ERRORS.get(status)?.name ?? status)))
    .join(', ');
