import { join } from 'node:path';
import { describe } from '@jest/globals';
import { testCases } from '../../../harness/testing/cli/cases.ts';

describe('cases', () => {
  testCases(join(import.meta.dirname, 'cases'));
  testCases(join(import.meta.dirname, 'one-engine'));
});
