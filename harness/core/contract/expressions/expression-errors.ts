/** An expression `failed` on some event, or it had a result but compared values of different types. */
export interface ExpressionProblem {
  readonly kind: 'failed' | 'type-mismatch';
  readonly text: string;
}

/** The messages of the innermost running `collect`, keyed so that each is reported once. */
let active: Map<string, ExpressionProblem> | null = null;

/**
 * Collects the errors that expressions raise on events, such as comparing a string with a number. Expressions are called as
 * plain predicates deep inside matching, so their errors are gathered around the call instead of being returned.
 */
export class ExpressionErrors {
  readonly #messages = new Map<string, ExpressionProblem>();

  /** Runs synchronous work and records the first error of each expression that it evaluates. */
  collect<T>(work: () => T): T {
    const outer = active;
    active = this.#messages;
    try {
      return work();
    } finally {
      active = outer;
    }
  }

  /** One message per failed expression and per type mismatch. */
  remarks(): ExpressionProblem[] {
    return [...this.#messages.values()];
  }
}

/** How the message about an expression that failed begins. */
export const failureOf = (text: string): string => `The expression ${text} failed on some events`;

/** Records an evaluation error with the running collector, if there is one. */
export function reportExpressionError(text: string, error: string): void {
  if (active?.has(text) !== false) return;
  active.set(text, {
    kind: 'failed',
    text:
      `${failureOf(text)} (${error}), so its rule was not checked for them. ` +
      'Convert the value with int(), double() or string(), or exclude those events with &&.',
  });
}

/** Records that an attribute would equal a literal of the expression if both had the same type. */
export function reportTypeMismatch(text: string, name: string, type: string): void {
  const fix = type === 'string' ? 'put the literal in quotes' : 'remove the quotes from the literal';
  const message = `type mismatch in ${text}: \`${name}\` is a ${type} in some events, and values of different types are never equal; ${fix}`;
  active?.set(message, { kind: 'type-mismatch', text: message });
}
