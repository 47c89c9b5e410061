import { describe, expect, test } from '@jest/globals';
import { blockingNotes } from '../../../../harness/core/verdict/index.ts';
import type { SpecVerdict } from '../../../../harness/index.ts';
import { contractOf } from '../values/forms.ts';
import { RULE_FORMS } from './forms.ts';
import { RULE_TABLE } from './table.ts';

/** The outcome, or the kinds of the notes that block a pass. */
function verdictOf(verdict: SpecVerdict): string {
  const kinds = new Set(blockingNotes(verdict).map(({ kind }) => kind));
  return verdict.settlement === undefined ? verdict.outcome : `blocks as ${[...kinds].join()}`;
}

const cells = RULE_TABLE.flatMap(({ name, drawn, bound, cases }) => [
  { name: `${name}, drawn`, spelling: drawn, cases },
  ...(bound === undefined ? [] : [{ name: `${name}, in a binding`, spelling: bound, cases }]),
]);

describe.each(Object.entries(RULE_FORMS))('with %s', (_, check) => {
  test.each(cells)('$name', async ({ spelling, cases }) => {
    const found: string[] = [];
    for (const { runs, isPartial } of cases)
      found.push(verdictOf(await check(contractOf(spelling), runs, { complete: isPartial !== true })));
    expect(found).toEqual(cases.map(({ verdict }) => verdict));
  });
});
