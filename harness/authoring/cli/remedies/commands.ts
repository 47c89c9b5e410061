/** The commands that apply remedies. They load the same diagrams and recording as the check that tried them. */
import { EDIT } from '../../remedies/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { settingsText } from '../../../cli/hints/next-commands.ts';
import { flagsText, shellWord } from '../../../cli/hints/shell-word.ts';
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
  commandOf(project, 'check', flagsText({ diagram: project.diagrams.diagram, 'update-lock': true }));

function commandOf({ diagrams, rerun, loaded }: CheckedProject, name: string, flags: string): string {
  const named = diagrams.hasAllSpecs === true ? [] : diagrams.paths.map(shellWord);
  const { program, isFromConfig, gateFlags, sourceFlags, receiverFlags } = rerun;
  const allTests = flagsText({ 'all-tests': loaded.specs.some(({ contract }) => contract.lock?.needsAllTests) });
  const source = isFromConfig ? sourceFlags : `${rerun.source.readFlags} ${rerun.source.repeatable}`;
  const runsCommand = isFromConfig || rerun.source.runsCommand;
  const kept = [flags, allTests, gateFlags, settingsText(diagrams), runsCommand ? receiverFlags : '', source];
  return [program, name, ...named].join(' ') + kept.join('');
}

/** Undefined if there is no other diagram. */
function selectorOf({ run, diagrams }: CheckedProject, { file, name }: SpecVerdict['spec']): string | undefined {
  if (run.specs.length === 1) return diagrams.diagram;
  return run.specs.filter(({ spec }) => spec.name === name).length > 1 ? `${file}#${name}` : name;
}
