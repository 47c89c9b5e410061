import { isQuickRun, SLOW_FILES } from './suites.mjs';

/**
 * Ends `npm test` with the name of the full suite. Jest requires the default export.
 * @param {import('@jest/types').Config.GlobalConfig} config
 * @returns {void}
 */
export default function nameFullSuite(config) {
  if (isQuickRun(config))
    console.error(`${SLOW_FILES.length} slow test files were left out. To include them: npm run test:full`);
}
