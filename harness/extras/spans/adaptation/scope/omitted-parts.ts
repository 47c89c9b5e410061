/** Finds the HTTP exchanges whose check depends on a body or a stream that was not recorded in full. */
import { namesRead, type Contract, type ContractMessage } from '../../../../core/contract/index.ts';
import { describeOmission, type Omission, type TraceEvent } from '../../../../core/trace/index.ts';
import { contentOf } from '../../../../core/checker/matching/content.ts';
import { frameValue, isFramed, unmetFields } from '../../../../core/checker/matching/frames.ts';
import { perContract } from '../../../../core/checker/matching/per-contract.ts';
import type { ArrowIndex } from '../../../../core/checker/planning/arrow-index.ts';
import { answerableBy } from '../../../../core/checker/matching/reply-limits.ts';

/**
 * Why the missing part of a request or stream message could change the verdict, if it could. `requested` lists the
 * messages that ordinary requests match, which therefore cannot be in a missing stream.
 */
export function doubtOf(index: ArrowIndex, event: TraceEvent, requested?: ReadonlySet<number>): string | undefined {
  const { span, kind } = event;
  if (span?.omitted === undefined || kind === 'reply') return undefined;
  const omission = span.omitted.find((one) => matters(index, event, one, requested));
  return omission && describeOmission(omission);
}

function matters(index: ArrowIndex, event: TraceEvent, omission: Omission, requested?: ReadonlySet<number>): boolean {
  const [part = ''] = omission.split(':');
  const lifelines = [event.from, event.to].flatMap((name) => index.lifelinesNamed(name));
  const touches = ({ from, to }: ContractMessage): boolean =>
    from !== to && (lifelines.includes(from ?? -1) || lifelines.includes(to ?? -1));
  if (part === 'cookies' || lifelines.length === 0) return part === 'cookies' && readsMissing(index, event, COOKIES);
  if (part === 'label' || part === 'messages')
    return index.messages.some(
      (one) => touches(one) && needsLabel(one, part) && !(part === 'messages' && requested?.has(one.index) === true),
    );
  if (part === 'outcome') return index.matching(event, null, null).some(touches);
  if (isFramed(event) && index.messages.some((one) => touches(one) && lacksOnlyFields(one, event))) return true;
  return readsMissing(index, event, part === 'request-body' ? REQUEST_BODY : RESPONSE_BODY);
}

/** Whether a stream message differs from the drawn JSON only by absent fields. */
function lacksOnlyFields({ match: { frame } }: ContractMessage, event: TraceEvent): boolean {
  const unmet = frame === undefined ? [] : unmetFields(frame, event);
  return unmet.length > 0 && unmet.every(({ path }) => frameValue(event, path) === undefined);
}

const REQUEST_BODY = /^http\.request\.body\b/u;
const RESPONSE_BODY = /^http\.response\.body\b/u;
const COOKIES = /^http\.\w+\.(?:cookie\b|header\.(?:set-cookie|cookie|authorization)$)/u;

/** Whether an arrow names an operation or a message, and not a URL or a status. */
const needsLabel = ({ kind, match }: ContractMessage, part: string): boolean =>
  match.template === undefined &&
  (kind !== 'reply' ||
    (part === 'messages' && (match.label ?? match.words ?? match.when ?? match.frame) !== undefined));

/** Whether an expression that applies to the event reads an attribute that is absent, or an object that may lack fields. */
function readsMissing(index: ArrowIndex, event: TraceEvent, part: RegExp): boolean {
  const { byArrow, onArrows, everywhere } = readsOf(index.contract);
  const isMissing = (name: string): boolean =>
    part.test(name) && /^(?:undefined|[[{]…[\]}])$/u.test(String(event.attributes?.[name]));
  const ends = [event.from, event.to].flatMap((name) => index.lifelinesNamed(name));
  if (everywhere.some(isMissing) && event.span?.isHousekeeping !== true && ends.length > 0) return true;
  return byArrow.some(
    ({ message: { from, to }, names, mayMatch }) =>
      (names.some(isMissing) || onArrows.some(isMissing)) &&
      (ends.includes(from ?? -1) || ends.includes(to ?? -1)) &&
      mayMatch(event) !== null,
  );
}

/** The names that the expressions of a contract read: for an arrow and its replies, for all arrows, and for all events. */
const readsOf = perContract((contract: Contract) => {
  const { messages, parameters, ...rules } = contract;
  const byArrow = messages
    .filter(({ kind }) => kind !== 'reply')
    .map((message) => {
      const replies = messages.filter((reply) => answerableBy(reply).includes(message.index));
      const unconditional = { ...message.match };
      delete unconditional.when;
      return { message, names: namesIn([message, ...replies]), mayMatch: contentOf(unconditional) };
    });
  const onArrows = parameters.flatMap(({ from }) =>
    from === undefined ? [] : namesRead(from).map(({ name }) => name),
  );
  return { byArrow, onArrows, everywhere: namesIn(rules) };
});

function namesIn(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([field, inner]: [string, unknown]) =>
    typeof inner === 'string' && (field === 'when' || field === 'only')
      ? namesRead(inner).map(({ name }) => name)
      : namesIn(inner),
  );
}
