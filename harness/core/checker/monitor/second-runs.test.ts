import { describe } from '@jest/globals';
import { table } from '../../../testing/transcripts/log-tables.ts';

const KEY = 'instance: cart\nparameters: { cart: cart }';
const ORDER = 'A>B order cart=7; B>D save cart=7';
const CARD = 'B>C card cart=7';
const TWICE = `begin; ${ORDER}; ${ORDER}`;

describe.each(['opt gift', 'loop', 'break declined'])('a diagram that ends in %s', (fragment) => {
  const arrows = `A-)B: order; B-)D: save; ${fragment}; B-)C: card; end`;
  const rows = [
    ['conforms', 'a second run', TWICE],
    ['conforms', 'only the second run has the last arrow', `${TWICE}; ${CARD}`],
    ['conforms', 'only the first run has it', `begin; ${ORDER}; ${CARD}; ${ORDER}`],
    ['violates', 'the second run stops early', `begin; ${ORDER}; A>B order cart=7`],
    ['violates', 'the first run stops early', `begin; A>B order cart=7; ${ORDER}`],
    ['violates', 'a later arrow repeats', `begin; ${ORDER}; B>D save cart=7`],
  ] as const;
  table('with a key', arrows, rows, KEY);
  table('with runs: sequential', arrows, rows, `${KEY}\nruns: sequential`);
  table('with runs: once', arrows, [['violates', 'a second run', TWICE]], `${KEY}\nruns: once`);

  const id = KEY.replaceAll('cart', 'cartId');
  const ofId = TWICE.replaceAll('cart', 'cartId');
  table('with an ID', arrows, [['blocked', 'a second run', ofId]], id);
  table('with an ID and runs: sequential', arrows, [['conforms', 'a second run', ofId]], `${id}\nruns: sequential`);
  table('with a trace ID', arrows, [['conforms', 'a second run', TWICE.replaceAll('cart=7', 'traceId=t')]]);
});

table(
  'a first arrow in a loop',
  'loop 1 to 2 times; A-)B: order; end; A-)D: save; opt gift; A-)C: card; end',
  [
    ['conforms', 'a second run', 'begin; A>B order cart=7; A>D save cart=7; A>B order cart=7; A>D save cart=7'],
    ['violates', 'too many iterations', `begin; ${'A>B order cart=7; '.repeat(3)}A>D save cart=7`],
  ],
  KEY,
);

table(
  'a first arrow without the key',
  'A-)B: order; B-)D: save; opt gift; B-)C: card; end',
  [
    [
      'conforms',
      'it begins the run of another key',
      `begin; A>B order; B>D save cart=7; A>B order; ${CARD}; B>D save cart=8`,
    ],
  ],
  KEY,
);

table(
  'a diagram that requires no arrow',
  'loop; A-)B: order; end; loop; B-)A: save; end',
  [['violates', 'the first loop resumes', 'begin; A>B order cart=7; B>A save cart=7; A>B order cart=7']],
  KEY,
);

const placed = (cart: number): string => `A>B order/${cart}; B>D save/${cart}`;

table('a placeholder as the key', 'A-)B: order/{cart}; B-)D: save/{cart}; opt gift; B-)C: card/{cart}; end', [
  ['conforms', 'a second run', `begin; ${placed(7)}; ${placed(7)}`],
  ['violates', 'a later arrow repeats', `begin; ${placed(7)}; B>D save/7`],
]);
