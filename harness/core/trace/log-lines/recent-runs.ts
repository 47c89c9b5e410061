/** Gives a line without a key, such as a forbidden one, to a run that its writer has logged. */
import { drawnValuesOf, type Contract } from '../../contract/index.ts';
import { foldFieldName as fold, type Fields } from './fields.ts';
import { stampOfRecord } from './records/stamps.ts';
import { tokensOf } from './shapes.ts';

const keyFields = new WeakMap<Contract, readonly string[]>();

/** The fields of the binding's `instance`, or else those of the first arrow. */
export const keyFieldsOf = (contract: Contract): readonly string[] =>
  keyFields.getOrInsertComputed(contract, () => {
    const { key, parameters } = contract;
    const [first] = drawnValuesOf(contract).calls.values();
    const drawn = (first?.arguments ?? []).flatMap((one) => (one.kind === 'name' ? one.field : []));
    return key.length > 0 ? key.map((name) => parameters.find((one) => one.name === name)?.from ?? name) : drawn;
  });

/** So many runs are remembered. */
const RECENT_MAX = 1_000;

/** Follows the runs of one writer, so that a line which captures no key can be given to one of them. */
export class RecentRuns {
  readonly #names: readonly string[];
  /** By the value of the last key: the key's fields. The latest run comes last. */
  readonly #runs = new Map<string, Fields>();

  /** `found` are the names of the IDs that no arrow draws. */
  constructor(contracts: readonly Contract[], found: readonly string[]) {
    this.#names = contracts
      .filter(({ forbidden }) => forbidden !== undefined)
      .flatMap((contract) => [...keyFieldsOf(contract), ...found])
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
