/** Keeps the logs of the nodes in a scenario that failed. */
import { getOrCompute } from '../../../core/base/collections/index.ts';
import { replaceFile } from '../../../cli/replace-file.ts';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { AnyCell } from '../../grid/index.ts';

/** The first failure is often the smallest too. */
const kept = new WeakMap<AnyCell['recording'], Promise<readonly string[]>>();
const PRIVATE = 0o600;
const NAME_MAX = 120;

/** Writes them below `.asdrawn`, which git ignores, and returns a line that says where. None for a control plane. */
export const keepLogs = (cell: AnyCell, project = '.'): Promise<readonly string[]> =>
  getOrCompute(kept, cell.recording, () => writeLogs(cell, project));

async function writeLogs(cell: AnyCell, project: string): Promise<readonly string[]> {
  const { logs = [] } = await cell.recording();
  if (logs.length === 0) return [];
  const folder = join(project, '.asdrawn', 'grid', cell.id.replace(/[^\w.=,-]/g, '_').slice(0, NAME_MAX));
  try {
    await mkdir(folder, { recursive: true });
    await replaceFile(join(project, '.asdrawn', '.gitignore'), '*\n');
    for (const { source, text } of logs) await replaceFile(join(folder, source), text, PRIVATE);
    return [`logs: ${folder}`];
  } catch (error) {
    return [`the logs could not be kept: ${String(error)}`];
  }
}
