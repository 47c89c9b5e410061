// Our own slowness is no failure of the system.
import { join } from 'node:path';
import { expect, jest, test } from '@jest/globals';
import { Ambush } from '../../harness/grid/nodes/faults/ambush.ts';
import { inCopyOf, runIn } from '../../harness/testing/cli/cases.ts';

const SAGA = join(import.meta.dirname, 'testdata/fault-bugs/saga');
/** Longer than the saga's three attempts to reserve a flight, after which it takes a path that is not drawn. */
const STALL_MS = 3000;

/** Keeps this thread busy while a run is on its way to the fault, in so many plays. */
function playWithStalls(count: number) {
  const original = Object.getOwnPropertyDescriptor(Ambush.prototype, 'during')!.value as Ambush['during'];
  let left = count;
  const spy = jest.spyOn(Ambush.prototype, 'during').mockImplementation(function (this: Ambush, runClient) {
    return original.call(this, () => {
      if (left-- > 0) setTimeout(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, STALL_MS), 30);
      return runClient();
    });
  });
  const args = [
    'conformance',
    '--config',
    'asdrawn.config.yaml',
    '--replay',
    'disconnect:flights@reserve-flight:before=50',
  ];
  return inCopyOf(SAGA, (folder) => runIn(folder, args)).finally(() => {
    spy.mockRestore();
  });
}

test('a scenario in which we kept a message waiting is played again', async () => {
  expect(await playWithStalls(1)).toMatchObject({ code: 0 });
}, 120_000);

test('a scenario that we are late for in each play blocks, and blames the machine', async () => {
  expect(await playWithStalls(Infinity)).toMatchObject({ code: 3, output: expect.stringContaining('too busy') });
}, 120_000);
