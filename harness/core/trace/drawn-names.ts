/** The names of messages in diagrams and bindings, for records whose text has more or less than the name. */
import { append } from '../base/collections/index.ts';
import {
  compileExpression,
  drawnValuesOf,
  foldLabel,
  foldValueName,
  plainLabel,
  splitCall,
  withoutRemark,
  wordsMatcher,
  type Contract,
  type Matcher,
} from '../contract/index.ts';
import type { TraceEvent } from './types.ts';

/** Among the fields that had a part in a reading, this says that the contracts had one too. */
export const READS_NAMES = 'asdrawnnames';

/** `payment` with `failed: false` is not `payment failed`. */
const UNSET = /^(?:|false|0|no|none|null|<?nil>?|\[\])$/iu;

/** Names are compared without case and punctuation. */
export class DrawnNames {
  readonly #spellings = new Map<string, string>();
  readonly #remarked = new Map<string, string>();
  readonly #withArguments = new Set<string>();
  readonly #labels: ReadonlySet<string>;
  /** The first words of the replies that are spelled as Wireshark spells a name. */
  readonly #families: ReadonlySet<string>;
  readonly #patterns: readonly ((event: TraceEvent) => boolean)[];
  /** By the first words of a label: the rest, which may be a field. */
  readonly #endings = new Map<string, { readonly field: string; readonly label: string }[]>();
  /** By the text before the last word of a label: that word, which may be the value of a field. */
  readonly #values = new Map<string, Map<string, string>>();
  /** Finds each drawn field in the summary of a packet, as in `Transaction ID 0x3f`. */
  readonly #details: readonly (readonly [field: string, RegExp])[];

