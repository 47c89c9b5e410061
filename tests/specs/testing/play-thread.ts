/** The thread behind stored-plays.ts. It plays each scenario that it is sent, and replies in the same order. */
import { on } from 'node:events';
import { parentPort } from 'node:worker_threads';
import { play, type PlayOptions, type Scenario } from '../../../harness/control-plane/scenario-runner/index.ts';
import { system } from '../../../reference-impl/simulation/index.ts';

if (parentPort === null) throw new Error('this module is only started as a worker thread');
const requests: AsyncIterable<{ scenario: Scenario; options: PlayOptions }[]> = on(parentPort, 'message');
for await (const messages of requests)
  for (const { scenario, options } of messages) parentPort.postMessage(await play(system, scenario, options));
