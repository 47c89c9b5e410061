/**
 * A drawn field that no event has is only prose, so a part of the traffic that lacks it altogether passes alone. If
 * another part has that field, one check of both would block, and so must their sum.
 */
import { groupsOf } from '../../core/base/collections/index.ts';
import type { PartitionResult } from '../../core/checker/index.ts';
import { foldValueName, type Contract } from '../../core/contract/index.ts';
import type { Note, SpecVerdict, UncheckedText } from '../../core/verdict/index.ts';
import { verdictOfResult } from '../../sources/index.ts';

/** What some parts of the traffic have recorded. They all have the same fields. */
export interface Supply {
  /** As in `ValuePlan`: a message and the name of a field. */
  readonly found: readonly string[];
  /** The messages that their events match, and the arrows that their runs take. */
  readonly messages: readonly number[];
  readonly arrows: readonly number[];
}

const unique = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];

/** The supply of a result that is no sum. */
export function supplyOf({ instances, tables }: PartitionResult): Supply {
  const { values = [], spanValues = [], matched = [], unlisted = [] } = tables;
  const runs = [...instances, ...unlisted.map(({ first }) => first)];
  return {
    found: unique([...values, ...spanValues].flatMap(({ first }) => first.found)).sort(),
    messages: unique(matched.flatMap(({ first }) => first.messages)),
    arrows: unique(runs.flatMap(({ taken }) => Object.keys(taken))).map(Number),
  };
}

/** Joins the supplies with equal fields, so that their number does not grow with the traffic. */
export const joinSupplies = (all: readonly Supply[]): Supply[] =>
  groupsOf(all, ({ found }) => found.join()).map((equal) => ({
    found: equal[0].found,
    messages: unique(equal.flatMap(({ messages }) => messages)),
    arrows: unique(equal.flatMap(({ arrows }) => arrows)),
  }));

/** A result that adds up several parts, and its verdict. */
interface Sum {
  readonly contract: Contract;
  readonly partition: PartitionResult;
  readonly verdict: SpecVerdict;
}

/** The notes on the arguments and conditions that `verdict` counts as checked, although a part could not check them. */
export function absentFieldNotes(sum: Sum, supplies: readonly Supply[]): Note[] {
  const all = unique(supplies.flatMap(({ found }) => found));
  const texts = supplies.flatMap((supply) => {
    const absent = all
      .filter((name) => !supply.found.includes(name) && supply.messages.includes(Number.parseInt(name)))
      .map((name) => name.slice(name.indexOf(' ') + 1));
    const needsAbsent = ({ text }: UncheckedText): boolean => absent.some((one) => foldValueName(text).includes(one));
    return absent.length === 0 ? [] : comparedIn(supply, textsLostIn(supply, sum).filter(needsAbsent), sum.verdict);
  });
  return groupsOf(texts, ({ text }) => text).map(([{ text, file, line }]) => ({
    kind: 'changed-value',
    text: `"${text}" (${file}:${line}) was not compared in some runs, whose events lack a field that other runs have`,
    subjects: /^\w+$/u.test(text) ? [text] : undefined,
  }));
}

/** The texts that the sum checks only because of the fields of other parts. */
function textsLostIn({ found }: Supply, { contract, partition, verdict }: Sum): UncheckedText[] {
  const { values, spanValues } = partition.tables;
  const own = (rows: typeof values = []): NonNullable<typeof values> =>
    rows.map((row) => ({ ...row, first: { ...row.first, found } }));
  const tables = { ...partition.tables, values: own(values), ...(spanValues && { spanValues: own(spanValues) }) };
  const keyOf = ({ line, text }: UncheckedText): string => `${line} ${text}`;
  const known = new Set(verdict.uncheckedTexts?.map(keyOf));
  const { uncheckedTexts = [] } = verdictOfResult(contract, { ...partition, tables });
  return uncheckedTexts.filter((one) => !known.has(keyOf(one)));
}

/** A name that several arrows draw is compared only in a part that takes two of them. */
function comparedIn({ arrows }: Supply, lost: readonly UncheckedText[], verdict: SpecVerdict): UncheckedText[] {
  const untaken = verdict.arrows.filter(({ index }) => !arrows.includes(index)).map(({ line }) => line);
  return groupsOf(lost, ({ text }) => text).flatMap((equal) => {
    const taken = equal.filter(({ line }) => !untaken.includes(line));
    const isName = /^\w+$/u.test(equal[0].text);
    return taken.length >= (isName ? Math.min(2, equal.length) : 1) ? taken : [];
  });
}
