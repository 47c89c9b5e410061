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
