/** The values by which a line says which run it belongs to. */
import { drawnValuesOf, foldValueName, type Contract } from '../../contract/index.ts';
import { lastPartOf } from '../plain/fields.ts';
import { entriesIn, type Fields } from './fields.ts';
import type { Hit } from './matcher.ts';
import { stampOfRecord } from './records/stamps.ts';
import { tokensOf } from './shapes.ts';
import type { LogRecord } from './types.ts';

const keyFields = new WeakMap<Contract, readonly string[]>();

/** The fields of the binding's `instance`, or else those of the first arrow. */
const keyFieldsOf = (contract: Contract): readonly string[] =>
  keyFields.getOrInsertComputed(contract, () => {
    const { key, parameters } = contract;
    const [first] = drawnValuesOf(contract).calls.values();
    const drawn = (first?.arguments ?? []).flatMap((one) => (one.kind === 'name' ? one.field : []));
    return key.length > 0 ? key.map((name) => parameters.find((one) => one.name === name)?.from ?? name) : drawn;
  });

/** Equal for the lines of one run that have its key or its trace ID. Empty for a line with neither. */
export function runIdIn(record: LogRecord, { target, found }: Hit): string {
  const values = new Map([...entriesIn([record]), ...found.values].map(([name, value]) => [fold(name), value]));
  return ['traceId', ...keyFieldsOf(target.contract).slice(0, 1)]
    .map((name) => values.get(fold(name)))
    .join('\n')
    .trim();
}

const fold = (name: string): string => foldValueName(lastPartOf(name));

/** So many runs are remembered. */
const RECENT_MAX = 1_000;

/** Follows the runs of one writer, so that a line which captures no key can be given to one of them. */
export class RecentRuns {
  readonly #names: readonly string[];
  /** By the value of the last key: the key's fields. The latest run comes last. */
  readonly #runs = new Map<string, Fields>();

  constructor(contracts: readonly Contract[]) {
    this.#names = contracts
      .filter(({ forbidden }) => forbidden !== undefined)
      .flatMap(keyFieldsOf)
      .map(fold);
  }

  add(fields: Fields): void {
    if (this.#names.length > 0) this.addKey(this.#keyIn(fields));
  }

  /** Takes only the fields that are `isOfKey`. */
  addKey(key: Fields): void {
    const id = [...key.values()].at(-1);
    if (id === undefined) return;
    this.#runs.delete(String(id));
    this.#runs.set(String(id), key);
    if (this.#runs.size > RECENT_MAX) this.#runs.delete(String(this.#runs.keys().next().value));
  }

  /** The fields with the key of the run whose ID is a word of the text, or else with that of the latest run. */
  withKey(fields: Fields, text: string): Fields {
    if (this.#keyIn(fields).size > 0) return fields;
    const words = new Set(tokensOf(text.replace(stampOfRecord(text) ?? '', '')).map((token) => token.text));
    const ids = [...this.#runs.keys()];
    const id = ids.findLast((one) => words.has(one)) ?? ids.at(-1);
    return new Map([...fields, ...(this.#runs.get(String(id)) ?? [])]);
  }

  isOfKey(name: string): boolean {
    return this.#names.includes(fold(name));
  }

  #keyIn(fields: Fields): Fields {
    return new Map([...fields].filter(([name]) => this.isOfKey(name)));
  }
}
