/** Lists what a diagram and its binding refer to. Reports show the values of only those fields. */
import { ShownFields, showLabel, type LabelledEvent, type ShownText, type UsedNames } from '../base/secrets/index.ts';
import { expressionsIn } from './expressions/contract-expressions.ts';
import { namesRead } from './expressions/expression-names.ts';
import { namesOfRule, spellingsOf } from './rules/describe.ts';
import type { Contract, DrawnArrow } from './types.ts';
import { drawnValuesOf } from './values/drawn-values.ts';

/** `{id}` reads the field `id`, and in a phrase such as `oid={id}` also the field `oid`. */
const PLACEHOLDER = /(?:(?<![\w.-])([\w.-]+)["']?[=:] ?["']?)?\{([\w.-]+)(?::hex)?\}/g;
const QUERY_NAME = /(?<=[?&])[\w.-]+/g;

const known = new WeakMap<Contract, UsedNames>();

/** The fields and texts of a contract. */
export const namesUsedBy = (contract: Contract): UsedNames =>
  known.getOrInsertComputed(contract, () => {
    const { spec, lifelines, drawn, fragments = [], messages, rules = [], forbidden = [] } = contract;
    const expressions = expressionsIn([contract]);
    const patterns = [
      ...drawn.map(({ text }) => text),
      ...messages.flatMap(({ pattern = '', phrases = [] }) => [pattern, ...phrases]),
    ];
    const fields = [
      ...fieldsOfValues(contract),
      ...expressions.flatMap(namesRead).flatMap(({ name, isOnlyAskedFor }) => (isOnlyAskedFor ? [] : name)),
      ...patterns.flatMap(fieldsOfPattern),
      ...rules.flatMap(namesOfRule).flatMap(spellingsOf),
    ];
    const texts = [
      spec.name,
      ...lifelines.flatMap(({ id, label, traced }) => [id, label, ...traced.map(({ name }) => name)]),
      ...forbidden.flatMap(({ name, match, phrases = [] }) => [name, match.label ?? '', ...phrases]),
      ...fragments.flatMap(({ operands }) => operands.map(({ text }) => text)),
      ...rules.map(({ text }) => text),
      ...Object.values(contract.written?.accept ?? {}).flat(),
      ...patterns,
      ...expressions,
    ];
    return { fields: withoutMarks(fields), texts: withoutMarks(texts) };
  });

/** The checker's marks are attributes too, but no verdict may name them. */
const withoutMarks = (texts: readonly string[]): string[] =>
  [...new Set(texts)]
    .filter(Boolean)
    .map((text) => text.replace(/asdrawn_\w*/g, ''))
    .filter(Boolean);

const shownFields = new WeakMap<object, ShownFields>();

/** What a sentence of a verdict may show of a trace. The arrows alone allow less than their contract does. */
export const shownBy = (source: Contract | readonly DrawnArrow[]): ShownFields =>
  shownFields.getOrInsertComputed(
    source,
    () => new ShownFields(['drawn' in source ? namesUsedBy(source) : namesOn(source)]),
  );

/** The label of an event, as a sentence of a verdict may quote it. */
export const shownLabel = (source: Contract | readonly DrawnArrow[], event: LabelledEvent, label?: string): ShownText =>
  showLabel(event, shownBy(source), label);

const namesOn = (arrows: readonly DrawnArrow[]): UsedNames => ({
  fields: arrows.flatMap(({ text }) => fieldsOfPattern(text)),
  texts: arrows.flatMap(({ from, to, text }) => [from, to, text]),
});

function fieldsOfValues(contract: Contract): string[] {
  const { values, key, messages, fanOuts = [], join = [] } = contract;
  const drawn = [...drawnValuesOf(contract).fields, ...(values?.fields ?? [])];
  return [
    // `entries.index` may be a member of each element of the list `entries`.
    ...drawn.flatMap((name) => [name, name.replace(/\.[^.]*$/u, '')]),
    ...key,
    ...join,
    ...fanOuts.flatMap(({ counts }) => counts.flatMap(({ field }) => field?.name ?? [])),
    ...messages.flatMap(({ match }) => match.via?.link ?? []),
    ...messages.flatMap(({ match }) => match.frame?.fields ?? []).map(({ path }) => `http.*.body${path}`),
  ];
}

const fieldsOfPattern = (text: string): string[] => [
  ...[...text.matchAll(PLACEHOLDER)].flatMap((match) => match.slice(1).filter(Boolean)),
  ...(text.match(QUERY_NAME) ?? []),
];
