/** Warnings about replies with a missing or an error status. */
import { GRPC_ERRORS, placeName, type Contract } from '../../contract/index.ts';
import type { TraceEvent } from '../../trace/index.ts';
import { unique } from '../automaton/step.ts';
import { countWhile, groupsOf } from '../../base/collections/index.ts';
import { callsByInstance } from '../matching/call-pairs.ts';
import {
  anyStatusReplies,
  isHiddenError,
  presumedSuccessReplies,
  errorOf,
  NO_CODE,
  NOT_SENT,
} from '../matching/error-replies.ts';
import type { Failure } from '../matching/handled-errors.ts';
import { TraceMatcher, type MatchedEvent } from '../matching/matcher.ts';
import { isGeneric, isNamedByReply, textFitOf } from '../matching/reply-texts.ts';
import { httpStatusOf, isStatusChecked, readStatus } from '../matching/status.ts';
import { arrowText, timesText, arrowSubjects } from './arrow-names.ts';
import { countAll, type Findings, timesTaken } from './findings.ts';
import type { Note } from '../../verdict/index.ts';
import { replyTextNotes } from './reply-text-notes.ts';
import { unconfirmedStatusNotes } from './unconfirmed-statuses.ts';

/** Warns about statuses that could not be checked. */
export function uncheckedStatusWarnings(findings: Findings): readonly string[] {
  const { contract, inside, tally } = findings;
  const remark = (count: number, where: string): readonly string[] => {
    const replies = count === 1 ? '1 reply has' : `${count} replies have`;
    return count === 0 ? [] : [`${replies} no status, although ${where}, so the status was not checked`];
  };
  const named = inside
    .filter(({ messages }) => messages.some((one) => contract.messages[one]?.match.status !== undefined))
    .filter(({ sourced }) => httpStatusOf(sourced.event) === undefined);
  // An `ok` is all that a drawn `ok` asks for.
  const repeatsText = ({ messages, sourced: { event } }: MatchedEvent): boolean =>
    messages.some((one) => textFitOf(contract, one, event) === 'same');
  const hasUncheckedStatus = ({ messages, sourced }: MatchedEvent): boolean =>
    !messages
      .flatMap((one) => contract.messages[one]?.match.status ?? [])
      .some((rule) => isStatusChecked(rule, sourced.event));
  const ofDiagram = remark(
    countAll(
      named.filter((one) => hasUncheckedStatus(one) && !repeatsText(one)).map(({ sourced }) => sourced),
      tally,
    ),
    'the diagram requires one',
  );
  return [
    ...ofDiagram,
    ...remark(tally?.statusless ?? statuslessReplyCount(findings), 'the binding has `errors: violate`'),
  ];
}

/** The number of replies to matched calls that `errors: violate` could not check, because they have no status. */
export function statuslessReplyCount({ contract, trace, inside }: Findings): number {
  if (contract.errors !== 'violate') return 0;
  const matched = new Map(inside.map(({ index, messages }) => [index, messages]));
  const namesStatus = (message: number): boolean => contract.messages[message]?.match.status !== undefined;
  return [...callsByInstance(contract, trace.events, inside)]
    .filter(([reply, call]) => matched.has(call) && matched.get(reply)?.some(namesStatus) !== true)
    .flatMap(([reply]) => trace.events[reply] ?? [])
    .filter(({ event }) => readStatus(event) === undefined).length;
}

/** Notes about the errors that the diagram does not mention. A lookup that found nothing only informs (see `isMiss`). */
export const errorReplyNotes = ({ contract, failed }: Findings): Note[] =>
  [...failed].map(([drawn, statuses]) => ({
    kind: statuses.every((one) => isMiss(contract, drawn, one)) ? 'advice' : 'undrawn-error',
    text: errorReplyText(contract, drawn, statuses),
    subjects: arrowSubjects(contract, [drawn]),
  }));

function errorReplyText(contract: Contract, arrow: number, statuses: readonly number[]): string {
  const nameOf = (drawn: number): string => arrowText(contract, contract.drawn[drawn]);
  const count = timesText(statuses.length);
  if (statuses.every((status) => status === NOT_SENT)) return `${nameOf(arrow)} could not be sent ${count}`;
  if (statuses.every((status) => status < NO_CODE)) return `${nameOf(arrow)} failed in its consumer ${count}`;
  const reply = solidReplyTo(contract, arrow);
  const why = reply === undefined ? 'the diagram has no reply for it' : `the diagram expects ${nameOf(reply)}`;
  return `${nameOf(arrow)} got an error reply ${count} (${statusesText(statuses)}); ${why}`;
}

/** Whether `errorReplyNotes` or `proseReplyWarnings` already has a blocking note for this failure. */
export function isCountedElsewhere({ contract, inside }: Findings, { index, sourced, messages }: Failure): boolean {
  const own = inside[countWhile(inside, (one) => one.index < index)];
  const replies = own?.index === index && sourced.event.kind === 'reply' ? own.messages : [];
  if (replies.length > 0)
    return isHiddenError(sourced.event) || replies.every((one) => presumedSuccessReplies(contract).has(one));
  return !isMiss(contract, contract.messages[messages[0] ?? -1]?.drawn ?? -1, errorOf(sourced.event) ?? NO_CODE);
}

