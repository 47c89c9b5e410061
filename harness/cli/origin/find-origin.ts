import { resolve } from 'node:path';
import type { Origin } from '../../report/index.ts';
import { findCommit, type RunFiles } from './commit.ts';
import { projectName } from './project-name.ts';

/** The last second of the year 9999. A later date has another format. */
const EPOCH_SECONDS_MAX = 253_402_300_799;

/** The project in a folder, its commit and the date. It runs git, so call it only for a report that shows the result. */
export async function findOrigin(
  files: RunFiles,
  folder: string = resolve(),
  env: NodeJS.ProcessEnv = process.env,
): Promise<Origin> {
  return { project: await projectName(folder), ...(await findCommit(files, folder, env)), date: reportDate(env) };
}

/** The time in `SOURCE_DATE_EPOCH` (reproducible-builds.org) if that is a number of seconds, and otherwise now. */
export function reportDate(env: NodeJS.ProcessEnv = process.env): string {
  const seconds = Number(/^\d+$/.exec(env['SOURCE_DATE_EPOCH'] ?? '')?.[0]);
  const date = seconds <= EPOCH_SECONDS_MAX ? new Date(seconds * 1000) : new Date();
  return `${date.toISOString().slice(0, 19)}Z`;
}
