/** The unit of `--max-spans`. Weights follow memory use, so that large spans and resources cannot exhaust the heap. */
import type { Span, SpanAttributes, SpanResource } from '../../../sources/span-files/index.ts';

const CHARS_PER_WEIGHT = 2048;
const CHARS_PER_LINK = 100;
const CHARS_PER_ATTRIBUTE = 16;

/** A span counts once, and once more for every 2,048 characters of content. */
export const weightOf = ({ name, scope, attributes, links }: Span): number =>
  1 + Math.floor((name.length + scope.length + CHARS_PER_LINK * links.length + charsOf(attributes)) / CHARS_PER_WEIGHT);

const weightOfResource = ({ process, attributes }: SpanResource): number =>
  Math.floor((process.length + charsOf(attributes)) / CHARS_PER_WEIGHT);

function charsOf(attributes: SpanAttributes): number {
  let chars = 0;
  for (const key in attributes) {
    const value = attributes[key];
    chars += CHARS_PER_ATTRIBUTE + key.length + (typeof value === 'string' ? value.length : 0);
  }
  return chars;
}

/** The resources of the spans in memory. Each counts once, however many spans share it. */
export class HeldResources {
  weight = 0;
  readonly #spanCounts = new Map<SpanResource, number>();

  /** The weight that the resources of these spans would add. */
  addedBy(spans: readonly Span[]): number {
    let weight = 0;
    for (const resource of new Set(spans.map((span) => span.resource)))
      if (!this.#spanCounts.has(resource)) weight += weightOfResource(resource);
    return weight;
  }

  add({ resource }: Span): void {
    const count = this.#spanCounts.get(resource) ?? 0;
    if (count === 0) this.weight += weightOfResource(resource);
    this.#spanCounts.set(resource, count + 1);
  }

  remove({ resource }: Span): void {
    const count = this.#spanCounts.get(resource) ?? 0;
    if (count > 1) this.#spanCounts.set(resource, count - 1);
    else if (this.#spanCounts.delete(resource)) this.weight -= weightOfResource(resource);
  }
}
