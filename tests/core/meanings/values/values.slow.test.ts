import { describe, expect, test } from '@jest/globals';
import type { SpecVerdict } from '../../../../harness/index.ts';
import { VALUE_FORMS } from './forms.ts';
import { UNSUPPLIED, VALUE_TABLE } from './table.ts';

/** The outcome, or the kinds of the notes that block a pass. */
function verdictOf({ outcome, settlement, notes }: SpecVerdict): string {
  const kinds = notes.map(({ kind }) => kind).filter((kind) => /^(?:un|changed-)/u.test(kind) && kind !== 'unrecorded');
  return settlement === undefined ? outcome : `blocks as ${[...new Set(kinds)].join()}`;
}

describe.each(VALUE_FORMS)('with $name', (form) => {
  const cells = [...VALUE_TABLE, ...(form.isLarge ? [] : UNSUPPLIED)].flatMap(({ name, drawn, bound, runs }) => [
    { name: `${name}, drawn`, spelling: drawn, runs },
    ...(bound === undefined ? [] : [{ name: `${name}, in a binding`, spelling: bound, runs }]),
  ]);

  test.each(cells)('$name', async ({ spelling, runs }) => {
    const found: string[] = [];
    for (const { calls } of runs) found.push(verdictOf(await form.check(spelling, calls, runs[0].calls)));
    expect(found).toEqual(runs.map(({ verdict, inLogs }) => (form.isLog ? (inLogs ?? verdict) : verdict)));
  });
});
