/** Reads an event `status` as the drawn `status: busy`, if one of its fields has that value. */
import type { TraceEvent } from '../../types.ts';

/** Follows one log. */
export class ValuedLabels {
  /** By text and field: the drawn values that it has had. */
  readonly #seen = new Map<string, Set<string>>();

  /** Once a field has had every drawn value, none of them is a comment, and another value is another message. */
  labelOf({ label, attributes }: TraceEvent, labels: ReadonlyMap<string, string>): string | undefined {
    const fields = Object.entries({ ...attributes }).map(([name, value]) => ({
      key: `${label} ${name}`,
      value: String(value).toLowerCase(),
    }));
    const known = fields.find(({ key }) => this.#seen.get(key)?.size === labels.size);
    if (known !== undefined) return labels.get(known.value) ?? `${label}: another value`;
    const [only, other] = fields.filter(({ value }) => labels.has(value));
    if (only === undefined || other !== undefined) return undefined;
    this.#seen.getOrInsertComputed(only.key, () => new Set<string>()).add(only.value);
    return labels.get(only.value);
  }
}
