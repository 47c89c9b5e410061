import { existsSync, readFileSync, rmSync } from 'node:fs';
import { isQuickRun, SLOW_FILES } from './suites.mjs';

/**
 * Ends `npm test` with the name of the full suite and the conformance summary. Jest requires the default export.
 * @param {import('@jest/types').Config.GlobalConfig} config
 * @returns {void}
 */
export default function printSummary(config) {
  if (isQuickRun(config))
    console.error(`${SLOW_FILES.length} more test files were left out. To include them: npm run test:full`);
  const summary = process.env.ASDRAWN_SUMMARY_FILE;
  if (!existsSync(summary)) return;
  console.error(`\n${readFileSync(summary, 'utf8').trimEnd()}`);
  rmSync(summary);
}
