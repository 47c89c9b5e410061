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

function commandOf({ io, paths, options, loaded }: CheckedProject, name: string, flags: string): string {
  const named = options.hasAllSpecs === true ? [] : paths.map(shellWord);
  const { gateFlags, sourceFlags, receiverFlags } = options;
  const allTests = flagsText({ 'all-tests': loaded.specs.some(({ contract }) => contract.lock?.needsAllTests) });
  const source = options.isFromConfig === true ? sourceFlags : traceText(options);
  const runsCommand =
    options.isFromConfig === true || (options.command !== undefined && options.saveTrace === undefined);
  const kept = [flags, allTests, gateFlags, settingsText(options), runsCommand ? receiverFlags : '', source];
  return [io.command, name, ...named].join(' ') + kept.join('');
}

/** Undefined if there is no other diagram. */
function selectorOf({ run, options }: CheckedProject, { file, name }: SpecVerdict['spec']): string | undefined {
  if (run.specs.length === 1) return options.diagram;
  return run.specs.filter(({ spec }) => spec.name === name).length > 1 ? `${file}#${name}` : name;
}
