/** Keeps the logs of the nodes when a grid does not pass. */
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '../../../cli/files/replace-file.ts';
import { shellWord } from '../../../cli/hints/shell-word.ts';
import { blockingNotes, hasNote, type SpecVerdict } from '../../../core/verdict/index.ts';
import { widestOf, type LogText } from '../../../grid/index.ts';
import type { AnyCell, DiagramGrid } from '../../grid/index.ts';

const PRIVATE = 0o600;
const NAME_MAX = 120;

const folderOf = (project: string): string => join(project, '.asdrawn', 'grid');

const folderOfScenario = (id: string, project: string): string =>
  join(folderOf(project), id.replace(/[^\w.=,+-]/g, '_').slice(-NAME_MAX));

/** Removes what an earlier grid has kept, so that the folder has only the failures of this one. */
export const removeKeptLogs = (project = '.'): Promise<void> =>
  rm(folderOf(project), { recursive: true, force: true }).catch(() => undefined);

/** Writes them below `.asdrawn`, which git ignores, and returns a line that says where. None for a control plane. */
export async function keepLogs(id: string, logs: readonly LogText[], project = '.'): Promise<readonly string[]> {
  if (logs.length === 0) return [];
  const folder = folderOfScenario(id, project);
  try {
    await mkdir(folder, { recursive: true });
    await replaceFile(join(project, '.asdrawn', '.gitignore'), '*\n');
    for (const { source, text } of logs) await replaceFile(join(folder, source), text, PRIVATE);
    return [`logs: ${folder}`];
  } catch (error) {
    return [`the logs could not be kept: ${String(error)}`];
  }
}

/** Only a system of nodes has a `project`. */
export const keepLogsOf = async (cell: AnyCell | undefined, project: string | undefined): Promise<readonly string[]> =>
  cell === undefined || project === undefined ? [] : keepLogs(cell.id, (await cell.recording()).logs ?? [], project);

/** Keeps a scenario's logs, and names the command that binds them if their lines are not the diagram's arrows yet. */
export async function logLines(
  cell: AnyCell | undefined,
  verdict: SpecVerdict,
  { command, project }: { readonly command: string; readonly project?: string | undefined },
): Promise<readonly string[]> {
  const lines = await keepLogsOf(cell, project);
  if (cell === undefined || project === undefined || !hasNote(verdict, 'open-lines', 'no-lines')) return lines;
  const trace = shellWord(folderOfScenario(cell.id, project));
  return [...lines, `to bind their lines: ${command} review ${shellWord(verdict.spec.file)} --trace ${trace}`];
}

/** For a diagram without a failing scenario: the one that its first blocking note is about, or else the one that its verdict shows. */
export function tellingCell({ rows, verdict }: DiagramGrid): AnyCell | undefined {
  const cells = rows.flatMap((row) => row.cells);
  const [note] = blockingNotes(verdict);
  const noted = cells.filter((cell) => cell.verdict.notes.some(({ text }) => text === note?.text));
  return widestOf(noted) ?? widestOf(cells);
}
