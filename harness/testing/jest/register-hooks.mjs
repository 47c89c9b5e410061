// The first setup file of each test process (jest.config.ts).
import { enableCompileCache, registerHooks } from 'node:module';
import { join } from 'node:path';

const GLOBALS = new URL('jest-globals.mjs', import.meta.url).href;

// Node then strips the types of each version of a file once, for all processes and runs.
enableCompileCache(join(import.meta.dirname, '../../../node_modules/.cache/asdrawn-tests'));

// Only Jest's default runner provides `@jest/globals`.
registerHooks({
  resolve: (specifier, context, next) => next(specifier === '@jest/globals' ? GLOBALS : specifier, context),
});