/** A 404 to a request that writes nothing, or gRPC's `NOT_FOUND`, is often the expected result. */
function isMiss({ messages }: Contract, arrow: number, status: number): boolean {
  const method = messages.find(({ drawn }) => drawn === arrow)?.match.template?.method ?? '';
  return status === 5 || (status === 404 && !['POST', 'PUT', 'PATCH'].includes(method));
}

/** The solid arrow with a status that stands for the reply to this arrow. */
function solidReplyTo({ messages }: Contract, arrow: number): number | undefined {
  const reply = messages.find(({ match: { orReply } }) => {
    const calls = orReply?.status === undefined ? null : orReply.calls;
    return calls?.some((call) => messages[call]?.drawn === arrow) === true;
  });
  return reply?.drawn;
}

/** Warns about replies whose status seems to contradict the prose on their arrow. */
export const proseReplyWarnings = (findings: Findings): readonly Note[] => [
  ...acceptedErrorWarnings(findings),
  ...wrongBranchWarnings(findings),
  ...acceptedSuccessWarnings(findings),
  ...unconfirmedStatusNotes(findings),
  ...replyTextNotes(findings),
  ...divertedReplyWarnings(findings),
];

/** Replies with the text of an arrow that were paired with another call. They may be that arrow, too early or doubled. */
function divertedReplyWarnings({ contract, unmatched, tally }: Findings): Note[] {
  const unlinked = unmatched.filter(
    ({ event }) => event.kind === 'reply' && (event.replyTo ?? event.span) === undefined,
  );
  const matcher = new TraceMatcher(contract, { hasParents: false });
  const orphans = orphanedAnswers(unmatched);
  const byRoute = Map.groupBy(unmatched, ({ event }) => routeOf(event));
  const rare = routesWithRareAnswers(byRoute, tally);
  const hasOtherAnswer = (event: TraceEvent): boolean =>
    byRoute.get(routeOf(event))?.some((other) => other.event.label !== event.label) === true;
  const isRareAnswer = (event: TraceEvent): boolean => event.isKindInferred === true && rare.has(routeOf(event));
  // Any call may get an `OK`. But if a `pong` finds no open call, an `OK` has taken its place.
  const isSuspect = (event: TraceEvent): boolean =>
    isGeneric(event) ? orphans.has(routeOf(event)) : hasOtherAnswer(event) || isRareAnswer(event);
  const arrows = unlinked.flatMap(({ event }) =>
    matcher
      .candidates(event)
      .filter(({ message }) => isNamedByReply(contract, message, event) && isSuspect(event))
      .slice(0, 1)
      .map(({ message }) => message.drawn),
  );
  return unique(arrows).map((arrow) => ({
    kind: 'spare-reply',
    text: `a reply with the text of ${arrowText(contract, contract.drawn[arrow])} was taken as the answer to another call; record its "replyTo"`,
    subjects: arrowSubjects(contract, [arrow]),
  }));
}

const routeOf = ({ from, to }: TraceEvent): string => `${from}\n${to}`;

/**
 * One `Saved` after a plain `Metrics` does not show that this is its usual answer, or that it gets one at all. Neither
 * do two, if most `Metrics` get none.
 */
function routesWithRareAnswers(
  byRoute: ReadonlyMap<string, Findings['unmatched']>,
  tally: Findings['tally'],
): ReadonlySet<string> {
  const rare = [...byRoute].filter(([route, answers]) => {
    const opposite = byRoute.get(route.split('\n').reverse().join('\n')) ?? [];
    const calls = groupsOf(opposite, ({ event }) => event.label).map((equal) => countAll(equal, tally));
    const count = countAll(answers, tally);
    return count === 1 || (calls.length > 0 && calls.every((sent) => sent > 2 * count));
  });
  return new Set(rare.map(([route]) => route));
}

/** The routes on which an undrawn text is usually a reply, but once answered no call. */
function orphanedAnswers(unmatched: Findings['unmatched']): ReadonlySet<string> {
  const inferred = unmatched.map(({ event }) => event).filter(({ isKindInferred }) => isKindInferred);
  const answers = new Set(inferred.filter(({ kind }) => kind === 'reply').map(({ label }) => label));
  return new Set(inferred.filter(({ kind, label }) => kind !== 'reply' && answers.has(label)).map(routeOf));
}

/** Matches labels that clearly describe an HTTP error: `user not found`, but not `user or not found`. */
const SUGGESTS_HTTP_ERROR = /^(?!.*(?:\b(?:or|if)\b|[/|]))(?:.*\bnot found|conflict|payment required)[.!]?$/iu;

