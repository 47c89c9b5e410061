import 'vitest';
import type { ConformanceMatchers } from './matchers.js';

declare module 'vitest' {
  interface Assertion {
    toConformTo: ConformanceMatchers['toConformTo'];
  }
}
