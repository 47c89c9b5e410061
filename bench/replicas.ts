// CPU time of checking the 33-arrow diagram for one ReplicaSet, by its number of replicas.
// Usage: node bench/replicas.ts [REPLICAS...]
import { check } from '../harness/index.ts';
import type { Step } from '../harness/control-plane/scenario-runner/index.ts';
import { loadAllContracts, simulate } from '../tests/specs/testing/simulation.ts';

const SHOP = { kind: 'replicaset', name: 'shop' } as const;
/** Small steps, so that the controller syncs about once for each pod, as it does when pods start slowly. */
const STEP = 5;
const REPEATS = 3;

const contract = loadAllContracts()[1];
if (contract === undefined) throw new Error('the 33-arrow diagram is the second spec');
const sizes = process.argv.length > 2 ? process.argv.slice(2).map(Number) : [50, 100, 200, 400];
for (const replicas of sizes) {
  const steps = Array.from({ length: Math.ceil(replicas / STEP) }, (_, index): Step[] => [
    { do: 'scale', ...SHOP, replicas: Math.min(replicas, (index + 1) * STEP) },
    { do: 'wait', ms: 400 },
  ]);
  const trace = await simulate([{ do: 'create', ...SHOP, replicas: 0 }, ...steps.flat(), { do: 'settle' }]);
  const times = Array.from({ length: REPEATS }, () => {
    const before = process.cpuUsage();
    const { outcome } = check(contract, trace);
    if (outcome !== 'conforms') throw new Error(`${replicas} replicas: ${outcome}`);
    return process.cpuUsage(before).user / 1000;
  });
  const ms = Math.min(...times);
  console.log(
    `${replicas} replicas, ${trace.events.length} events: ${ms.toFixed(0)} ms, ${(ms / replicas).toFixed(2)} ms each`,
  );
}
