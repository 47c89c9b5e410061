/** Keeps the names that the arrows of a diagram have drawn so far. */
import { foldValueName } from './grammar.ts';
import type { Scopes } from './scopes.ts';
import type { Definition } from './types.ts';

/** Whether some event of a message has a field. */
export type HasField = (message: number, field: string) => boolean;

export class Variables {
  readonly definitions: Definition[] = [];
  readonly scopes: Scopes;
  readonly #hasField: HasField;

  constructor(scopes: Scopes, hasField: HasField) {
    this.scopes = scopes;
    this.#hasField = hasField;
  }

  define(definition: Omit<Definition, 'isOfRun' | 'loop'>): void {
    const { message } = definition;
    const loop = this.scopes.loopsAround(message)[0]?.at.fragment ?? null;
    this.definitions.push({ ...definition, loop, isOfRun: this.scopes.isOncePerRun(message) });
  }

  /** The arrows that may have given a name its value, by the time of this message. */
  sourcesOf(name: string, message: number): readonly Definition[] {
    return this.definitions.filter(
      (one) => foldValueName(one.name) === foldValueName(name) && this.scopes.isKnownAt(one.message, message),
    );
  }

  /** The earlier messages whose events have a field, whether or not it is drawn. */
  fieldSourcesOf(field: string, message: number): readonly Definition[] {
    return Array.from({ length: message }, (_, earlier) => earlier)
      .filter((earlier) => this.#hasField(earlier, field) && this.scopes.isKnownAt(earlier, message))
      .map((earlier) => ({ message: earlier, field, name: field, isOfRun: false, loop: null, isStrict: false }));
  }
}
