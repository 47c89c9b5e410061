// Stands in for `@jest/globals` (see register-hooks.mjs). The runner defines these as global variables.
export const { afterAll, afterEach, beforeAll, beforeEach, describe, expect, jest, test } = globalThis;
