/** The constructs with replicas or batches. A program has at most one. */
import { ANSWER_DELAY, tickAfter } from './batches.ts';
import type { Construct } from './block.ts';
import { MEMBERS } from './model.ts';

const MAJORITY_LOOP = 'loop for each replica, until a majority';

export const REPLICATION: readonly Construct[] = [
  fanOut('fan-out', 'loop for each replica', 3),
  fanOut('majority', MAJORITY_LOOP, 2),
  batch('batch', 'Store', 'index in kept'),
  batch('cumulative', 'Store', 'upTo >= index'),
  batch('cumulative-majority', 'Replica', 'upTo >= index'),
];

function fanOut(name: string, loop: string, needed: number): Construct {
  return {
    name,
    introduces: 'Replica',
    draw: ({ word }, arrows) => [loop, arrows.call('Replica', word), arrows.reply('Replica', word), 'end'],
    run({ word }, request) {
      const members = request.hasFault('skip-member') ? MEMBERS.slice(1) : MEMBERS;
      const isShort = request.hasFault('short-count');
      const awaited = Math.min(members.length, isShort ? needed - 1 : needed);
      request.concurrently(members, awaited, (member, at) => {
        request.call(member, word);
        // A log of sends shows the fault only if the other answers are also sent too late.
        if (isShort && at >= awaited) request.delay(member, 200);
        request.reply(member, word);
      });
    },
  };
}

function batch(name: string, peer: 'Store' | 'Replica', answer: 'index in kept' | 'upTo >= index'): Construct {
  const receivers = peer === 'Store' ? [peer] : MEMBERS;
  const isCumulative = answer === 'upTo >= index';
  return {
    name,
    introduces: 'Replica',
    isBatch: true,
    draw({ word }, arrows) {
      const exchange = [`Hub->>${peer}: ${word}Batch(index in entries)`, `${peer}-->>Hub: ${word}Reply(${answer})`];
      return [
        arrows.call('Hub', word, 'index'),
        ...(peer === 'Store' ? exchange : [MAJORITY_LOOP, ...exchange, 'end']),
      ];
    },
    run({ word }, request) {
      const message = request.send('Hub', 'Hub', word);
      request.queue.push({ message, receivers, isCumulative, isLeftOut: request.hasFault('not-in-batch') });
      // The hub continues just before the third answer, but the request lasts until that has arrived.
      const wait = request.hasFault('before-ack') ? 0.1 : 3 * ANSWER_DELAY - 1;
      request.setClock('Hub', tickAfter(message) + wait);
      request.setClock(peer, tickAfter(message) + 4 * ANSWER_DELAY);
    },
  };
}
