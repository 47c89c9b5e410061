/** The last remedy: lists a diagram under `exclude` in the config. */
import { dirname } from 'node:path';
import { setValue } from '../../update/index.ts';
import { readConfig } from '../../../checking/config/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { readText } from '../../../cli/files/files.ts';
import { findConfig } from '../../../cli/gate/load-config.ts';
import { relativePath } from '../../../cli/gate/repository-path.ts';
import { checkProject, positionIn, withDiagrams, withTexts, type CheckedProject } from './project.ts';
import { harms, type Trial } from './try-out.ts';

/** It changes the config, which the pure rules do not see. `update` applies it only by name. */
export const SET_ASIDE = {
  name: 'set-aside',
  sentence: 'Lists the diagram under `exclude` in the config, so that nothing of it is checked.',
};

/** Undefined without a config file. It fails if no other diagram is left, since a gate must check something. */
export async function setAside(before: CheckedProject, spec: SpecVerdict['spec']): Promise<Trial | undefined> {
  const file = findConfig(before.diagrams.config);
  const text = file === undefined ? undefined : (before.diagrams.editedTexts?.get(file) ?? (await readText(file)));
  if (file === undefined || typeof text !== 'string') return undefined;
  const entry = `${relativePath(dirname(file), spec.file)}#${spec.name}`;
  const edited = withExcluded(text, file, entry);
  const excluded = [readConfig(edited, file).value?.config.exclude ?? []].flat();
  if (!excluded.includes(entry)) return undefined;
  const includesDiagram = (one: Pick<Diagram, 'file' | 'name'>): boolean =>
    (one.file !== spec.file || one.name !== spec.name) && before.diagrams.includesDiagram?.(one) !== false;
  const project = await checkProject(withDiagrams(withTexts(before, [[file, edited]]), { includesDiagram }));
  const isGone = positionIn(project, spec) < 0 && project.run.specs.length > 0;
  return {
    steps: [`set "${spec.name}" aside`],
    stopsChecking: ['the whole diagram'],
    project,
    result: isGone && !harms(before, project) ? 'passes' : 'fails',
  };
}

function withExcluded(text: string, file: string, entry: string): string {
  const { exclude = [] } = readConfig(text, file).value?.config ?? {};
  if (typeof exclude === 'string') return setValue(text, [0, 'exclude'], [exclude, entry]);
  return setValue(text, [0, 'exclude', exclude.length], entry);
}
