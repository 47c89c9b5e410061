/** What the diagrams, their bindings and `--field` expect of the fields of a text format. */
import { append } from '../../../base/collections/index.ts';
import { conditionExpressionsIn, expressionsIn, textUsesOf } from '../../../contract/index.ts';
import { drawnFieldsOf, type DrawnFields } from '../../drawn-fields.ts';
import type { RecordOptions } from '../../record-options.ts';
import { celName, compileFields } from '../field-map.ts';
import { foldField, hasRole, lastPartOf, REQUIRED_ROLES, type Role } from '../fields.ts';

/** In these roles, `NULL` is a name. */
const NAMING_ROLES: readonly Role[] = [...REQUIRED_ROLES, 'node', 'peer'];

const keyOf = (name: string): string => celName(name.replace(/^attributes\./u, ''));

/** Answers by the name of a column or key. */
export class FieldUses {
  readonly #drawn: DrawnFields;
  readonly #typed: ReadonlySet<string>;
  readonly #naming: readonly string[];
  readonly #literals = new Map<string, string[]>();

  constructor({ contracts = [], fields = {} }: RecordOptions) {
    const mapped = compileFields(fields);
    const ofFields = mapped.flatMap(({ expression }) => expression?.text ?? []);
    const uses = [...expressionsIn(contracts), ...ofFields].flatMap(textUsesOf);
    const texts = new Set(uses.filter(({ isText }) => isText).map(({ name }) => keyOf(name)));
    const tested = [...conditionExpressionsIn(contracts), ...ofFields].flatMap(textUsesOf);
    this.#drawn = drawnFieldsOf(contracts);
    this.#typed = new Set(tested.map(({ name }) => keyOf(name)).filter((key) => !texts.has(key)));
    this.#naming = mapped.filter(({ role }) => NAMING_ROLES.includes(role)).map(({ source }) => source);
    for (const { name, literals } of uses) for (const literal of literals) append(this.#literals, keyOf(name), literal);
  }

  /** Whether an expression needs its numbers and booleans as such. One that uses the field as text gets the text. */
  isTyped(name: string): boolean {
    return this.#typed.has(keyOf(name));
  }

  /** Whether the size of its numbers may matter. */
  isValue(name: string): boolean {
    return this.isTyped(name) || this.#drawn.has(name) || this.#drawn.has(lastPartOf(name));
  }

  /** Whether it may name a participant or a message. */
  isName(name: string): boolean {
    return this.#naming.includes(name) || NAMING_ROLES.some((role) => hasRole(foldField(name), role));
  }

  /** The strings that expressions compare it with. */
  literalsOf(name: string): readonly string[] {
    return this.#literals.get(keyOf(name)) ?? [];
  }
}
