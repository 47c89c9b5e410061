/** Decides once what the tests are held to, from whether a diagram has a binding and a lock. */
import { followEdits } from '../lock-entries/index.ts';
import type { Contract, LockEntry } from '../../../core/contract/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { perContract } from '../../../core/checker/matching/per-contract.ts';

/** What a check of recorded calls allows. No stage looks at the binding's or the lock's presence itself. */
export interface Policy {
  readonly name: NonNullable<SpecVerdict['policy']>;
  /** A run may stop early or retry a failed call. */
  readonly allowsOtherPaths: boolean;
  /** Prose is matched by its participants. Otherwise it needs review. */
  readonly guessesProse: boolean;
  /** The lock's entry for the diagram. It is absent while the first one is made. */
  readonly locked: LockEntry | undefined;
  /** The entry's calls that fit no arrow, and may have been renamed. */
  readonly unclear?: readonly string[] | undefined;
  /** The changes that a lock can accept are no violations, as with `check --update-lock`. */
  readonly acceptsChanges: boolean;
  /** A test of the lock that did not run prevents a pass, or is forgotten if changes are accepted. */
  readonly needsAllTests: boolean;
}

const NO_LOCK = { guessesProse: true, locked: undefined, acceptsChanges: false, needsAllTests: false };

/**
 * A binding without a lock is the strictest. Nothing would remember which tests followed the diagram, and such a binding
 * was written to require it of all.
 */
export const policyOf = perContract(({ lock, binding, drawn }: Contract): Policy => {
  if (lock === undefined)
    return { ...NO_LOCK, name: binding === null ? 'diagram' : 'binding', allowsOtherPaths: binding === null };
  const { entry, acceptsChanges = false, needsAllTests = false } = lock;
  const { entry: locked, unclear } = entry === undefined ? {} : followEdits(entry, drawn);
  return { name: 'lock', allowsOtherPaths: true, guessesProse: false, locked, unclear, acceptsChanges, needsAllTests };
});