  constructor(contracts: readonly Contract[]) {
    const matchers = contracts.flatMap(matchersOf);
    const texts = matchers.flatMap(({ label, orMessage }) => label ?? orMessage ?? []);
    const calls = contracts.flatMap((contract) => [...drawnValuesOf(contract).calls.values()]);
    const certain = calls.filter(({ label }) => label === undefined);
    this.#addRemarked(texts.map(plainLabel));
    for (const text of [...texts, ...certain.map(({ type }) => `${type}()`)]) this.#addName(plainLabel(text));
    const drawn = matchers.filter(({ asDrawn }) => asDrawn !== undefined).flatMap(({ label }) => label ?? []);
    for (const label of new Set(drawn.map(plainLabel))) this.#addEndings(label);
    for (const text of texts) this.#addValue(plainLabel(text));
    const fields = new Set(contracts.flatMap((contract) => drawnValuesOf(contract).fields));
    this.#details = [...fields].map((field) => [field, detailPattern(field)]);
    this.#labels = new Set(texts.map(foldLabel));
    this.#families = new Set(
      matchers.flatMap(({ orMessage }) => /^\p{Lu}\p{Ll}+(?= ?\p{Lu})/u.exec(String(orMessage)) ?? []),
    );
    this.#patterns = matchers.flatMap(testOf);
  }

  /** The name as it is drawn. Undefined if the text is none. */
  spellingOf(text: string): string | undefined {
    return this.#spellings.get(foldValueName(text));
  }

  /** The same, but the text may lack a drawn remark. */
  labelOf(text: string): string | undefined {
    return this.spellingOf(text) ?? this.#remarked.get(foldValueName(text));
  }

  /** Whether a text that is no drawn name is a sibling of a reply, as `Publish Received` is of `Publish Ack`. */
  isSibling(text: string): boolean {
    return this.#families.has(text.replace(/ .*/su, ''));
  }

  hasArguments(name: string): boolean {
    return this.#withArguments.has(name);
  }

  /** Whether a label, a pattern or a condition takes the event as it is. */
  accepts(event: TraceEvent): boolean {
    return this.#labels.has(foldLabel(event.label)) || this.#patterns.some((test) => test(event));
  }

  /** `record outcome` for an event `record` with a field `outcome`, if no other label fits. */
  withField(event: TraceEvent): string | undefined {
    const endings = this.#endings.size === 0 ? undefined : this.#endings.get(event.label.toLowerCase());
    if (endings === undefined || this.spellingOf(event.label) !== undefined || this.accepts(event)) return undefined;
    const set = Object.entries({ ...event.attributes }).filter(([, value]) => !UNSET.test(String(value)));
    const [only, other] = endings.filter(({ field }) => set.some(([name]) => foldValueName(name) === field));
    return other === undefined ? only?.label : undefined;
  }

  /** The labels `status: busy` and `status: idle` of an event `status`, by their values. One alone may be a comment. */
  labelsByValue(event: TraceEvent): ReadonlyMap<string, string> | undefined {
    const labels = this.#values.get(event.label.toLowerCase());
    if (labels === undefined || labels.size < 2) return undefined;
    return this.spellingOf(event.label) !== undefined || this.accepts(event) ? undefined : labels;
  }

  /** The drawn fields that a summary gives a number. */
  detailsIn(summary: string): Record<string, string> {
    return Object.fromEntries(
      this.#details.flatMap(([field, pattern]) =>
        [...summary.matchAll(pattern)].map(([, value]) => [field, String(value)]),
      ),
    );
  }

  #addValue(label: string): void {
    const [, text, value = ''] = /^([^:=]*[^:= ]) ?[:=] ?([\p{L}\p{N}_-]+)$/u.exec(label) ?? [];
    if (text !== undefined)
      this.#values
        .getOrInsertComputed(text.toLowerCase(), () => new Map<string, string>())
        .set(value.toLowerCase(), label);
  }

  /** `Offer` stands for `Offer (with an address)`. With several remarks, the matcher chooses. */
  #addRemarked(labels: readonly string[]): void {
    const remarked = [...new Set(labels)].filter((label) => withoutRemark(label) !== label);
    for (const [name, all] of Map.groupBy(remarked, withoutRemark))
      this.#remarked.set(foldValueName(name), all.length === 1 ? all.join() : name);
  }

  #addName(text: string): void {
    const name = splitCall(text)?.type ?? text;
    if (foldValueName(name) !== '') this.#spellings.set(foldValueName(name), name);
    if (name !== text) this.#withArguments.add(name);
  }

  #addEndings(label: string): void {
    for (const { index } of label.matchAll(/ (?=[\p{L}\p{N}_ ]+$)/gu)) {
      const field = foldValueName(label.slice(index).replace(/^ (?:an?|the) /u, ''));
      append(this.#endings, label.slice(0, index).toLowerCase(), { field, label });
    }
  }
}

function detailPattern(field: string): RegExp {
  const name = foldValueName(field).replace(/(?<=.)(?=.)/gu, '[ _-]?');
  return new RegExp(String.raw`\b${name}(?:=|:? )(\d[^\s,;()[\]]*)`, 'giu');
}

function matchersOf({ messages, forbidden = [], exceptions = [], ends }: Contract): readonly Partial<Matcher>[] {
  const triggers = exceptions.flatMap(({ after, before = [] }) => [...after, ...before]);
  return [messages, forbidden, triggers, ends ?? []].flat().flatMap(({ match }) => [match, { ...match.or }]);
}

function testOf({ label, replyWords, words = replyWords, when }: Partial<Matcher>): ((event: TraceEvent) => boolean)[] {
  if (words !== undefined) {
    const match = wordsMatcher(words);
    return [(event) => match(event.label) !== null];
  }
  const condition = when === undefined || label !== undefined ? undefined : compileExpression(when);
  return condition === undefined || 'error' in condition ? [] : [condition.test];
}

const NO_CONTRACTS: readonly Contract[] = [];
const known = new WeakMap<readonly Contract[], DrawnNames>();

/** The names of these contracts. */
export const drawnNamesOf = (contracts = NO_CONTRACTS): DrawnNames =>
  known.getOrInsertComputed(contracts, () => new DrawnNames(contracts));
