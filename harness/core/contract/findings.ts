import type { Diagnostic } from '../base/diagnostics/index.ts';
import type { Place } from '../diagram/index.ts';
import { pointerOf, type Binding, type Path } from './binding/binding.ts';

/** A diagnostic without its location. `severity` defaults to error. */
export interface Told {
  readonly code: string;
  readonly message: string;
  readonly hint: string;
  readonly severity?: Diagnostic['severity'];
}

const FINDINGS_MAX = 100;

/** Collects the diagnostics of a compilation, each with its location in the diagram or binding. */
export class Findings {
  readonly #drawing: string;
  readonly #binding: Binding | null;
  readonly #found: Diagnostic[] = [];

  constructor(drawing: string, binding: Binding | null) {
    this.#drawing = drawing;
    this.#binding = binding;
  }

  get diagnostics(): readonly Diagnostic[] {
    return this.#found;
  }

  /** Whether the entry at this path has no `match` key, as in the short form where the entry itself is the pattern. */
  isText(path: Path): boolean {
    return this.#binding?.spots.has(pointerOf([...path, 'match'])) === false;
  }

  /** Reports a diagnostic in the diagram, or at the start of its file if the location is unknown. */
  inDrawing(at: Place | undefined, told: Told): void {
    const { file = this.#drawing, line = 1, column = 1 } = at ?? {};
    this.#add({ severity: 'error', ...told, file, line, column });
  }

  /** Reports a diagnostic at the value with this path in the binding. */
  atValue(path: Path, told: Told): void {
    this.#inBinding(path, 'value', told);
  }

  atKey(path: Path, told: Told): void {
    this.#inBinding(path, 'key', told);
  }

  /** Where the binding has the key with this path. */
  placeOf(path: Path): { file: string; line: number } {
    const { file, line } = this.#spotOf(path, 'key');
    return { file, line };
  }

  #inBinding(path: Path, part: 'key' | 'value', told: Told): void {
    this.#add({ severity: 'error', ...told, ...this.#spotOf(path, part) });
  }

  #spotOf(path: Path, part: 'key' | 'value'): { file: string; line: number; column: number } {
    const binding = this.#binding;
    if (binding === null) throw new Error('a binding diagnostic was reported, but there is no binding');
    const spot = binding.spots.get(pointerOf(path));
    const { line, column } = spot?.[part] ?? spot?.value ?? binding.at;
    return { file: binding.file, line, column };
  }

  #add(diagnostic: Diagnostic): void {
    if (this.#found.length < FINDINGS_MAX) this.#found.push(diagnostic);
  }
}
