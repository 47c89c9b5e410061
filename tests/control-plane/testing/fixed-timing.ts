import { join } from 'node:path';

/** The flag with which a grid passes although it could not vary the timing. */
export const ACCEPT_FIXED_TIMING = `--config=${join(import.meta.dirname, '../testdata/fixed-timing.config.yaml')}`;
