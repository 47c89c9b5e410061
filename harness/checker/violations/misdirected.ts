import { foldName, printWords, type Contract, type ContractMessage } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import {
  compileSelector,
  contentOf,
  matchesAny,
  statusFits,
  statusOf,
  testOf,
  valueOf,
  type CompiledSelector,
  type Values,
} from '../matching/matcher.ts';
import { frameDifference } from '../matching/frames.ts';
import { perContract } from '../matching/per-contract.ts';

/**
 * An event that nearly matches a message. It has one wrong participant, was lost, fails the `when` condition `unmet`,
 * lacks a drawn `JOIN`, or has the wrong status for a reply that is drawn as a solid arrow.
 */
export interface Misdirected {
  readonly message: number;
  /** For a reply: the calls that it may reply to. */
  readonly calls: readonly number[] | null;
  readonly unmet?: string;
  readonly lacksJoin?: true;
  /** How a stream message differs from the drawn JSON. */
  readonly difference?: string;
  readonly sourced: SourcedEvent;
  readonly values: Values;
}

/** The participant selectors of each lifeline. */
type Selectors = readonly (readonly CompiledSelector[])[];
interface Candidate {
  readonly message: ContractMessage;
  readonly content: (event: TraceEvent) => Values | null;
  /** Matches while ignoring `when`. Null if there is no `when`, or if nothing else identifies the message. */
  readonly contentWithoutWhen: ((event: TraceEvent) => Values | null) | null;
  readonly contentWithoutJoins: ((event: TraceEvent) => Values | null) | null;
}

const compiledParts = perContract((contract) => {
  const selectors = contract.lifelines.map(({ traced }) => traced.map(compileSelector));
  const only = testOf(contract.only);
  const parameters = contract.parameters.flatMap(({ name, from }) =>
    from === undefined ? [] : [{ name, read: valueOf(from) }],
  );
  // Messages with no label or condition are left out, because every event would nearly match them.
  const candidates: Candidate[] = contract.messages
    .filter(
      ({ entry, match }) =>
        entry === undefined && (match.template ?? match.words ?? match.label ?? match.when) !== undefined,
    )
    .map((message) => ({
      message,
      content: contentOf(message.match),
      contentWithoutWhen: contentWithoutWhen(message),
      contentWithoutJoins: contentWithoutJoins(message),
    }));
  return { selectors, only, parameters, candidates };
});

/** Finds the unmatched events that nearly match a message. */
export function misdirectedEvents(contract: Contract, unmatched: readonly SourcedEvent[]): readonly Misdirected[] {
  const { selectors, only, parameters, candidates } = compiledParts(contract);
  return unmatched.flatMap((sourced): Misdirected[] => {
    const { event } = sourced;
    if (only !== null && !only(event)) return [];
    const parameterValues = parameters.flatMap(({ name, read }) => {
      const value = read(event);
      return value === null ? [] : [[name, value] as const];
    });
    return candidates.flatMap(
      ({
        message,
        content,
        contentWithoutWhen: matchWithoutWhen,
        contentWithoutJoins: matchWithoutJoins,
      }): Misdirected[] => {
        const { when: unmet } = message.match;
        const relaxed =
          unmet === undefined || !matchesKindAndEnds(message, event, selectors) ? null : matchWithoutWhen?.(event);
        if (relaxed != null && unmet !== undefined && content(event) === null) {
          const repliedCalls = message.replyOf === undefined ? null : [message.replyOf];
          return [
            {
              message: message.index,
              calls: repliedCalls,
              unmet,
              sourced,
              values: new Map([...relaxed, ...parameterValues]),
            },
          ];
        }
        if (
          matchWithoutJoins?.(event) != null &&
          matchesKindAndEnds(message, event, selectors) &&
          content(event) === null
        )
          return [{ message: message.index, calls: null, lacksJoin: true, sourced, values: new Map(parameterValues) }];
        const difference = message.match.frame && frameDifference(message.match.frame, event);
        if (difference !== undefined && matchesKindAndEnds(message, event, selectors))
          return [{ message: message.index, calls: null, difference, sourced, values: new Map(parameterValues) }];
        const calls = callsWithWrongStatus(message, event, selectors);
        if (calls !== null) return [{ message: message.index, calls, sourced, values: new Map(parameterValues) }];
        if ((message.kind === 'reply') !== (event.kind === 'reply') || !isLostOrMisrouted(message, event, selectors))
          return [];
        const captured = content(event);
        return captured === null
          ? []
          : [{ message: message.index, calls: null, sourced, values: new Map([...captured, ...parameterValues]) }];
      },
    );
  });
}

/**
 * The message's content test without its `when` condition. Null if nothing else would identify the event: a reply is
 * identified by its call, and any other message needs a label.
 */
function contentWithoutWhen({ match, replyOf }: ContractMessage): Candidate['contentWithoutWhen'] {
  const { when, ...others } = match;
  const isIdentifiable = replyOf !== undefined || (match.template ?? match.words ?? match.label) !== undefined;
  return when === undefined || !isIdentifiable || match.via !== undefined ? null : contentOf(others);
}

function contentWithoutJoins({
  match: { label, words, when, inside },
}: ContractMessage): Candidate['contentWithoutJoins'] {
  const text = words === undefined ? (label ?? '') : printWords(words);
  const join = text.search(/\sJOIN\s/iu);
  return join < 0 || when !== undefined ? null : contentOf({ label: text.slice(0, join), inside });
}

function matchesKindAndEnds(message: ContractMessage, event: TraceEvent, selectors: Selectors): boolean {
  const kindMatches = (message.kind === 'reply') === (event.kind === 'reply') && event.kind !== 'lost';
  return kindMatches && matchEnds(message, event, selectors).every((matches) => matches);
}

/** The calls that the event may reply to, if only its status differs from the solid arrow. Otherwise null. */
function callsWithWrongStatus(
  message: ContractMessage,
  event: TraceEvent,
  selectors: Selectors,
): readonly number[] | null {
  const { calls, status } = message.match.orReply ?? {};
  if (calls == null || status === undefined || event.kind !== 'reply') return null;
  if (statusOf(event) === undefined || statusFits(message.match, event)) return null;
  const [senderMatches, receiverMatches] = matchEnds(message, event, selectors);
  return senderMatches && receiverMatches ? calls : null;
}

function isLostOrMisrouted(message: ContractMessage, event: TraceEvent, selectors: Selectors): boolean {
  const [senderMatches, receiverMatches] = matchEnds(message, event, selectors);
  return senderMatches && receiverMatches ? event.kind === 'lost' : senderMatches || receiverMatches;
}

function matchEnds(
  { from, to }: ContractMessage,
  event: TraceEvent,
  selectors: Selectors,
): readonly [boolean, boolean] {
  const matches = (lifeline: number | null, name: string): boolean =>
    lifeline === null || matchesAny(selectors[lifeline] ?? [], foldName(name), event);
  return [matches(from, event.from), matches(to, event.to)];
}