/** Successful HTTP replies that match only arrows such as `user not found`. */
function acceptedSuccessWarnings({ contract, inside }: Findings): Note[] {
  const suspects = new Map(
    contract.messages
      .filter(
        ({ kind, match }) =>
          kind === 'reply' && (match.status ?? match.when ?? match.label ?? match.words) === undefined,
      )
      .filter(({ drawn }) => SUGGESTS_HTTP_ERROR.test(contract.drawn[drawn]?.text ?? ''))
      .map(({ index, drawn }) => [index, drawn]),
  );
  if (suspects.size === 0) return [];
  const arrows = inside
    .filter(({ sourced: { event } }) => httpStatusOf(event) !== undefined && errorOf(event) === null)
    .filter(({ messages }) => messages.every((message) => suspects.has(message)))
    .flatMap(({ messages }) => messages.flatMap((message) => suspects.get(message) ?? []));
  return unique(arrows).map((arrow) => ({
    kind: 'other-words',
    text: `${arrowText(contract, contract.drawn[arrow])} names no status, so it matched a successful HTTP reply; add the expected status to its label`,
    subjects: arrowSubjects(contract, [arrow]),
  }));
}

/**
 * HTTP errors that match the prose replies of several branches, and were consumed by the one for success. The runs do
 * not list their events, so this compares how often they took that reply with the number of its other events.
 */
function wrongBranchWarnings(findings: Findings): Note[] {
  const { contract, inside, tally } = findings;
  const open = contract.messages.filter(({ index }) => presumedSuccessReplies(contract).has(index));
  return [...Map.groupBy(open, ({ replyOf = -1 }) => contract.messages[replyOf]?.drawn)].flatMap(
    ([call = -1, replies]) => {
      const isOwn = (message: number): boolean => replies.some(({ index }) => index === message);
      const isAmbiguous = ({ messages, sourced: { event } }: MatchedEvent): boolean =>
        (httpStatusOf(event) ?? 0) >= 400 && !messages.every(isOwn);
      const matched = inside.filter(({ messages }) => messages.some(isOwn));
      const others = matched.filter((one) => !isAmbiguous(one)).map(({ sourced }) => sourced);
      if (others.length === matched.length) return [];
      const taken = replies.filter(({ drawn }) => timesTaken(findings, drawn) > 0);
      const count = taken.reduce((sum, { drawn }) => sum + timesTaken(findings, drawn), 0) - countAll(others, tally);
      if (count <= 0) return [];
      const places = taken.map(({ drawn }) => placeName(contract, contract.drawn[drawn])).join(', ');
      return {
        kind: 'undrawn-error' as const,
        text: `${arrowText(contract, contract.drawn[call])} got an error reply ${timesText(count)} in the branch for success; its reply (${places}) has no status`,
        subjects: arrowSubjects(contract, [call]),
      };
    },
  );
}

/** Error replies that conform only because their arrow names no status. */
function acceptedErrorWarnings({ contract, inside, isSingleTrace, tally }: Findings): Note[] {
  // With `errors: violate`, such replies are already violations and need no warning.
  const open = contract.errors === 'violate' ? new Set<number>() : presumedSuccessReplies(contract);
  const codes = contract.errors === 'violate' ? open : anyStatusReplies(contract, true);
  if (codes.size === 0) return [];
  const failed = inside.filter(
    ({ messages, sourced, isHandled }) =>
      isHandled !== true &&
      messages.length > 0 &&
      errorOf(sourced.event) !== null &&
      messages.every((message) => (isHiddenError(sourced.event) ? codes : open).has(message)),
  );
  const byReply = Map.groupBy(failed, ({ messages: [message] }) => contract.messages[message ?? -1]?.drawn ?? -1);
  return [...byReply].map(([reply, events]) => {
    // Caller and callee may both have logged the reply, so use the log with the most.
    const logs = isSingleTrace === true ? [events] : [...Map.groupBy(events, ({ sourced }) => sourced.source).values()];
    const shown = logs.reduce((most, log) => (log.length > most.length ? log : most)).map(({ sourced }) => sourced);
    const count = countAll(shown, tally);
    const statuses = unique(shown.flatMap(({ event }) => errorOf(event) ?? []));
    const replyOf = contract.messages.find(({ drawn }) => drawn === reply)?.replyOf ?? -1;
    const call = contract.drawn[contract.messages[replyOf]?.drawn ?? -1];
    const place = placeName(contract, contract.drawn[reply]);
    const isBlank = contract.drawn[reply]?.text.trim() === '';
    const hasCode = contract.messages.some(({ drawn, match }) => drawn === reply && match.status !== undefined);
    const lack = hasCode ? 'names no error' : `has ${isBlank ? 'no label' : 'no status'}`;
    return {
      kind: 'undrawn-error',
      text: `${arrowText(contract, call)} got an error reply ${timesText(count)} (${statusesText(statuses)}); its reply (${place}) ${lack}`,
      subjects: arrowSubjects(contract, [call?.index ?? reply]),
    };
  });
}

const statusesText = (statuses: readonly number[]): string =>
  unique(statuses)
    .map((status) => {
      if (status <= NO_CODE) return 'no status code';
      return Math.floor(status / 100) === 2
        ? `a failed span under ${status}`
        : (GRPC_ERRORS.get(status)?.name ?? status);
    })
    .join(', ');
