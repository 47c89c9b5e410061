/** Finds the objects that a label is about: their kind, and any name or number. */
import { normalizeLabel } from '../../../core/contract/patterns/loop-label.ts';
import { stemOf } from '../audit/index.ts';
import type { Inventory, Kind } from './inventory.ts';

/** The object of a request. Without a kind, it is anything that the run's object owns. */
export interface Target {
  readonly kind: Kind | undefined;
  readonly name?: string | undefined;
  readonly qualifiers?: readonly string[];
  /** A Service must have one of these types, if there are any. */
  readonly types?: readonly string[];
  readonly count?: number | undefined;
  /** Its kind is written in the plural. */
  readonly isPlural?: boolean;
}

/** The words of a text. A name such as `db-1` or `<name>-config` is one word. */
export const tokensOf = (text: string): readonly string[] => text.match(/[\w<>{}$*"-]+(?:\.[\w-]+)*/g) ?? [];

interface Mention {
  readonly kind: Kind;
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** A kind may be written as several words, as in `persistent volume claim`. */
const WORD_COUNTS = [3, 2, 1];

/** The kinds among these words, from left to right. */
export function mentionsIn(tokens: readonly string[], { kinds }: Inventory): readonly Mention[] {
  const mentions: Mention[] = [];
  let start = 0;
  while (start < tokens.length) {
    const [longest] = WORD_COUNTS.flatMap((count) => {
      const text = tokens.slice(start, start + count).join('');
      const kind = kinds.get(stemOf(text.replace(/\.ya?ml$/, '')));
      return kind === undefined ? [] : { kind, start, end: start + count, text };
    });
    if (longest !== undefined) mentions.push(longest);
    start = longest?.end ?? start + 1;
  }
  return mentions;
}

/** The first kind in a text. */
export const kindIn = (text: string, inventory: Inventory): Kind | undefined =>
  mentionsIn(tokensOf(text), inventory)[0]?.kind;

/** What follows one of these words describes the object, and may name others. */
const DESCRIPTION =
  /\s(with|without|for|from|to|in|into|on|of|by|via|per|as|if|when|using|that|which|owned by|after|before|mounting|referencing|containing)\s.*|[:=].*|\s[-–—]\s.*/i;
const BRACKETS = /\([^)]*\)?|\[[^\]]*\]?/g;
const NAME = /^(?!-|x\d+$|\d+$|.*\.ya?ml$).*[-\d"]/;
const SERVICE_TYPE = /^(ClusterIP|NodePort|LoadBalancer|ExternalName|[Hh]eadless)$/;
const OWNED = /\b(child(ren)?|dependents?|(owned|remaining|managed) (object|resource)s)\b/i;

/** The part of a label that names its objects. */
export const headOf = (text: string): string => text.replace(BRACKETS, ' ').replace(DESCRIPTION, '');

/** The objects in `ConfigMap and headless Service`. A part without a kind gives undefined. */
export function targetsIn(text: string, inventory: Inventory): readonly (Target | undefined)[] {
  const parts = headOf(text).split(/,? and |[,+&]|\/(?= ?[A-Z])/);
  const aside = parts.length === 1 ? /\(([a-z-]+)\)/.exec(text)?.slice(1) : undefined;
  return parts.map((part) => targetIn(part, aside ?? [], inventory));
}

/** In `backup Job`, the kind is the last one that has a capital letter, or else the last one. */
function targetIn(text: string, aside: readonly string[], inventory: Inventory): Target | undefined {
  const tokens = tokensOf(text);
  const mentions = mentionsIn(tokens, inventory);
  const mention = mentions.findLast((one) => /^[A-Z]/.test(one.text)) ?? mentions.at(-1);
  if (mention === undefined) return OWNED.test(text) ? { kind: undefined, isPlural: true } : undefined;
  const before = tokens.slice(0, mention.start);
  const after = tokens.slice(mention.end);
  const count = /(?<!least|most|up to|than)(?:^| )(\d+) (?!or )|,.*\bx(\d+)/.exec(
    `${normalizeLabel(before.join(' ').replace(/^one\b/i, ''))} ,${after.join(' ')}`,
  );
  return {
    kind: mention.kind,
    name: after.slice(0, 2).find((word) => NAME.test(word)),
    qualifiers: [...before.filter((word) => /\D/.test(word)), ...after, ...aside].flatMap(partsOf),
    types: tokens.filter((word) => SERVICE_TYPE.test(word)).flatMap(partsOf),
    isPlural: /[^s]s$/.test(mention.text),
    count: count === null ? undefined : Number(count.slice(1).join('')),
  };
}

const partsOf = (word: string): readonly string[] => word.toLowerCase().split('-').filter(Boolean);
