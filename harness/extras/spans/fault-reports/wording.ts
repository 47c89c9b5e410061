/** Wording that the formats of a fault report share. */
import { counted } from '../../../core/base/text/index.ts';
import type { CallArrow, CellStatus, FaultCell, FaultReport, FaultTable } from '../faults/index.ts';
import type { Outcome } from '../../../core/verdict/index.ts';
import { headOf as outcomeHead, IN_PART, type Head } from '../../../report/wording/summary.ts';

export type Finding = FaultReport['findings'][number];

export const FAULT_HEADINGS: Readonly<Record<FaultCell['fault'], string>> = {
  delay: 'delay',
  refuse: 'refuse',
  unavailable: 'error reply',
  'lose-reply': 'lose reply',
};

/** `tone` selects the colour. */
export const CELL_STYLES: Readonly<Record<CellStatus, { readonly text: string; readonly tone: Outcome }>> = {
  held: { text: '✓ conforms', tone: 'conforms' },
  warning: { text: '! warning', tone: 'incomplete' },
  violated: { text: '✗ violates', tone: 'violates' },
  inconclusive: { text: '? inconclusive', tone: 'inconclusive' },
  'not-reached': { text: '○ not reached', tone: 'vacuous' },
};

/** The words for one cell and for several, where they are not the status itself. */
const CELL_COUNTS: Readonly<Record<string, readonly [string, string]>> = {
  held: ['conforms', 'conform'],
  warning: ['conforms with a warning', 'conform with a warning'],
  violated: ['violates', 'violate'],
};

/** The headings of the faults that a table has. */
export const headingsOf = ({ rows }: FaultTable): string[] =>
  rows[0]?.cells.map(({ fault }) => FAULT_HEADINGS[fault]) ?? [];

export const arrowName = ({ from, to, text }: CallArrow): string => `${from} → ${to}: ${text}`;

export const tableNote = ({ file, instances }: FaultTable): string =>
  `${file} · ${counted(instances, 'instance')} without faults`;

/** The outcome as it is shown. A pass that left faults untried does not get a tick. */
export const headOf = ({ outcome, coverage }: FaultReport): Head =>
  outcome === 'conforms' && coverage.tried < coverage.possible ? IN_PART : outcomeHead(outcome);

/** The warnings, and how to reach more faults. */
export function warningsOf({ warnings, coverage: { reachable, options } }: FaultReport): readonly string[] {
  if (reachable === 0) return warnings;
  const isGuessed = options.some((option) => /^--proxy \w+=[^"]/u.test(option));
  const guess = isGuessed ? ', with the name of the variable from which the caller reads each address' : '';
  const time = options.some((option) => option.startsWith('--runs')) ? ' and no --time' : '';
  return [...warnings, `to try ${counted(reachable, 'more fault')}, use ${options.join(' ')}${time}${guess}`];
}

/** The findings, results and runs, counted on one line. */
export function totalsOf({ outcome, coverage, tables, findings, runs }: FaultReport): string {
  if (outcome === 'violates' && findings.length === 0) return 'already without faults, so none was tried';
  const unused = tables.filter(({ instances }) => instances === 0);
  const cells = tables.flatMap(({ rows, instances }) => (instances === 0 ? [] : rows.flatMap((row) => row.cells)));
  const counts = Object.keys(CELL_STYLES).flatMap((status) => {
    const count = cells.filter((cell) => cell.status === status).length;
    if (count === 0 || status === 'not-reached') return [];
    return counted(count, ...(CELL_COUNTS[status] ?? [status, status]));
  });
  const purposes = Object.entries(runs).flatMap(([purpose, count]) => (count === 0 ? [] : `${count} ${purpose}`));
  const total = Object.values(runs).reduce((sum, count) => sum + count, 1);
  return [
    counted(findings.length, 'finding'),
    `${coverage.tried} of ${counted(coverage.possible, 'fault')} tried${counts.length === 0 ? '' : ` (${counts.join(', ')})`}`,
    ...(unused.length === 0 ? [] : [`${counted(unused.length, 'diagram')} not reached`]),
    `${counted(total, 'run')} (${['1 without faults', ...purposes].join(', ')})`,
  ].join(' · ');
}

export const faultsOf = ({ faults }: Finding): readonly string[] =>
  faults.length === 0 ? ['none: it also occurs without faults'] : faults.map(({ text }) => text);

export const notesOf = ({ isConfirmed, isCutShort = false, faults, unset }: Finding): readonly string[] => [
  ...(isConfirmed ? [] : ['it was seen once and not confirmed, so the replay may need several tries']),
  ...(isCutShort && faults.length > 1 ? ['shrinking ended early, so fewer faults may be enough'] : []),
  ...(unset === undefined ? [] : [`before the replay, set ${unset.join(', ')} to the secret text of your command`]),
];

export const otherFaultsOf = ({ otherFaults }: Finding): readonly string[] =>
  otherFaults.length === 0 ? [] : [placesOf(otherFaults)];

/** Formats faults by line: `line 14 (delay), lines 16, 20 (all faults)`. */
export function placesOf(faults: Finding['otherFaults']): string {
  const kindsAt = (line: number): string => {
    const kinds = new Set(faults.flatMap(({ arrow, kind }) => (arrow.line === line ? FAULT_HEADINGS[kind] : [])));
    return kinds.size === Object.keys(FAULT_HEADINGS).length ? 'all faults' : [...kinds].join(', ');
  };
  return [...Map.groupBy([...new Set(faults.map(({ arrow }) => arrow.line))], kindsAt)]
    .map(([kinds, lines]) => `${lines.length === 1 ? 'line' : 'lines'} ${lines.join(', ')} (${kinds})`)
    .join(', ');
}
