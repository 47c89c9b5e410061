/** The wording and the limits that the HTML and Markdown reports share for a proposed update. */
import { printable } from '../../core/base/diagnostics/index.ts';
import { shortened } from '../disclosure/long-text.ts';
import type { ProposedUpdate, ReportInput } from '../types.ts';

/** A remedy without a diff changes only the lock. */
export const wordingOf = ({ diff }: ProposedUpdate): { readonly title: string; readonly hint: string } =>
  diff === ''
    ? { title: 'If the change is intended', hint: 'To keep the diagram and update only the lock, run' }
    : { title: 'If the diagram is out of date', hint: 'With this edit the diagram passes. To apply it, run' };

export const UPDATE_COMMAND = 'asdrawn update --write';

const LINES_MAX = 200;
const LINE_LENGTH_MAX = 400;

/** The edits to show for one diagram. */
export function updatesOf({ run, updates = [] }: ReportInput, index: number): ProposedUpdate[] {
  const given = updates[index] ?? undefined;
  if (given !== undefined) return [given];
  return (run.specs[index]?.remedies ?? []).map(({ diff, command, steps, warnings, stopsChecking }) => ({
    diff,
    command,
    notes: [
      ...steps,
      ...warnings.map((warning) => `  warning: ${warning}`),
      ...stopsChecking.map((loss) => `  no longer checked: ${loss}`),
    ],
  }));
}

/** The lines of the diff, without control characters. */
export function diffLines({ diff }: ProposedUpdate): string[] {
  const lines = diff === '' ? [] : diff.trimEnd().split(/\r?\n/);
  const shown = lines
    .slice(0, LINES_MAX)
    .map((line) => printable(shortened(line.replaceAll('\t', '    '), LINE_LENGTH_MAX)));
  return lines.length > LINES_MAX ? [...shown, `… and ${lines.length - LINES_MAX} more lines`] : shown;
}
