import { join } from 'node:path';
import { testCases } from '../../../harness/testing/cli/cases.ts';

testCases(join(import.meta.dirname, 'cases'));
