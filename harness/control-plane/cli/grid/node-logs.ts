/** Keeps the logs of the nodes in a scenario that failed. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AnyCell } from '../../grid/index.ts';

const PRIVATE = 0o600;
const NAME_MAX = 120;

/** Writes them below `.asdrawn`, which git ignores, and returns a line that says where. None for a control plane. */
export async function keepLogs(cell: AnyCell, project: string): Promise<readonly string[]> {
  const { logs = [] } = await cell.recording();
  if (logs.length === 0) return [];
  const folder = join(project, '.asdrawn', 'grid', cell.id.replace(/[^\w.=,-]/g, '_').slice(0, NAME_MAX));
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(project, '.asdrawn', '.gitignore'), '*\n');
    for (const { source, text } of logs) writeFileSync(join(folder, source), text, { mode: PRIVATE });
    return [`logs: ${folder}`];
  } catch (error) {
    return [`the logs could not be kept: ${String(error)}`];
  }
}
