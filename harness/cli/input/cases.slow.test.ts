import { join } from 'node:path';
import { testCases } from '../../testing/cli/cases.ts';

testCases(join(import.meta.dirname, 'testdata/cases'));
