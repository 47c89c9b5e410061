/** Writes the table of intended differences for docs/reference/semantics.md. */
import { DIFFERENCES } from './differences.ts';
import { CALLS, KUBERNETES, type FormName } from './form-names.ts';

/** The name in the manual for all forms of one source. */
const GROUPS = [
  { name: 'function calls', members: CALLS },
  { name: 'Kubernetes', members: KUBERNETES },
];

/** The table in Markdown, with a row for each difference. */
export function differencesTable(): string {
  const rows = Object.values(DIFFERENCES).map(({ forms, situation, outcome, reason }) => [
    kindsOf(forms),
    situation,
    outcome,
    reason,
  ]);
  const header = ['Kind of trace', 'Situation', 'Verdict', 'Reason'];
  return [header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |\n`).join('');
}

function kindsOf(forms: readonly FormName[]): string {
  const groups = GROUPS.filter(({ members }) => members.every((member) => forms.includes(member)));
  const names = forms.map((form) => groups.find(({ members }) => members.includes(form))?.name ?? form);
  return [...new Set(names)].join(', ').replace(/^./u, (letter) => letter.toUpperCase());
}
