import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { endless } from '../base/sampling/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readDocument } from '../../notations/index.ts';
import { caseCount, readShorthand } from '../../testing/index.ts';
import { check } from '../../checking/driver/index.ts';

const contractOf = (name: string) =>
  compileContract(
    readDocument(
      `sequenceDiagram
      C->>S: order
      loop in parallel
        S->>P: get {${name}}
        P->>D: read {${name}}
        alt
          P-->>S: 200
          opt
            S->>L: log {${name}}
          end
          S->>R: put {${name}}
        else
          P-->>S: 404
        end
      end
      S->>M: done`,
      'loop.mmd',
    ).value[0]!,
    [],
  ).value;
const [named, generic] = [contractOf('sku'), contractOf('id')];

function iteration(path: number, n: number): string[] {
  const call = [`S -> P get x${n} call=${n} parent=o`, `P -> D read x${n} parent=${n}`];
  if (path === 0) return [...call, `P -> S 404 reply=${n}`];
  const log = path === 1 ? [`S -> L log x${n} parent=o`] : [];
  return [...call, `P -> S 200 reply=${n}`, ...log, `S -> R put x${n} parent=o`];
}

/** Correct iterations, interleaved with at most `width` of them active. Long loops share copies of the body. */
const runs = fc
  .record({
    paths: fc.oneof(
      fc.array(fc.nat(2), { minLength: 2, maxLength: 6 }),
      fc.array(fc.nat(2), { minLength: 26, maxLength: 28 }),
    ),
    width: fc.integer({ min: 1, max: 6 }),
    choices: endless(fc.noBias(fc.nat())),
  })
  .map(({ paths, width, choices }) => {
    const pending = paths.map(iteration);
    const lines: string[] = [];
    while (pending.length > 0) {
      const at = (choices.next().value as number) % Math.min(width, pending.length);
      lines.push(pending[at]!.shift()!);
      if (pending[at]!.length === 0) pending.splice(at, 1);
    }
    return lines;
  });

const verdictOf = (contract: typeof named, lines: readonly string[]) =>
  check(
    contract,
    readShorthand(['begin', 'C -> S order id=o trace=t', ...lines, 'S -> M done parent=o', 'end'].join('\n')),
    {
      alignment: { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 },
    },
  );

test('every interleaving of correct iterations conforms, and none with a dropped event or a wrong value', async () => {
  await fc.assert(
    fc.property(runs, fc.noBias(fc.nat()), (lines, choice) => {
      const required = lines.filter((line) => /read|put|reply/u.test(line));
      const dropped = lines.filter((line) => line !== required[choice % required.length]);
      const valued = lines.filter((line) => line.includes(' x'));
      const changed = lines.map((line) => (line === valued[choice % valued.length] ? line.replace(' x', ' y') : line));
      const outcomes = (contract: typeof named) =>
        [lines, dropped, changed].map((run) => verdictOf(contract, run).outcome);
      expect(outcomes(named)).toEqual(['conforms', 'violates', 'violates']);
      expect(outcomes(generic)).toEqual(['conforms', 'violates', 'conforms']);
    }),
    { numRuns: caseCount(8, 300) },
  );
});
