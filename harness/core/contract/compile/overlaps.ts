import { partsOfName } from '../../base/words/index.ts';
import { printWords } from '../patterns/label-words.ts';
import { foldLabel } from '../patterns/names.ts';
import type { ContractMessage, Matcher, UrlTemplate } from '../types.ts';

/**
 * Where two arrows between the same participants would match one event, the more specific arrow gets it: a literal path wins
 * over a template, and an exact label over another spelling. Arrows that have a binding entry are left as written.
 */
export function preferSpecific<Message extends Omit<ContractMessage, 'keyed'>>(
  messages: readonly Message[],
  bound: ReadonlySet<number>,
): Message[] {
  const pairs = new Map<string, { readonly labels: Set<string>; readonly templates: UrlTemplate[] }>();
  for (const { from, to, match } of messages) {
    const pair = pairs.get(`${from}>${to}`) ?? { labels: new Set<string>(), templates: [] };
    pairs.set(`${from}>${to}`, pair);
    if (match.when !== undefined) continue;
    if (match.label !== undefined) pair.labels.add(foldLabel(match.label));
    if (match.template !== undefined) pair.templates.push(match.template);
  }
  return messages.map((message) => {
    const pair = pairs.get(`${message.from}>${message.to}`);
    if (pair === undefined || bound.has(message.drawn)) return message;
    const { template, also } = message.match;
    const except = template === undefined ? [] : pair.templates.filter((other) => isNarrower(other, template));
    const match: Matcher = {
      ...message.match,
      ...(template === undefined || except.length === 0 ? {} : { template: { ...template, except } }),
      ...(also === undefined ? {} : { also: also.filter(({ label }) => !pair.labels.has(foldLabel(label ?? ''))) }),
    };
    return { ...message, match };
  });
}

/** An arrow competes with at most this many others. */
const RIVALS_MAX = 30;

/**
 * Gives each arrow that is matched by its drawn text the texts of the other arrows between its participants that share a
 * word with it. `replaced` lists the arrows whose text a binding replaces.
 */
export function withRivals<Message extends Omit<ContractMessage, 'keyed'>>(
  messages: readonly Message[],
  replaced: ReadonlySet<number>,
): Message[] {
  const textOf = ({ kind, match }: Message): string | undefined =>
    kind === 'reply' || match.when !== undefined
      ? undefined
      : (match.label ?? (match.words && printWords(match.words)));
  const keysOf = (message: Message): string[] =>
    partsOfName(textOf(message) ?? '').map((part) => `${message.from}>${message.to} ${part}`);
  const byWord = new Map<string, Set<string>>();
  for (const message of messages)
    for (const key of keysOf(message)) {
      const texts = byWord.get(key) ?? new Set();
      if (texts.size < RIVALS_MAX) byWord.set(key, texts.add(textOf(message) ?? ''));
    }
  return messages.map((message) => {
    const text = textOf(message);
    if (text === undefined || replaced.has(message.drawn)) return message;
    const others = new Set(keysOf(message).flatMap((key) => [...(byWord.get(key) ?? [])]));
    const rivals = [...others].filter((other) => other !== text).slice(0, RIVALS_MAX);
    if (rivals.length === 0 && /^\w+$/u.test(text)) return message;
    return { ...message, match: { ...message.match, asDrawn: { rivals } } };
  });
}

function isNarrower(narrow: UrlTemplate, wide: UrlTemplate): boolean {
  if (narrow.method !== wide.method || narrow.segments.length !== wide.segments.length) return false;
  const fixedness = ({ segments }: UrlTemplate, index: number): number => {
    const segment = segments[index];
    return segment?.kind === 'text' ? 2 : segment?.kind === 'any' && segment.parts !== undefined ? 1 : 0;
  };
  const isCompatible = wide.segments.every((segment, index) => {
    const other = narrow.segments[index];
    return segment.kind === 'text'
      ? other?.kind === 'text' && other.text === segment.text
      : fixedness(narrow, index) >= fixedness(wide, index);
  });
  return isCompatible && wide.segments.some((_, index) => fixedness(narrow, index) > fixedness(wide, index));
}
