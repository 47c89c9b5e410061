/** How serious a diagnostic is. Only an error prevents a verdict. */
export type Severity = 'error' | 'warning' | 'info';

/**
 * A problem in the user's input. `code` is a stable identifier of three letters and three digits, such as `MER104`.
 * `line` and `column` are 1-based in `file`; `hint` says how to fix the problem.
 */
export interface Diagnostic {
  readonly code: string;
  readonly severity: Severity;
  readonly message: string;
  readonly hint: string;
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** One past the last column on the same line, if the extent is known. */
  readonly endColumn?: number;
  /** The path of a file that the text at this place includes, as it is written there. */
  readonly included?: string;
}

/** A result and its diagnostics. If one of them is an error, the value is only partial. */
export interface Read<T> {
  readonly value: T;
  readonly diagnostics: readonly Diagnostic[];
}

export const hasErrors = (diagnostics: readonly Diagnostic[]): boolean =>
  diagnostics.some((diagnostic) => diagnostic.severity === 'error');
