/** The system recovers: no node exits, no client is left waiting, and the last client is served. */
import { sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';
import { RECOVERY_MS, type FaultClient, type FaultFacts } from '../../trace/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { isConfirmed, type Broken } from './promises.ts';
import type { FaultRun } from './runs.ts';
import type { Scenario } from './scenario.ts';

const violationOf = (text: ShownText): Violation => ({
  ...{ kind: 'unexpected', arrow: null, event: null, mustFollow: null, expected: [] },
  topic: 'recovery',
  text: sentence`the system did not recover: ${text}`,
});

export function recoveryOf(runs: readonly FaultRun[], scenario: Scenario): Broken {
  const { faults } = scenario;
  const exits = faults.events
    .filter(({ kind }) => kind === 'exit')
    .map(({ node, detail }) => sentence`${showAsIs(node)} ended with ${showAsIs(detail)}`);
  const failures = faults.clients.flatMap((client) => failureOf(client, faults) ?? []);
  return { violations: [...exits, ...failures].slice(0, 1).map(violationOf), notes: unservedNotes(runs, scenario) };
}

function failureOf({ run, turn, exit, ms }: FaultClient, { events }: FaultFacts): ShownText | undefined {
  const sinceMs = ms - Math.max(...events.filter(({ kind }) => kind !== 'exit').map((event) => event.ms));
  if (exit === '0' || (turn !== 'after' && sinceMs <= RECOVERY_MS)) return undefined;
  return sentence`the client ${showAsIs(run)} ended with ${showAsIs(exit)}, ${showAsIs((sinceMs / 1000).toFixed(1))} s after the fault had healed`;
}

/** The last client may also be refused for a reason of its own, so that only blocks. */
function unservedNotes(runs: readonly FaultRun[], scenario: Scenario): Broken['notes'] {
  const isServed = (turn: FaultClient['turn']): boolean =>
    runs.some((run) => run.client?.turn === turn && isConfirmed(run, scenario));
  const isOver = scenario.faults.clients.some(({ turn }) => turn === 'after');
  if (!isOver || !isServed('before') || isServed('after')) return [];
  return [
    {
      kind: 'stopped-run',
      subjects: ['last client'],
      key: 'the last client has no confirmed run, although the first had one, so the system may not have recovered',
    },
  ];
}
