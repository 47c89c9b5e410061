/** What a reader needs to know about the diagrams: the fields that they draw, and the names that they use. */
import { append } from '../base/collections/index.ts';
import { drawnValuesOf, foldedTypeOf, foldValueName, plainLabel, type Contract } from '../contract/index.ts';

/** Names and texts are compared without case and punctuation. */
export class DrawnFields {
  /** By field: the types of the arrows that have it as an argument. */
  readonly #arguments = new Map<string, string[]>();
  /** By field: those types, and for a field that only a condition reads, all types of its diagram. */
  readonly #carriers = new Map<string, string[]>();
  readonly #types = new Set<string>();
  readonly #participants = new Set<string>();

  constructor(contracts: readonly Contract[]) {
    for (const contract of contracts) this.#add(contract);
  }

  get names(): readonly string[] {
    return [...this.#carriers.keys()];
  }

  has(field: string): boolean {
    return this.#carriers.size > 0 && this.#carriers.has(foldValueName(field));
  }

  /** Whether an arrow with this text draws the field. */
  isArgumentOf(text: string, field: string): boolean {
    return this.#arguments.get(foldValueName(field))?.includes(foldedTypeOf(text)) === true;
  }

  /** Whether an arrow or a condition may read the field from an event with this text. */
  isReadFrom(text: string, field: string): boolean {
    return this.#carriers.get(foldValueName(field))?.includes(foldedTypeOf(text)) === true;
  }

  namesArrow(text: string): boolean {
    return this.#types.has(foldedTypeOf(text));
  }

  /** A member such as `peer-2` counts too. */
  namesParticipant(name: string): boolean {
    return [name, name.replace(/\d+$/u, '')].some((one) => this.#participants.has(foldValueName(one)));
  }

  #add(contract: Contract): void {
    const { calls, fields } = drawnValuesOf(contract);
    const types = contract.drawn.map(({ text }) => foldedTypeOf(plainLabel(text)));
    for (const type of types) this.#types.add(type);
    for (const { name } of contract.lifelines.flatMap(({ traced }) => traced))
      this.#participants.add(foldValueName(name));
    for (const field of fields) {
      const own = [...calls.values()]
        .filter((call) => call.arguments.some((one) => one.field === field))
        .map(({ type }) => foldedTypeOf(type));
      for (const type of own) append(this.#arguments, foldValueName(field), type);
      for (const type of own.length > 0 ? own : types) append(this.#carriers, foldValueName(field), type);
    }
  }
}

const NO_CONTRACTS: readonly Contract[] = [];
const known = new WeakMap<readonly Contract[], DrawnFields>();

/** The fields of these contracts. */
export const drawnFieldsOf = (contracts = NO_CONTRACTS): DrawnFields =>
  known.getOrInsertComputed(contracts, () => new DrawnFields(contracts));
