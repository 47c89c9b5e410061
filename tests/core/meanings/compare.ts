/** Compares the verdicts of one form with those in the table. */
import { arrowNameAt } from './diagram.ts';
import { DIFFERENCES } from './differences.ts';
import type { FormName } from './form-names.ts';
import type { FaultyRun, Form, Meaning, Result, Run } from './types.ts';

/** A row for which a form gave another verdict than the table has for that form. */
export interface Mismatch {
  readonly construct: string;
  readonly run: string;
  readonly expected: string;
  readonly found: string;
}

/** Checks every row that the form can express. An intended difference that does not occur is a mismatch too. */
export async function mismatchesOf(table: readonly Meaning[], form: Form): Promise<Mismatch[]> {
  const mismatches: Mismatch[] = [];
  for (const meaning of table.filter(({ notIn }) => notIn?.forms.includes(form.name) !== true)) {
    const check = await form.checkerOf(meaning);
    for (const row of rowsOf(meaning)) {
      const expected = expectedVerdict(row, form.name);
      const found = describeResult(meaning, await check(row.run));
      if (found !== expected) mismatches.push({ construct: meaning.construct, run: row.run, expected, found });
    }
  }
  return mismatches;
}

/** The correct and the faulty runs of a diagram. */
export const rowsOf = ({ conforms, violates }: Meaning): (Run | FaultyRun)[] => [...conforms, ...violates];

function expectedVerdict(row: Run | FaultyRun, form: FormName): string {
  if (row.blockedIn === 'all' || row.blockedIn?.includes(form) === true) return 'inconclusive';
  const difference = row.differences?.map((name) => DIFFERENCES[name]).find(({ forms }) => forms.includes(form));
  if (difference !== undefined) return difference.outcome;
  if (!('at' in row)) return 'conforms';
  return `violates at ${row.elsewhere?.forms.includes(form) === true ? row.elsewhere.at : row.at}`;
}

function describeResult(meaning: Meaning, { outcome, line, problem }: Result): string {
  const verdict = line === undefined ? outcome : `${outcome} at ${arrowNameAt(meaning, line)}`;
  return problem === undefined ? verdict : `${verdict}, but ${problem}`;
}
