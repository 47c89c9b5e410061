/** Records Java calls with the OpenTelemetry agent, and an extension of it that is in `agent/`. */
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Diagnostic } from '../../../../core/base/diagnostics/index.ts';
import type { Recorder, RecordingPlan } from '../protocol.ts';
import { languageOf } from '../source.ts';
import { findClasses } from './classes.ts';
import { createRecording, writeGaps, type JavaRecording } from './recording.ts';
import { javaEnvironment, writeSettings } from './settings.ts';
import { buildExtension, fetchAgent, type Setting } from './toolchain.ts';

/** `environment` expects variables that already point OpenTelemetry exporters at the receiver. */
export type JavaRecorder = Recorder & JavaRecording;

/**
 * Prepares the agent in `plan.folder`. This takes a few seconds, and a download on the first run. Resolves to undefined
 * if the project's Java needs no recording, or if it cannot be recorded but other languages can.
 */
export async function startJavaRecorder(
  plan: RecordingPlan,
  { env = process.env, err }: Partial<Pick<Setting, 'env' | 'err'>> = {},
): Promise<JavaRecorder | { readonly problem: Diagnostic } | undefined> {
  const files = plan.files.filter((file) => languageOf(file) === 'java');
  if (files.length === 0) return undefined;
  const folder = join(plan.folder, 'java');
  await mkdir(folder, { recursive: true });
  const setting = { root: plan.root, folder, env, err };
  const failure = (await fetchAgent(setting)) ?? (await buildExtension(setting));
  if (failure !== undefined) {
    if (files.length === plan.files.length)
      return { problem: { code: 'CLI452', severity: 'error', ...failure, file: '<command>', line: 1, column: 1 } };
    await writeGaps(
      plan,
      files.map((file) => ({ kind: 'gap', file, reason: `${file}: ${failure.message}; ${failure.hint}` })),
    );
    return undefined;
  }
  const classes = await findClasses(plan);
  await writeSettings(folder, plan, classes);
  return { environment: (variables) => javaEnvironment(variables, folder), ...createRecording(plan, classes, folder) };
}
