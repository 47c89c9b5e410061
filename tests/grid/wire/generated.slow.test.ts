import { afterEach, expect, jest, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { Recording } from '../../../harness/grid/types.ts';
import { contractFor, quickVerdict } from '../../../harness/grid/verdicts.ts';
import { allIn, replyLabel, requestLabel, type Service } from './services.ts';
import { Simulation } from './simulation.ts';

const NAMES = ['Gateway', 'Orders', 'Stock', 'Ledger', 'Mailer', 'Archive', 'Search'];

const traits = fc.record({
  needs: fc.constantFrom<Service['needs']>('all', 'majority', 'one'),
  protocol: fc.constantFrom<Service['protocol']>('http', 'lines', 'binary'),
  heartbeatMs: fc.constantFrom(undefined, 41, 170),
  resendMs: fc.constantFrom(undefined, 300),
  workMs: fc.integer({ min: 0, max: 5 }),
});
const leaf = fc.tuple(traits, fc.constantFrom(1, 2, 3, 4)).map(([own, members]) => ({ ...own, members, calls: [] }));
const callerOf = <Call>(call: fc.Arbitrary<Call>) =>
  fc
    .tuple(traits, fc.array(call, { minLength: 1, maxLength: 2 }))
    .map(([own, calls]) => ({ ...own, members: 1, calls }));

type Unnamed = Omit<Service, 'name' | 'calls'> & { readonly calls: readonly Unnamed[] };

const named = (service: Unnamed, names: string[]): Service => ({
  ...service,
  name: String(names.shift()),
  calls: service.calls.map((call) => named(call, names)),
});
const system = callerOf(fc.oneof(leaf, callerOf(leaf))).map((root) =>
  named({ ...root, resendMs: undefined }, [...NAMES]),
);
/** Each message is split in two, or sent whole. */
const cuts = fc.array(fc.nat(40), { minLength: 1, maxLength: 7 });

async function verdictsOn(root: Service, places: readonly number[], unawaited?: Service) {
  let count = 0;
  const simulation = new Simulation(root, (length) => Number(places[count++ % places.length]) % length, unawaited);
  const verdictOn = (recording: Recording) =>
    quickVerdict(contractFor(simulation.contract, recording.groups), recording);
  const verdicts = [verdictOn(await simulation.playUsual())];
  for (const hold of simulation.holds) verdicts.push(verdictOn(await simulation.playHold(hold)));
  return verdicts;
}

const textsOf = (verdicts: Awaited<ReturnType<typeof verdictsOn>>) =>
  verdicts.flatMap(({ instances }) =>
    instances.flatMap(({ violations }) => violations.slice(0, 1).map(({ text }) => text)),
  );

afterEach(() => void jest.restoreAllMocks());

test('nodes that follow their diagram conform under each hold', async () => {
  await fc.assert(
    fc.property(system, cuts, async (root, places) => {
      const verdicts = await verdictsOn(root, places);
      const failing = verdicts.filter(({ outcome }) => outcome !== 'conforms');
      expect(failing.map((one) => [one.outcome, one.reason, ...textsOf([one])].join(' '))).toEqual([]);
      expect(verdicts.length).toBeGreaterThanOrEqual(2 * allIn(root).length - 1);
    }),
    { seed: 1, numRuns: 40, endOnFailure: true },
  );
}, 300_000);

test('without one wait, they violate at the arrow that should have waited', async () => {
  await fc.assert(
    fc.property(system, cuts, fc.nat(), async (root, places, choice) => {
      const waits = allIn(root).flatMap((caller) => caller.calls.map((service, at) => ({ caller, service, at })));
      const [{ caller, service, at }] = waits.slice(choice % waits.length) as [(typeof waits)[number]];
      const next = caller.calls[at + 1];
      const early = next === undefined ? replyLabel(caller) : requestLabel(next);
      const texts = textsOf(await verdictsOn(root, places, service));
      expect(texts).toContainEqual(
        expect.stringContaining(`"${early}" was sent while "${requestLabel(service)}" was held`),
      );
    }),
    { seed: 2, numRuns: 40, endOnFailure: true },
  );
}, 300_000);
