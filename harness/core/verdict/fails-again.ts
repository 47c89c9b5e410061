/** One more failure could be jitter too. */
const REPEATS = 2;

/**
 * The rule by which every search decides that a failure repeats: it occurs in two more runs in a row. `replay` says
 * whether one run failed, or gives undefined if no more runs are allowed. The result is then undefined too.
 */
export async function failsAgain(replay: () => Promise<boolean | undefined>): Promise<boolean | undefined> {
  for (let count = 0; count < REPEATS; count++) {
    const hasFailed = await replay();
    if (hasFailed !== true) return hasFailed;
  }
  return true;
}
