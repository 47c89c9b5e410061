import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { allCalls, picks, type Pick } from '../../testing/call-programs.ts';
import { earlyExit, project, runOf, shuffled } from '../../testing/call-suites.ts';
import { caseCount } from '../../../../testing/jest/case-count.ts';

const RUNS = caseCount(60, 1_000);

const holds = async (property: (pick: Pick) => void): Promise<void> => {
  await fc.assert(fc.property(fc.noBias(picks), property), { numRuns: RUNS });
};

test('renaming, reordering or duplicating tests, or adding one that leaves early, never fails a gate that passed', async () => {
  await holds((pick) => {
    const { root, tests, gate } = project(pick);
    const renamed = tests.map((one) => (pick(2) === 0 ? one : { ...one, name: `renamed ${one.name}` }));
    const copies = renamed.flatMap((one) => [[], one, { ...one, name: `copy of ${one.name}` }][pick(3)]!);
    const added = Array.from({ length: 1 + pick(3) }, (_, at) => ({ name: `new ${at}`, calls: earlyExit(root, pick) }));
    expect(gate(shuffled([...renamed, ...copies, ...added], pick)).outcome).toBe('conforms');
  });
});

test('the lock does not depend on the order of the tests', async () => {
  await holds((pick) => {
    const { tests, entry, gate } = project(pick);
    expect(gate(shuffled(tests, pick), true).paths?.entry).toEqual(entry);
  });
});

test('a drawn call that an existing test no longer makes is reported at its arrow, whatever the other tests do', async () => {
  await holds((pick) => {
    const { root, tests, gate } = project(pick);
    const victim = tests[pick(tests.length)]!;
    fc.pre(victim.calls.length > 1);
    const { call } = victim.calls[1 + pick(victim.calls.length - 1)]!;
    const lost = new Set(allCalls(call));
    const isReturn = pick(2) === 0;
    const calls = isReturn
      ? victim.calls.slice(
          0,
          victim.calls.findIndex((made) => made.call === call),
        )
      : victim.calls.filter((made) => !lost.has(made.call));
    const suite = [
      ...tests.map((one) => (one === victim ? { ...one, calls } : one)),
      { name: 'new', calls: runOf(root, pick, true) },
    ];
    const { outcome, instances, arrows } = gate(suite);
    const failed = instances.filter((one) => one.outcome === 'violates');
    expect([outcome, new Set(failed.map(({ key }) => key['test']))]).toEqual(['violates', new Set([victim.name])]);
    expect(failed.flatMap(({ violations }) => violations.map(({ arrow }) => arrows[arrow!]!.text))).toContain(
      `${call.name}()`,
    );
  });
});
