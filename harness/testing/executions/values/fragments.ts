/** The constructs in which values decide a branch or the number of iterations. */
import { drawAll, runAll, type Construct } from './block.ts';
import { itemAt } from './dice.ts';

const ATTEMPTS = [['fine'], ['poor', 'fine'], ['poor', 'poor', 'fine'], ['poor', 'poor', 'poor']];

export const FRAGMENTS: readonly Construct[] = [
  {
    name: 'opt',
    bodies: 1,
    needs: 'amount',
    draw: ({ limit, body }, arrows) => [`opt amount > ${limit}`, ...drawAll(body, arrows), 'end'],
    run({ limit, body }, request) {
      if (request.decides(request.input.amount > limit)) runAll(body, request);
    },
  },
  {
    name: 'alt',
    bodies: 2,
    needs: 'amount',
    draw: ({ limit, body, otherwise }, arrows) => [
      `alt amount <= ${limit}`,
      ...drawAll(body, arrows),
      'else',
      ...drawAll(otherwise, arrows),
      'end',
    ],
    run({ limit, body, otherwise }, request) {
      runAll(request.decides(request.input.amount <= limit) ? body : otherwise, request);
    },
  },
  {
    name: 'break',
    introduces: 'Oversize',
    needs: 'amount',
    draw: (_, arrows) => ['break amount > 80', `Hub-->>Client: ${arrows.label('Oversize')}`, 'end'],
    run(_, request) {
      request.isOver = request.decides(request.input.amount > 80);
      if (request.isOver) request.send('Hub', 'Client', 'Oversize');
    },
  },
  {
    name: 'alt-on-reply',
    bodies: 2,
    introduces: 'colour',
    draw: ({ peer, word, body, otherwise }, arrows) => [
      arrows.call(peer, word),
      arrows.reply(peer, word, 'colour'),
      'alt colour == "green"',
      ...drawAll(body, arrows),
      'else',
      ...drawAll(otherwise, arrows),
      'end',
    ],
    run({ peer, word, body, otherwise }, request) {
      const colour = request.dice(word).pick(['green', 'amber']);
      request.call(peer, word);
      request.reply(peer, word, { colour });
      runAll(request.decides(colour === 'green') ? body : otherwise, request);
    },
  },
  {
    name: 'alt-of-constants',
    bodies: 2,
    draw: ({ peer, word, body, otherwise }, arrows) => [
      arrows.call(peer, word),
      'alt',
      arrows.reply(peer, word, 'ripe=true'),
      ...drawAll(body, arrows),
      'else',
      arrows.reply(peer, word, 'ripe=false'),
      ...drawAll(otherwise, arrows),
      'end',
    ],
    run({ peer, word, body, otherwise }, request) {
      const ripe = request.dice(word).chance(0.5);
      request.call(peer, word);
      request.reply(peer, word, { ripe });
      runAll(request.decides(ripe) ? body : otherwise, request);
    },
  },
  {
    name: 'list',
    introduces: 'part',
    needs: 'parts',
    draw: ({ peer, word }, arrows) => ['loop for each part in parts', ...arrows.exchange(peer, word, 'part'), 'end'],
    run({ peer, word }, request) {
      const parts = request.input.parts.toReversed();
      if (parts.length > 0 && request.hasFault('skip-element')) parts.pop();
      if (parts.length > 1 && request.hasFault('repeat-element')) parts[0] = itemAt(parts, 1);
      for (const part of parts) {
        request.call(peer, word, { part });
        request.plainReply(peer, word);
      }
    },
  },
  {
    name: 'retry',
    introduces: 'grade',
    draw: ({ peer, word }, arrows) => [
      'loop up to 3 attempts',
      arrows.call(peer, word),
      arrows.reply(peer, word, 'grade'),
      'break grade == "fine"',
      arrows.oneWay('Journal', `${word}Entry`),
      'end',
      'end',
    ],
    run({ peer, word }, request) {
      let grades = request.dice(word).pick(ATTEMPTS);
      if (request.hasFault('extra-attempt')) grades = ['poor', 'poor', 'poor', 'fine'];
      if (request.hasFault('after-success')) grades = ['fine', 'fine'];
      for (const grade of grades) {
        request.call(peer, word);
        request.reply(peer, word, { grade });
      }
      if (grades.at(-1) === 'fine') request.send('Hub', 'Journal', `${word}Entry`);
    },
  },
];
