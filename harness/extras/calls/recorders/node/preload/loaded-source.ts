/** The parts of Node's `load` hook that the recorder uses. */

export interface LoadContext {
  readonly conditions: Iterable<string>;
}

export interface Loaded {
  readonly format?: string | null;
  readonly source?: string | Uint8Array | null;
}

/** The text of a loaded script. Node leaves it out for a CommonJS module that its other loader will read. */
export function sourceText({ format, source }: Loaded): string | undefined {
  if (source === undefined || source === null || !/^(?:module|commonjs)/.test(format ?? '')) return undefined;
  return typeof source === 'string' ? source : new TextDecoder().decode(source);
}
