/** Finds the paths that pass, although a bug would give the same recording. `check --update-lock` accepts them. */
import type { Contract, LockEntry } from '../../../../core/contract/index.ts';
import type { TakenPath } from '../../../../core/checker/results/partition-result.ts';
import { policyOf } from '../policy.ts';
import { isAccepted } from './paths.ts';

/** A guess that a branch handles a failed call, with a path that needs it and its name in the lock. */
export interface GuessedHandler {
  readonly name: string;
  readonly call: string;
  readonly branch: string;
  readonly path: TakenPath;
}

/** The note on a guess that no lock has accepted. */
export const swallowedText = ({ call, branch }: Pick<GuessedHandler, 'call' | 'branch'>): string =>
  `"${call}" failed and the run went on into the branch "${branch}", so the error may have been swallowed`;

/** The guesses in the runs that belong to this diagram. */
function guessedHandlersIn(paths: readonly TakenPath[]): GuessedHandler[] {
  const guessesOf = (path: TakenPath): GuessedHandler[] =>
    (path.guessedHandlers ?? []).map(({ call, branch }) => ({ name: `${call} by ${branch}`, call, branch, path }));
  return paths.filter(({ isElsewhere }) => !isElsewhere).flatMap(guessesOf);
}

/** The guesses that the next entry lists. The first entry has none, because the user has not seen them yet. */
export function acceptedHandlers(contract: Contract, paths: readonly TakenPath[]): readonly string[] {
  const { acceptsChanges, locked } = policyOf(contract);
  return acceptsChanges ? guessedHandlersIn(paths).map(({ name }) => name) : (locked?.handled ?? []);
}

/** The guesses that an entry does not list. */
export const unacceptedHandlers = ({ handled = [] }: LockEntry, paths: readonly TakenPath[]): GuessedHandler[] =>
  guessedHandlersIn(paths).filter(({ name }) => !handled.includes(name));

/**
 * The tests that skip a call without consent, if the lock lacks one of the `recorded` digests. Those are of the whole
 * suite, because a new helper that skips the call encloses it only in other tests.
 */
export function doubtfulSkips(
  contract: Contract,
  locked: LockEntry,
  paths: readonly TakenPath[],
  recorded: readonly string[],
): string[] {
  const known = new Set(locked.digests);
  if (recorded.every((digest) => known.has(digest))) return [];
  return paths
    .filter((path) => path.kind === 'skips' && !isAccepted(contract, locked, { ...path, elsewhere: [] }))
    .map(({ test }) => test);
}
