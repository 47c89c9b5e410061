// The first setup file of each test process (jest.config.ts).
import { register } from 'node:module';

// Node 26 warns about `register`, whose successor Node 20 lacks. The warning would reach tests that compare standard error.
const { noDeprecation } = process;
if (!noDeprecation) process.noDeprecation = true;
register('./module-hooks.mjs', import.meta.url);
if (!noDeprecation) process.noDeprecation = false;
