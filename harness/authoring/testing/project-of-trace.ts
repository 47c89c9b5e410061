import { projectOf, type Project } from '../cli/remedies/project.ts';
import type { SpecOptions } from '../../cli/input/specs.ts';
import { kindOf } from '../../cli/steps/recording-kind.ts';
import { settingsOf } from '../../cli/steps/settings.ts';
import type { Trace } from '../../core/trace/index.ts';

/** A project with these diagrams and a complete recording, for tests that start no command. */
export const projectOfTrace = (trace: Trace, paths: readonly string[], options: SpecOptions): Project =>
  projectOf(
    { trace, kind: kindOf(trace), diagnostics: [], isOver: true },
    settingsOf({ command: 'asdrawn' }, paths, options),
  );
