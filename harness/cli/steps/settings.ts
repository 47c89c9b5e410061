/** Step 1: merges the command line with the config, and gives each later step its own settings. */
import { pick } from '../../core/base/collections/index.ts';
import { findConfig, loadConfigFor } from '../gate/load-config.ts';
import { compileOptionsOf, fieldOptionOf } from '../gate/project-settings.ts';
import { reportFiles } from '../gate/report-files.ts';
import { Stopped, type Io } from '../io.ts';
import { sourceTextOf, type Rerun } from '../hints/next-commands.ts';
import type { DiagramSettings } from './diagrams.ts';
import { FLAGS_OF_STEP, type Flags } from './flags.ts';
import type { OutputSettings } from './output.ts';
import type { RecordingSettings } from './recording.ts';
import type { VerdictSettings } from './verdict.ts';

/** The settings of each step. */
export interface Settings {
  readonly diagrams: DiagramSettings;
  readonly recording: RecordingSettings;
  readonly verdict: VerdictSettings;
  readonly output: OutputSettings;
  readonly rerun: Rerun;
}

/** Stops at an error in the config. `onReports` gets the report files even then, since an old report may show a pass. */
export async function readSettings(
  io: Io,
  named: readonly string[],
  flags: Flags,
  onReports?: (files: readonly string[]) => Promise<unknown>,
): Promise<Settings> {
  const file = findConfig(flags.config);
  if (file === undefined) return settingsOf(io, named, flags);
  const { loaded, reportPaths } = await loadConfigFor(io, file, { named, flags });
  // The test matcher takes only the names and rules from the config, and leaves the project's reports alone.
  const isMatcher = flags.configParticipantsOnly === true;
  if (loaded === null) {
    if (!isMatcher) await onReports?.(reportFiles(reportPaths));
    throw new Stopped();
  }
  if (isMatcher)
    return settingsOf(io, named, {
      ...flags,
      ...compileOptionsOf(loaded.config),
      ...fieldOptionOf(loaded.config, flags),
    });
  const { paths, options } = (await import('../gate/merge-config.ts')).mergeConfig(loaded, named, flags);
  await onReports?.(reportFiles(options));
  return settingsOf(io, paths, options);
}

/** The settings that these flags give without a config. */
export const settingsOf = ({ command }: Pick<Io, 'command'>, paths: readonly string[], flags: Flags): Settings => ({
  diagrams: { ...pick(flags, FLAGS_OF_STEP.diagrams), paths },
  recording: pick(flags, FLAGS_OF_STEP.recording),
  verdict: { ...pick(flags, FLAGS_OF_STEP.verdict), timelines: flags.html !== undefined },
  output: pick(flags, FLAGS_OF_STEP.output),
  rerun: {
    ...pick(flags, ['gateFlags', 'sourceFlags', 'receiverFlags']),
    program: command,
    isFromConfig: flags.isFromConfig === true,
    source: sourceTextOf(flags),
  },
});

/** The same settings, with these paths if neither the command line nor the config names any. */
export const withDefaultPaths = (settings: Settings, paths: readonly string[]): Settings =>
  settings.diagrams.paths.length > 0 ? settings : { ...settings, diagrams: { ...settings.diagrams, paths } };
