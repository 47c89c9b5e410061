import { afterEach, expect, jest, test } from '@jest/globals';
import { playWorkload } from '../../../harness/grid/index.ts';
import { PLAIN } from '../../../harness/grid/schedules.ts';
import type { Recording } from '../../../harness/grid/types.ts';
import type { Workload } from '../../../harness/grid/workload.ts';
import type { Service } from './services.ts';
import { Simulation, type Planned } from './simulation.ts';

const PLAIN_SERVICE = {
  needs: 'majority',
  protocol: 'lines',
  heartbeatMs: undefined,
  resendMs: undefined,
  workMs: 1,
} as const;
const REPLICA: Service = { ...PLAIN_SERVICE, name: 'Replica', members: 3, calls: [] };
const PRIMARY: Service = { ...PLAIN_SERVICE, name: 'Primary', members: 1, calls: [REPLICA] };

type Square = Planned | 'usual' | 'later';

const idOf = (square: Square) =>
  typeof square === 'string' ? square : `${square.members}@${square.arrow.arrows.join()}`;

/** Plays the grid's loop on simulated nodes, and returns the IDs of its plays. */
async function played(unawaited?: Service) {
  const simulation = new Simulation(PRIMARY, () => 0, unawaited);
  const plays: string[] = [];
  async function* play(squares: readonly Square[]) {
    for (const square of squares) {
      plays.push(idOf(square));
      const recording = await (typeof square === 'string' ? simulation.playUsual() : simulation.playHold(square));
      yield { square, recordingFor: () => recording };
    }
  }
  const workload: Workload<Square, Recording> = {
    ...{ isDeterministic: false, confirmsEachStage: true, play },
    playAlone: (square, times) => Array.fromAsync(play(Array<Square>(times).fill(square))),
    placeOf: (square) => ({
      ...{ id: idOf(square), operation: 'write', replicas: '3', schedule: PLAIN, size: { steps: 1, replicas: 3 } },
      isHeld: typeof square === 'string' ? undefined : true,
    }),
    stagesFor: () =>
      Promise.resolve([
        { name: 'each count', squaresFor: () => ['usual'] },
        { name: 'holds', squaresFor: () => simulation.holds },
        { name: 'clients', squaresFor: () => ['later'] },
      ]),
    variationsFor: () => undefined,
    replay: () => Promise.resolve(),
    finish: () => Promise.resolve(),
    fixedTiming: () => undefined,
    close: () => Promise.resolve({ notes: [] }),
  };
  const { outcome, diagrams } = await playWorkload(workload, { contracts: [simulation.contract] });
  return { outcome, plays, smallest: diagrams[0]?.smallestFailure?.id };
}

afterEach(() => void jest.restoreAllMocks());

const HOLDS = ['first@1', 'last@1', 'first@2', 'last@2'];

test('holds each awaited arrow for the first and the last members, and then goes on', async () => {
  expect(await played()).toEqual({ outcome: 'conforms', plays: ['usual', ...HOLDS, 'later'], smallest: undefined });
});

test('a violation under a hold is not played again, and ends the stages', async () => {
  expect(await played(REPLICA)).toEqual({ outcome: 'violates', plays: ['usual', ...HOLDS], smallest: 'first@1' });
});
