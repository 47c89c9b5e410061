/** The errors of the innermost running `collect`, by expression. */
let active: Map<string, string> | null = null;

/**
 * Collects the errors that expressions raise on events, such as comparing a string with a number. Expressions are called as
 * plain predicates deep inside matching, so their errors are gathered around the call instead of being returned.
 */
export class ExpressionErrors {
  readonly #byExpression = new Map<string, string>();

  /** Runs synchronous work and records the first error of each expression that it evaluates. */
  collect<T>(work: () => T): T {
    const outer = active;
    active = this.#byExpression;
    try {
      return work();
    } finally {
      active = outer;
    }
  }

  /** One message per failed expression. */
  remarks(): string[] {
    return [...this.#byExpression].map(
      ([text, error]) =>
        `The expression ${text} failed on some events (${error}), so its rule was not checked for them. ` +
        'Convert the value with int(), double() or string(), or exclude those events with &&.',
    );
  }
}

/** Records an evaluation error with the running collector, if there is one. */
export function reportExpressionError(text: string, error: string): void {
  if (active?.has(text) === false) active.set(text, error);
}
