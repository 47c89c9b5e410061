// Starts Jest with the variables of a suite, on any shell: `node run-suite.mjs full|deep|accept [JEST ARGUMENT]...`
// cross-env would do, but it removes the apostrophes from arguments, and many titles for `-t` have one.
const SUITES = {
  full: { ASDRAWN_FULL: '1' },
  deep: { ASDRAWN_FULL: '1', ASDRAWN_DEEP: '1' },
  accept: { ASDRAWN_FULL: '1', REWRITE: '1' },
};

const [suite] = process.argv.splice(2, 1);
if (!Object.hasOwn(SUITES, suite)) throw new Error(`the suite must be one of ${Object.keys(SUITES).join(', ')}`);
Object.assign(process.env, SUITES[suite]);
await import('jest/bin/jest');
