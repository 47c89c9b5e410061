import { sentence, type ShownText } from '../../base/secrets/index.ts';
import { callsOfReply, foldValueName, type Contract, type ContractMessage } from '../../contract/index.ts';
import { RECORDED_TEXT, type SourcedEvent, type TraceEvent } from '../../trace/index.ts';
import { nameOfLabel } from '../matching/arguments.ts';
import { compare, patternOf, wordsInCommon } from '../matching/compare.ts';
import { frameDifference } from '../matching/frames.ts';
import { contentOf, statusOf, testOf, type Values } from '../matching/matcher.ts';
import { perContract } from '../matching/per-contract.ts';
import { acceptsAnyText, hasReplyText } from '../matching/reply-texts.ts';
import { parameterValues } from '../matching/selectors.ts';
import { isMark } from '../matching/value-marks.ts';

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
  /** The binding's label, if the event differs only in having another, and how many words the two share. */
  readonly wanted?: { readonly label: string; readonly wordsShared: number };
  /** How a message differs from the drawn JSON or values. */
  readonly difference?: ShownText;
  readonly sourced: SourcedEvent;
  readonly values: Values;
}

const compiledParts = perContract((contract) => ({
  only: testOf(contract.only),
  // Messages with no label or condition are left out, because every event would nearly match them.
  candidates: contract.messages
    .filter((message) => message.entry === undefined)
    .filter((message) => (patternOf(message) ?? message.match.when ?? message.match.usedAs) !== undefined)
    .map((message) => ({ message, content: contentOf({ ...message.match, when: 'true' }) })),
}));

/** Finds the unmatched events that nearly match a message. */
export function misdirectedEvents(contract: Contract, unmatched: readonly SourcedEvent[]): readonly Misdirected[] {
  const { only, candidates } = compiledParts(contract);
  return unmatched.flatMap((sourced): Misdirected[] => {
    const { event } = sourced;
    if (only !== null && !only(event)) return [];
    const own = parameterValues(contract, event);
    return candidates.flatMap(({ message, content }) => {
      const found = acceptsAnyText(message)
        ? otherReply(contract, message, event)
        : (nearMatchOf(contract, message, event) ?? otherLabel(contract, message, event));
      return found
        ? { message: message.index, ...found, sourced, values: new Map([...(content(event) ?? []), ...own]) }
        : [];
    });
  });
}

/** The condition that values give an arrow is not the user's, and such an arrow is identified by its type alone. */
function nearMatchOf(contract: Contract, message: ContractMessage, event: TraceEvent): ReturnType<typeof differenceOf> {
  const found = differenceOf(contract, message, event);
  if (found?.unmet === undefined || !isMark(found.unmet)) return found;
  const hasType = foldValueName(nameOfLabel(event.label)) === foldValueName(message.match.label ?? '');
  return hasType ? { calls: null, difference: sentence`other values` } : undefined;
}

/** For a reply whose text the trace uses: that text in a lost event, or a similar text, as `vote no` is to `vote yes`. */
function otherReply(
  contract: Contract,
  message: ContractMessage,
  event: TraceEvent,
): Pick<Misdirected, 'calls' | 'wanted'> | undefined {
  if (compare(contract, message, event).some((part) => part === 'sender' || part === 'receiver')) return undefined;
  if (hasReplyText(contract, message, event)) return event.kind === 'lost' ? { calls: null } : undefined;
  const label = contract.drawn[message.drawn]?.text ?? '';
  const wordsShared = wordsInCommon(label, event.label);
  return wordsShared === 0 ? undefined : { calls: null, wanted: { label, wordsShared } };
}

/** A reader of the diagram cannot see the label that a binding asks for, so an event with a similar one is a near match. */
function otherLabel(
  contract: Contract,
  message: ContractMessage,
  event: TraceEvent,
): Pick<Misdirected, 'calls' | 'wanted'> | undefined {
  const label = patternOf(message);
  // For spans, the report suggests a binding entry instead.
  if (message.pattern === undefined || label === undefined || event.span !== undefined) return undefined;
  // The label of a translated event is not the system's, so it cannot be misspelled.
  if (event.attributes?.[RECORDED_TEXT] !== undefined) return undefined;
  const parts = compare(contract, message, event);
  if (!parts.includes('label') || parts.some((part) => part !== 'label' && part !== 'condition')) return undefined;
  const wordsShared = wordsInCommon(`${label} ${contract.drawn[message.drawn]?.text ?? ''}`, event.label);
  return wordsShared === 0 ? undefined : { calls: null, wanted: { label: message.pattern, wordsShared } };
}

function differenceOf(
  contract: Contract,
  message: ContractMessage,
  event: TraceEvent,
): Pick<Misdirected, 'calls' | 'unmet' | 'lacksJoin' | 'difference'> | undefined {
  const { kind, replyOf, match } = message;
  const parts = compare(contract, message, event);
  const wrongEnds = parts.filter((part) => part === 'sender' || part === 'receiver').length;
  if (event.kind === 'reply' && wrongEnds === 0 && match.orReply?.calls != null && match.status === undefined)
    if (parts.includes('status') && statusOf(event) !== undefined) return { calls: match.orReply.calls };
  if (wrongEnds > 1 || (kind === 'reply') !== (event.kind === 'reply')) return undefined;
  const hasContent = !parts.includes('label') && !parts.includes('condition');
  if (wrongEnds === 1 || event.kind === 'lost') return hasContent ? { calls: null } : undefined;
  // Apart from its condition, a reply is identified by its call, and any other message by its label.
  const isIdentified = !parts.includes('label') && (replyOf ?? patternOf(message)) !== undefined && !match.via;
  if (match.when !== undefined && parts.includes('condition') && isIdentified)
    return { calls: replyOf === undefined ? null : callsOfReply(message), unmet: match.when };
  const [statement, ...joins] = patternOf(message)?.split(/\sJOIN\s/iu, 2) ?? [];
  if (parts.includes('label') && joins.length > 0 && match.when === undefined)
    if (contentOf({ label: statement ?? '', inside: match.inside })(event) !== null)
      return { calls: null, lacksJoin: true };
  const difference = match.frame && frameDifference(match.frame, event);
  return difference === undefined ? undefined : { calls: null, difference };
}
