import { join } from 'node:path';
import { testCases } from '../../harness/testing/cases.ts';

testCases(join(import.meta.dirname, 'cases'));
