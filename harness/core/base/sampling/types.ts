// The package's declarations reach these types. tsc keeps a doc comment, so they also compile without fast-check.
// eslint-disable-next-line @typescript-eslint/ban-ts-comment
/** @ts-ignore fast-check is an optional peer dependency. Without it, these types are `any`. */
import type * as fc from 'fast-check';

/** A generator of values that can shrink them. */
export type Arbitrary<T> = fc.Arbitrary<T>;

/** The fast-check module. */
export type FastCheck = typeof fc;
