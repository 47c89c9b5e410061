import type { ControlPlane } from '../../cli/index.ts';
import { addConformanceCommand } from './commands/conformance.ts';
import { addValidateCommand } from './commands/validate.ts';
import type { FuzzCommandOptions } from './fuzz/setup.ts';
import { addTargetOptions, levelOption } from './target/options.ts';

/** The control plane's part of the CLI. Every start loads this file, so it imports only the declarations of flags. */
export const controlPlane: ControlPlane = {
  addCommands: (program, run) => {
    addConformanceCommand(program, run);
    addValidateCommand(program, run);
    program
      .command('fuzz-worker', { hidden: true })
      .action(run(async () => (await import('./fuzz/jobs.ts')).fuzzWorkerCommand));
    program
      .command('grid-worker', { hidden: true })
      .action(run(async () => (await import('./grid/jobs.ts')).gridWorkerCommand));
  },
  addTargetOptions,
  levelOption,
  fuzz: async (io, paths, options) => {
    const { fuzzCommand } = await import('./fuzz/command.ts');
    const { withShippedSpecs } = await import('./target/default-specs.ts');
    // Commander has parsed these as `fuzz` declared them.
    return fuzzCommand(io, withShippedSpecs(paths, options as FuzzCommandOptions));
  },
  formats: async () => [(await import('../../sources/kubernetes/audit/index.ts')).auditLogFormat],
  checkInvariants: async (...request) => (await import('./target/recorded-plane.ts')).recordedPlane(...request),
};
