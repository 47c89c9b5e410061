import { expect, test } from '@jest/globals';
import fc from 'fast-check';
import { check, compileContract, readDocument } from '../../../../index.ts';
import { caseCount } from '../../../../testing/index.ts';
import { Random } from '../../../../testing/random.ts';
import { conformsByExpansion } from '../../../../testing/replicas/oracle.ts';
import { mermaidOf, protocols } from '../../../../testing/replicas/protocol.ts';
import { simulate, traceOf } from '../../../../testing/replicas/simulation.ts';

const SEED = Number(process.env['REPLICAS_SEED'] ?? 20_261_231);
const CASES = Number(process.env['REPLICAS_CASES'] ?? caseCount(150, 10_000));
const RUNS_PER_CASE = 4;

test('the checker agrees with the expansion of a diagram, for 1 to 5 members', () => {
  const seen = { conforms: 0, violates: 0, lost: 0, late: 0 };
  const sizes = fc.integer({ min: 1, max: 5 });
  const seeds = fc.noBias(fc.noShrink(fc.nat()));
  fc.assert(
    fc.property(protocols, sizes, seeds, (protocol, size, seed) => {
      const diagram = mermaidOf(protocol);
      const contract = compileContract(readDocument(diagram, 'flow.mmd').value[0]!, []).value;
      const members = Array.from({ length: size }, (_, at) => `node-${at + 1}`);
      const random = new Random(seed);
      for (let run = 0; run < RUNS_PER_CASE; run++) {
        const messages = simulate(protocol, members, () => random.below(2 ** 30) / 2 ** 30);
        const trace = traceOf(messages, members);
        const conforms = conformsByExpansion(protocol, members, messages);
        if (conforms === undefined) continue;
        const expected = conforms ? 'conforms' : 'violates';
        const { outcome, instances } = check(contract, trace);
        if (outcome !== expected) {
          const events = trace.events.map(
            ({ event }) => `${event.from} -> ${event.to} ${event.label} at=${event.seq}..${event.receivedSeq}`,
          );
          const reasons = instances.flatMap(({ reason, violations }) => reason ?? violations.map(({ text }) => text));
          throw new Error([`${outcome}, not ${expected}`, diagram, ...events, ...reasons].join('\n'));
        }
        seen[expected]++;
        const passed = expected === 'conforms' ? messages : [];
        seen.lost += Number(passed.some(({ received }) => received === undefined));
        seen.late += Number(passed.some(({ from, sent }) => from.startsWith('node') && sent > messages.at(-1)!.sent));
      }
    }),
    { seed: SEED, numRuns: CASES },
  );
  expect(seen.conforms + seen.violates).toBeGreaterThan(0.95 * CASES * RUNS_PER_CASE);
  for (const count of Object.values(seen)) expect(count).toBeGreaterThan(CASES / 10);
});
