import * as fc from 'fast-check';

/**
 * Runs in each test process (jest.config.ts) and gives properties a fixed default seed, so that tests are
 * deterministic. `FC_SEED=random` explores new cases, and `FC_SEED=n` replays a seed.
 */
const wanted = process.env['FC_SEED'] ?? '20261130';
if (wanted !== 'random') fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: Number(wanted) });

// The runner does not print an error's cause, which is the assertion that failed.
fc.installGlobalPlugin(fc.defaultReporter({ includeErrorInReport: true }));
