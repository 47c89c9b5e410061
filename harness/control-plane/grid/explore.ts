/** Lets fast-check generate scenarios, and shrink the first that fails. */
import fc from 'fast-check';

export interface Exploration<Choice> {
  readonly choices: fc.Arbitrary<Choice>;
  /** It is played first, and counts as one of `count`. */
  readonly first: Choice;
  readonly count: number;
  readonly seed: number;
  /** Whether no more scenarios may be played. */
  readonly isSpent: () => boolean;
}

/** `passes` plays a choice. Its error ends the search, since fast-check would take it for a failure to shrink. */
export async function explore<Choice>(
  { choices, first, count, seed, isSpent }: Exploration<Choice>,
  passes: (choice: Choice) => Promise<boolean>,
): Promise<void> {
  const errors: unknown[] = [];
  const guarded = async (choice: Choice): Promise<boolean> => {
    if (errors.length > 0 || isSpent()) return true;
    try {
      return await passes(choice);
    } catch (error) {
      errors.push(error);
      return true;
    }
  };
  await fc.check(fc.asyncProperty(choices, guarded), {
    seed,
    numRuns: count,
    examples: [[first]],
    plugins: [fc.unbiased()],
  });
  if (errors.length > 0) throw errors[0];
}
