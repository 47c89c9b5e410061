/** The constructs that always send the same messages. */
import type { Construct } from './block.ts';

const SIDES = [
  ['Vault', 'Left'],
  ['Mill', 'Right'],
] as const;

export const CALL: Construct = {
  name: 'call',
  draw: ({ peer, word }, arrows) => arrows.exchange(peer, word),
  run({ peer, word }, request) {
    request.call(peer, word);
    request.requiredReply(peer, word);
  },
};

export const MESSAGES: readonly Construct[] = [
  {
    name: 'one-way',
    draw: ({ peer, word }, arrows) => [arrows.oneWay(peer, word)],
    run({ peer, word }, request) {
      request.sendRequired('Hub', peer, word);
    },
  },
  {
    name: 'self',
    draw: ({ word }, arrows) => [arrows.call('Hub', word)],
    run({ word }, request) {
      request.sendRequired('Hub', 'Hub', word);
    },
  },
  CALL,
  {
    name: 'nested',
    draw: ({ peer, word }, arrows) => [
      arrows.call(peer, word),
      `${peer}-)Journal: ${arrows.label(`${word}Entry`)}`,
      arrows.plainReply(peer, word),
    ],
    run({ peer, word }, request) {
      request.call(peer, word);
      request.sendRequired(peer, 'Journal', `${word}Entry`);
      request.requiredReply(peer, word);
    },
  },
  {
    name: 'par',
    draw: ({ word }, arrows) => [
      'par',
      ...arrows.exchange('Vault', `${word}Left`),
      'and',
      ...arrows.exchange('Mill', `${word}Right`),
      'end',
    ],
    run({ word }, request) {
      request.concurrently(SIDES, SIDES.length, ([peer, side]) => {
        request.call(peer, word + side);
        request.plainReply(peer, word + side);
      });
    },
  },
  {
    name: 'constant',
    draw: ({ peer, word }, arrows) => [arrows.call(peer, word), arrows.reply(peer, word, 'sealed=true')],
    run({ peer, word }, request) {
      request.call(peer, word);
      request.reply(peer, word, { sealed: !request.hasFault('constant') });
    },
  },
  {
    name: 'expression',
    introduces: 'counter',
    draw: ({ peer, word }, arrows) => [
      arrows.call(peer, word, 'counter'),
      arrows.reply(peer, word, 'successor=counter+1'),
    ],
    run({ peer, word }, request) {
      const counter = request.dice(word).integer(1, 6);
      request.call(peer, word, { counter });
      request.reply(peer, word, { successor: counter + (request.hasFault('expression') ? 2 : 1) });
    },
  },
  {
    name: 'same-value',
    introduces: 'quoted',
    draw: ({ peer, word }, arrows) => [
      arrows.oneWay(peer, word, 'price={quoted}'),
      arrows.oneWay('Journal', `${word}Entry`, 'price={quoted}'),
    ],
    run({ peer, word }, request) {
      const price = request.dice(word).integer(1, 3) * 10;
      request.send('Hub', peer, word, { price });
      request.send('Hub', 'Journal', `${word}Entry`, { price: request.hasFault('same-value') ? price + 10 : price });
    },
  },
  {
    name: 'second-id',
    introduces: 'ticketId',
    draw: ({ peer, word }, arrows) => [
      arrows.call(peer, word),
      arrows.reply(peer, word, 'ticketId'),
      `Hub-)Journal: ${word}Entry(ticketId)`,
    ],
    run({ peer, word }, request) {
      const issued = `t${request.setup.number}`;
      request.call(peer, word);
      request.reply(peer, word, { ticketId: issued });
      const ticketId = request.hasFault('other-id') ? 'tx' : issued;
      request.send('Hub', 'Journal', `${word}Entry`, { jobId: undefined, ticketId });
    },
  },
  {
    // Several runs have this ID, as they may have that of one customer.
    name: 'shared-id',
    needs: 'ownerId',
    draw: ({ peer, word }, arrows) => [arrows.oneWay(peer, word, 'ownerId')],
    run({ peer, word }, request) {
      request.sendRequired('Hub', peer, word, { ownerId: request.input.ownerId });
    },
  },
];
