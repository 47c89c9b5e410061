/** Reads the source of the recorded calls, from which a remedy redraws a diagram. */
import { readCall } from '../../../extras/spans/conventions/index.ts';
import type { Outlines } from '../../../core/trace/index.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import type { Project } from './project.ts';

/** The source is read only for a command that has just run, since a saved trace may be of other code. */
export async function outlinesFor({ diagrams, trace, kind, isOfCommand }: Project): Promise<Outlines | undefined> {
  if (!isOfCommand || !kind.hasCallSites) return undefined;
  const calls = trace.events.flatMap(({ event }) => readCall(event.attributes ?? {}) ?? []);
  const files = new Set(calls.flatMap(({ file, callerFile }) => [file ?? [], callerFile ?? []].flat()));
  return (await import('../../../extras/calls/recorders/index.ts')).readOutlines(projectFolder(diagrams), files);
}
