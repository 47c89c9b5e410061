/** Warns about an optional arrow that never matched while similar events did occur: a typo there would pass forever. */
import {
  foldLabel,
  foldName,
  mistypedFrom,
  plainLabel,
  printTemplate,
  printWords,
  type ContractMessage,
} from '../../contract/index.ts';
import type { SourcedEvent } from '../../trace/index.ts';
import type { ArrowVerdict } from '../../verdict/index.ts';
import { contentOf } from '../matching/content.ts';
import { arrowText } from './arrow-names.ts';
import type { Findings } from './findings.ts';

/** At most this many distinct labels are compared for each pair of participants. */
const LABELS_MAX = 1_000;

/** One warning for each such arrow. */
export function suspectedTypos({ contract, unmatched, inside }: Findings, arrows: readonly ArrowVerdict[]): string[] {
  const unseen = contract.messages.filter(
    ({ kind, entry, drawn }) => kind !== 'reply' && entry === undefined && arrows[drawn]?.status === 'unseen',
  );
  if (unseen.length === 0 || !arrows.some(({ status }) => status === 'conforms' || status === 'violates')) return [];
  const examples = distinctRequests(unmatched);
  const isAt = (lifeline: number | null, name: string): boolean =>
    contract.lifelines[lifeline ?? -1]?.traced.some((one) => foldName(one.name) === foldName(name)) === true;
  return unseen.flatMap((message) => {
    const pattern = patternOf(message);
    if (pattern === undefined || inside.some(({ messages }) => messages.includes(message.index))) return [];
    // An event with the right label that fails a condition, or belongs to another call, is no sign of a typo.
    const hasLabel = contentOf({ ...message.match, when: 'true' });
    const similar = examples.find(
      ({ event }) =>
        isAt(message.from, event.from) &&
        isAt(message.to, event.to) &&
        hasLabel(event) === null &&
        [event.label, ...(event.span?.labels ?? [])].some((label) => isSimilar(pattern, label)),
    );
    if (similar === undefined) return [];
    const { event, source, line } = similar;
    return [
      `${arrowText(contract, contract.drawn[message.drawn])} never matched, but the similar event ${event.from} -> ${event.to} "${event.label}" (${source}:${line}) matches no arrow; if they are the same message, correct the label or bind it`,
    ];
  });
}

function distinctRequests(events: readonly SourcedEvent[]): SourcedEvent[] {
  const pairs = new Map<string, Map<string, SourcedEvent>>();
  for (const sourced of events) {
    const { kind, from, to, label } = sourced.event;
    if (kind === 'reply') continue;
    const labels = pairs.get(`${from}>${to}`) ?? new Map<string, SourcedEvent>();
    pairs.set(`${from}>${to}`, labels);
    const shape = label.replace(/[\da-f-]{16,}|\d+/giu, '0');
    if (labels.size < LABELS_MAX && !labels.has(shape)) labels.set(shape, sourced);
  }
  return [...pairs.values()].flatMap((labels) => [...labels.values()]);
}

function patternOf({ match: { template, words, label } }: ContractMessage): string | undefined {
  if (template !== undefined) return printTemplate({ ...template, query: [] });
  return words === undefined ? label : printWords(words);
}

const WRITE_VERB = /^(?:post|put|patch|insert|update|upsert|set|setex)$/u;

const tokensOf = (text: string): string[] =>
  foldLabel(plainLabel(text))
    .replace(/[?(].*|^(?:publish|consume|deliver) |\b(?:into|from) /gu, '')
    .split(/[\s/:]+/u)
    .filter((token) => token !== '');

/** Labels are similar if their words differ only by typos, by one write verb for another, or by one extra word before the last. */
function isSimilar(pattern: string, label: string): boolean {
  const [wanted, given] = [tokensOf(pattern), tokensOf(label)];
  const isWildcard = (token: string): boolean => /[{*]/u.test(token);
  const sorted = (token: string): string => token.split('').sort().join('');
  const isNear = (token: string, other: string): boolean =>
    isWildcard(token) || mistypedFrom(token, [other]) !== undefined || sorted(token) === sorted(other);
  const agree = (one: readonly string[], other: readonly string[]): boolean =>
    one.length === other.length &&
    !one.every(isWildcard) &&
    one.every((token, index) => isNear(token, other[index] ?? ''));
  if (wanted.length === given.length)
    return (
      agree(wanted, given) ||
      ([wanted, given].every(([verb = '']) => WRITE_VERB.test(verb)) && agree(wanted.slice(1), given.slice(1)))
    );
  if (Math.abs(wanted.length - given.length) > 1 || Math.min(wanted.length, given.length) < 2) return false;
  return (
    given.slice(0, -1).some((_, index) => agree(wanted, given.toSpliced(index, 1))) ||
    wanted.slice(0, -1).some((_, index) => agree(wanted.toSpliced(index, 1), given))
  );
}
