/** A remedy may copy texts of the trace into a diagram. Reports show those by the rule for free text. */
import { namesIn, ShownFields, showMessageName } from '../../../core/base/secrets/index.ts';
import { namesUsedBy } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { Remedy } from '../../../core/verdict/index.ts';
import type { CheckedProject } from './project.ts';

/** Returns a function that chooses what is shown of the new texts of `edited`, wherever a text quotes them. */
export function newTextsShown(project: CheckedProject, edited: readonly CheckedProject[]): (text: string) => string {
  const shown = new ShownFields(project.loaded.specs.map(({ contract }) => namesUsedBy(contract)));
  const drawn = new Set(textsIn(project));
  const doubtful = [...new Set(edited.flatMap(textsIn))].filter(
    (text) => !drawn.has(text) && showMessageName(text, shown) !== text,
  );
  const events = doubtful.length === 0 ? [] : project.trace.events;
  const names = [...new Set(events.flatMap(({ event }) => namesIn(event, shown)))];
  const changes = doubtful
    .sort((one, other) => other.length - one.length)
    .map((text) => [text, showMessageName(text, shown, names)] as const);
  return (text) => changes.reduce((all, [raw, chosen]) => all.replaceAll(raw, () => chosen), text);
}

const textsIn = ({ loaded }: CheckedProject): string[] => loaded.specs.flatMap(({ diagram }) => textsOf(diagram));

const textsOf = ({ participants, messages, fragments }: Diagram): string[] => [
  ...messages.map(({ text }) => text),
  ...fragments.flatMap(({ operands }) => operands.map(({ guard }) => guard)),
  // The name of a node is shown as it is, but an e-mail address is a person's.
  ...participants.map(({ label }) => label).filter((label) => label.includes('@')),
];

/** The remedy as a report has it. Its command writes the real texts. */
export const shownRemedy = (remedy: Remedy, show: (text: string) => string): Remedy => ({
  ...remedy,
  steps: remedy.steps.map(show),
  stopsChecking: remedy.stopsChecking.map(show),
  warnings: remedy.warnings.map(show),
  diff: show(remedy.diff),
});
