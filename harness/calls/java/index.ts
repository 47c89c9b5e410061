/** Records Java calls with the OpenTelemetry agent, and an extension of it that is in `agent/`. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Diagnostic } from '../../diagnostics/index.ts';
import type { Recorder, RecordingPlan } from '../protocol.ts';
import { findClasses } from './classes.ts';
import { createRecording, type JavaRecording } from './recording.ts';
import { javaEnvironment, writeSettings } from './settings.ts';
import { buildExtension, fetchAgent, type Setting } from './toolchain.ts';

/** `environment` expects variables that already point OpenTelemetry exporters at the receiver. */
export type JavaRecorder = Recorder & JavaRecording;

/** Prepares the agent in `plan.folder`. This takes a few seconds, and a download on the first run. */
export async function startJavaRecorder(
  plan: RecordingPlan,
  { env = process.env, err }: Partial<Pick<Setting, 'env' | 'err'>> = {},
): Promise<JavaRecorder | { readonly problem: Diagnostic }> {
  const folder = join(plan.folder, 'java');
  await mkdir(folder, { recursive: true });
  const setting = { root: plan.root, folder, env, err };
  const failure = (await fetchAgent(setting)) ?? (await buildExtension(setting));
  if (failure !== undefined)
    return { problem: { code: 'CLI452', severity: 'error', ...failure, file: '<command>', line: 1, column: 1 } };
  const classes = await findClasses(plan);
  await writeSettings(folder, plan, classes);
  return { environment: (variables) => javaEnvironment(variables, folder), ...createRecording(plan, classes, folder) };
}
