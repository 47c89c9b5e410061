import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { walkDiagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { arbitraryDiagram } from '../../core/mermaid/testing/arbitrary-diagram.ts';
import { caseCount } from '../../testing/jest/case-count.ts';
import { unionOf } from './diagram-union.ts';

const diagramOf = (words: string) =>
  readDocument(`sequenceDiagram\n${words.replaceAll(' ', '\n').replace(/^\w$/gmu, 'A->>B: $&')}\n`, 'a.mmd').value[0]!;

test.each([
  ['a b', 'a b', 'a b'],
  ['a b', 'a a b c', 'a +a b +c'],
  ['a b c', 'a d', 'a -b -c +d'],
  ['a b c', 'c a b', 'c(up) a b'],
  ['a b c', 'b c a', 'b c a(down)'],
  ['a b', 'a loop b end', 'a [ b(into loop) ]'],
  ['a opt b c end', 'a b', 'a b(out of opt) -c'],
  ['alt a b else c d end e', 'alt a else d end', '[ a -b [ -c d ] -e'],
  ['opt a end b c', 'b opt c end', '-a b [ c(into opt) ]'],
])('"%s" and "%s" join as "%s"', (earlier, later, expected) => {
  const { diagram, arrows } = unionOf(diagramOf(earlier), diagramOf(later));
  const words = [...walkDiagram(diagram)].flatMap((event) => {
    if (event.kind !== 'message') return { enter: [], operand: ['['], leave: [']'] }[event.kind];
    const { before, after, move } = arrows[event.index]!;
    const sign = (before === undefined ? '+' : '') + (after === undefined ? '-' : '');
    return sign + event.message.text + (move === undefined ? '' : `(${move})`);
  });
  expect(words.join(' ')).toBe(expected);
});

test('a union has each arrow of both versions once, and those of the later one in their order', async () => {
  const property = fc.property(arbitraryDiagram, arbitraryDiagram, (earlier, later) => {
    const { diagram, arrows } = unionOf(earlier, later);
    const drawn = [...walkDiagram(diagram)].filter(({ kind }) => kind === 'message').map(({ index }) => index);
    expect(drawn).toEqual([...arrows.keys()]);
    expect(arrows.flatMap(({ after }) => after ?? [])).toEqual([...later.messages.keys()]);
    expect(arrows.flatMap(({ before }) => before ?? []).sort((a, b) => a - b)).toEqual([...earlier.messages.keys()]);
  });
  await fc.assert(property, { numRuns: caseCount(30, 1000) });
});
