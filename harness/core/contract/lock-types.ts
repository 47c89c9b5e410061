/** What the lock file remembers about a diagram: the paths that the tests took through it. */

/**
 * How a run of recorded calls relates to its diagram, from the closest to the furthest.
 *
 * - `follows`: it conforms.
 * - `stops`: it follows a drawn path and ends early, with or without an error.
 * - `skips`: it goes on without a drawn call or reply. In a lock, this means that the path is accepted.
 * - `differs`: it has a violation that cannot be accepted, such as a wrong order. In a lock, also an unaccepted skip.
 */
export type PathKind = 'follows' | 'stops' | 'skips' | 'differs';

/** A distinct path. Its arrows are named by `lockedName` and listed in diagram order, however often they ran. */
export interface LockedPath {
  readonly run: PathKind;
  readonly calls: readonly string[];
  /** Its calls with its undrawn writes between them. Absent if it has no such writes. */
  readonly steps?: readonly string[] | undefined;
  /** The arrow inside which it begins, unless that is its first call. Empty if it begins at an undrawn function. */
  readonly inside?: string | undefined;
  /** Its name in the file. */
  readonly id?: string | undefined;
  /** The calls that failed while the run went on. */
  readonly failed?: readonly string[];
  /** Each is `FILE#TITLE`, or only a title. */
  readonly tests: readonly string[];
}

/** The lock's entry for one diagram. */
export interface LockEntry {
  /**
   * Set on a migrated entry until `check --update-lock` has completed it. Version 2 lacks `reads`, `conditions` and some
   * writes. Version 1 also lacks all writes, `inside`, and the drawn calls that no test made.
   */
  readonly version?: 1 | 2 | undefined;
  readonly paths: readonly LockedPath[];
  /**
   * The checked calls that the paths do not account for: a name that several checked arrows share, once for each, and a
   * call that only a span or a violating run showed.
   */
  readonly checked?: readonly string[] | undefined;
  /** The calls between its participants that no arrow draws. */
  readonly undrawn: readonly string[];
  /** The diagram's calls. Absent if no test runs the diagram. */
  readonly drawn?: readonly string[] | undefined;
  /** The drawn calls that no run could have shown. */
  readonly unchecked?: readonly string[] | undefined;
  /** The undrawn calls that are reads only because their results are used. */
  readonly reads?: readonly string[] | undefined;
  /** The functions around the drawn calls, each with the number of its conditions, as in `buy 2`. */
  readonly conditions?: readonly string[] | undefined;
  /** A hash of the conditions of each such function. */
  readonly digests?: readonly string[] | undefined;
  /** The accepted guesses that a branch handles a failed call, as in `charge() by abgelehnt`. */
  readonly handled?: readonly string[] | undefined;
  /** The tests that are not checked, because they make more calls than can be recorded. */
  readonly oversized?: readonly string[] | undefined;
  /** The tests whose paths varied between runs of the same code. */
  readonly varying?: readonly string[] | undefined;
  /** The tests with a run that another diagram describes better. */
  readonly shared?: readonly string[] | undefined;
}

/** How recorded calls are compared with the lock. */
export interface LockState {
  /** Absent while the first entry is made. */
  readonly entry?: LockEntry | undefined;
  /** The changes that can be accepted are no violations, as with `check --update-lock`. */
  readonly acceptsChanges?: boolean;
  /** Every test in the lock must run, as with `check --all-tests`. */
  readonly needsAllTests?: boolean;
}
