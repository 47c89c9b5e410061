/** The remedies of a diagram, each with the command that applies it. */
import { printable } from '../../core/base/diagnostics/index.ts';
import type { Remedy, SpecVerdict } from '../../core/verdict/index.ts';

const LISTED_MAX = 2;
const NONE = 'no true edit is known: fix the code, or edit the diagram by hand';
const CUT = 'no remedy was found within the limits of a check; "update" searches further';

/** Without `--verbose`, long lists are shortened. `update` prints them whole before it writes. */
export function remedyLines(
  { remedies = [], isRemedySearchCut, outcome }: SpecVerdict,
  { verbose }: { readonly verbose?: boolean | undefined },
): string[] {
  const listedMax = verbose === true ? Infinity : LISTED_MAX;
  const lines = remedies.flatMap((remedy, at) => linesOf(remedy, at === 0 ? 'remedy' : 'or', listedMax));
  return (isRemedySearchCut === true && outcome === 'violates' && remedies.length === 0 ? [CUT] : lines).map(printable);
}

/** Says so if a complete search found no remedy for a violated diagram of calls. */
export const noRemedyLines = ({ remedies, isRemedySearchCut, isOfCalls, outcome }: SpecVerdict): string[] =>
  isOfCalls === true && outcome === 'violates' && remedies?.length === 0 && isRemedySearchCut !== true ? [NONE] : [];

function linesOf(remedy: Remedy, head: string, listedMax: number): string[] {
  const { edits, loss } = remedyTexts(remedy, listedMax);
  return [`${head}: ${edits}`, ...(loss === '' ? [] : [`  ${loss}`]), `  ${remedy.command}`];
}

/** What a remedy changes, and what is then no longer checked, which may be empty. */
export function remedyTexts(
  { steps, stopsChecking }: Remedy,
  listedMax = LISTED_MAX,
): Record<'edits' | 'loss', string> {
  const listed = (items: readonly string[]): string =>
    items.slice(0, listedMax).join('; ') + (items.length > listedMax ? `; and ${items.length - listedMax} more` : '');
  // What the lock accepts along with an edit is never left out.
  const accepted = steps.slice(listedMax).filter((step) => step.startsWith('accept '));
  return {
    edits: [listed(steps.filter((step) => !accepted.includes(step))), ...accepted].join('; '),
    loss: stopsChecking.length === 0 ? '' : `no longer checked: ${listed(stopsChecking)}`,
  };
}
