/** Says which step gets each flag of the command line, and each setting of the config. */
import type { KeptFlags } from '../commands/kept-flags.ts';
import { LIMIT_NAMES } from '../commands/limit-options.ts';
import { FILE_REPORTS } from '../gate/report-files.ts';
import type { DiagramSettings } from './diagrams.ts';
import type { OutputSettings } from './output.ts';
import type { RecordingSettings } from './recording.ts';
import { GATE_KEYS, type VerdictSettings } from './verdict.ts';

/** All of them together. Only a command and `settings.ts` have this object. */
export interface Flags
  extends Omit<DiagramSettings, 'paths'>, RecordingSettings, VerdictSettings, OutputSettings, KeptFlags {
  /** The default config names the diagrams and the trace, so a suggested command need not. */
  readonly isFromConfig?: boolean;
  readonly logs?: readonly string[];
}

/** A flag that is not listed is the command's own. */
export const FLAGS_OF_STEP = {
  diagrams: [
    ...(['config', 'configParticipantsOnly', 'hasAllSpecs', 'updateLock', 'allTests'] as const),
    ...(['diagram', 'includesFile', 'includesDiagram', 'maxFiles'] as const),
    ...(['binding', 'bindings', 'order', 'errata', 'participants', 'rules'] as const),
  ],
  recording: [
    ...(['config', 'trace', 'endpoint', 'header', 'field', 'timeUnit', 'partial', 'saveTrace'] as const),
    ...(['command', 'commandFolder', 'calls', 'capture', 'proxy', 'timeout', 'quietPeriod', 'maxWait'] as const),
    ...(['listen', 'tokenFile', 'tlsCert', 'tlsKey', 'corsOrigin', 'insecure'] as const),
    ...(['sampleEvents', 'maxSpans', 'maxNestedCalls', 'maxBodyKb', 'maxBatchMb', 'maxCaptureMb'] as const),
    ...LIMIT_NAMES,
  ],
  verdict: [...GATE_KEYS, 'finish'],
  output: [...FILE_REPORTS, 'json', 'github', 'verbose', 'traceUrl', 'junitNames', 'saveResult'],
} as const satisfies Record<string, readonly (keyof Flags)[]>;
