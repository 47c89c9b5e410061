/** The wording for the arguments, conditions, loop labels and notes that were not checked. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { counted, ellipsized, firstOf } from '../../core/base/text/index.ts';
import type { Place } from '../../core/diagram/index.ts';
import { nameOfKind, type SpecVerdict, type UncheckedText } from '../../core/verdict/index.ts';

const TEXT_NOT_CHECKED = 'text not checked';
export const GREY_LEGEND = 'Text in grey italics is not checked';

const LISTED_MAX = 4;
const TEXT_MAX = 60;

/** A short list leaves out its end, so the kinds that most often state a rule come first. */
const KINDS: readonly UncheckedText['kind'][] = ['note', 'condition', 'loop', 'argument', 'prose'];

const NOUNS: Partial<Record<UncheckedText['kind'], string>> = { loop: 'loop label', prose: 'phrase' };

/** `text not checked: note "within 300 ms" (line 5), arguments "orderId, amount" (line 2)`, or no line. */
export function uncheckedTextLine({ spec, uncheckedTexts = [] }: SpecVerdict, max = LISTED_MAX): string[] {
  const sorted = KINDS.flatMap((kind) => uncheckedTexts.filter((one) => one.kind === kind));
  const entries = groupsOf(sorted, (one) => `${one.kind} ${keyOf(one)}`).map((texts) => {
    const [{ kind, file, line }] = texts;
    const words = ellipsized(texts.map(({ text }) => text).join(', '), TEXT_MAX);
    return `${nameOfKind(kind, texts.length)} "${words}" (line ${line}${file === spec.file ? '' : ` of ${file}`})`;
  });
  return entries.length === 0 ? [] : [`${TEXT_NOT_CHECKED}: ${firstOf(entries, max).join(', ')}`];
}

/** `text not checked: 2 notes, 1 condition`, for all diagrams together, or no line. */
export function uncheckedTextCounts(specs: readonly SpecVerdict[]): string[] {
  const byKind = Map.groupBy(
    specs.flatMap(({ uncheckedTexts = [] }) => uncheckedTexts),
    ({ kind }) => kind,
  );
  const counts = KINDS.flatMap((kind) => {
    const texts = byKind.get(kind);
    return texts === undefined ? [] : counted(texts.length, NOUNS[kind] ?? kind);
  });
  return counts.length === 0 ? [] : [`${TEXT_NOT_CHECKED}: ${counts.join(', ')}`];
}

/** The unchecked texts of the arrow, operand or note at a place in a diagram. */
export type UncheckedAt = (kind: 'argument' | 'label' | 'note', at: Place) => readonly string[];

export function uncheckedAtOf({ spec, uncheckedTexts = [] }: SpecVerdict): UncheckedAt {
  const byPlace = Map.groupBy(uncheckedTexts, (one) => `${PARTS[one.kind]} ${keyOf(one)}`);
  return (part, at) => byPlace.get(`${part} ${keyOf({ file: spec.file, ...at })}`)?.map(({ text }) => text) ?? [];
}

const PARTS = { argument: 'argument', prose: 'argument', condition: 'label', loop: 'label', note: 'note' } as const;

const keyOf = ({ file, line, column }: Place): string => `${line}:${column}:${file}`;
