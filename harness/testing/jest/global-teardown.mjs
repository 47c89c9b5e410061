import { existsSync, readFileSync, rmSync } from 'node:fs';

/**
 * Ends `npm test` with the name of the full suite and the conformance summary. Jest requires the default export.
 * @param {import('@jest/types').Config.GlobalConfig} _
 * @param {import('@jest/types').Config.ProjectConfig} project
 * @returns {void}
 */
export default function printSummary(_, { testPathIgnorePatterns }) {
  if (testPathIgnorePatterns.some((pattern) => pattern.includes('slow')))
    console.error('The *.slow.test.ts files were left out. To include them: npm run test:full');
  const summary = process.env.ASDRAWN_SUMMARY_FILE;
  if (!existsSync(summary)) return;
  console.error(`\n${readFileSync(summary, 'utf8').trimEnd()}`);
  rmSync(summary);
}
