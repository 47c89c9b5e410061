/** The two values under `messages` that are no patterns. Each leaves its arrow unchecked, and is the reason in verdicts. */

/** The arrow is a change of state, a flow of data or a person's action. It does not count as a drawn call. */
export const NOT_A_CALL = 'not a call';

/** It is not yet known which operation the arrow means. */
export const NEEDS_REVIEW = 'needs review';
