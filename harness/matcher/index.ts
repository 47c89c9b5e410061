import { fileURLToPath } from 'node:url';
import { createMatcher } from './to-conform-to.ts';

export type { ConformOptions, ConformanceMatchers } from './to-conform-to.ts';

/** The matcher for Jest and Vitest. Register it with `expect.extend({ toConformTo })`. */
export const toConformTo = createMatcher(fileURLToPath(new URL('asdrawn.js', import.meta.url).href));
