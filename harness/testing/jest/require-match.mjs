/**
 * Has the last word, since the diagrams' summary follows Jest's, and may pass while other tests fail. It also fails a run
 * in which `-t` matches no test, which Jest would pass. Jest requires the default export (jest.config.ts).
 * @param {import('@jest/test-result').AggregatedResult} results
 * @returns {import('@jest/test-result').AggregatedResult}
 */
export default function requireMatch(results) {
  if (!results.success) console.error('\n✗ the test run failed (exit code 1); the failures are listed above');
  const pattern = process.env.ASDRAWN_TEST_PATTERN ?? '';
  if (pattern === '' || !results.success || results.numPassedTests > 0) return results;
  console.error(`\nerror: no test ran for -t ${JSON.stringify(pattern)}, so nothing was checked`);
  console.error("hint: -t is a regular expression for a test's title, and a diagram's title starts with its path");
  return { ...results, success: false };
}
