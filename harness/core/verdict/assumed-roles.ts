/** Starts the note on which nodes were taken for which participants. The verdict rests on it, so no report leaves it out. */
export const ASSUMED_ROLES = 'assumed from their messages';
