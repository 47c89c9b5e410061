import type { Meaning } from '../types.ts';
import { ARROWS } from './arrows.ts';
import { FRAGMENTS } from './fragments.ts';
import { REPLICAS } from './replicas.ts';

/** Every diagram, with its runs and their verdicts. */
export const TABLE: readonly Meaning[] = [...ARROWS, ...FRAGMENTS, ...REPLICAS];
