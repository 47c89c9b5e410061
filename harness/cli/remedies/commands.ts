/** The commands that apply remedies. They load the same diagrams and recording as the check that tried them. */
import { EDIT } from '../../authoring/remedies/index.ts';
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import { settingsText, traceText } from '../next-commands.ts';
import { flagsText, shellWord } from '../shell-word.ts';
import type { CheckedProject } from './project.ts';

/** Applies one rule to one diagram. An edit needs no name, unless `update` would apply another remedy first. */
export function updateCommandOf(
  project: CheckedProject,
  spec: SpecVerdict['spec'],
  rule: string,
  isFirst = true,
): string {
  const remedy = rule === EDIT.name && isFirst ? undefined : rule;
  return commandOf(project, 'update', flagsText({ diagram: selectorOf(project, spec), remedy, write: true }));
}

/** Accepts the paths of all diagrams. */
export const acceptCommandOf = (project: CheckedProject): string =>
  commandOf(project, 'check', flagsText({ diagram: project.options.diagram, 'update-lock': true }));

function commandOf({ io, paths, options }: CheckedProject, name: string, flags: string): string {
  const named = options.hasAllSpecs === true ? [] : paths.map(shellWord);
  const source = options.isFromConfig === true ? '' : traceText(options);
  return [io.command, name, ...named].join(' ') + flags + settingsText(options) + source;
}

/** Undefined if there is no other diagram. */
function selectorOf({ run, options }: CheckedProject, { file, name }: SpecVerdict['spec']): string | undefined {
  if (run.specs.length === 1) return options.diagram;
  return run.specs.filter(({ spec }) => spec.name === name).length > 1 ? `${file}#${name}` : name;
}
