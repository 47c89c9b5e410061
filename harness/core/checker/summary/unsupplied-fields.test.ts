import { table } from '../../../testing/transcripts/log-tables.ts';

const charged = (argument: string): string => `W-)S: order; S-)B: charge(${argument})`;
const BARE = 'W>S order; S>B charge';

table('a constant', charged('currency="EUR"'), [
  ['blocked', 'no event has its field', BARE],
  ['conforms', 'its event has it', `${BARE} currency=EUR`],
  ['violates', 'its event has another', `${BARE} currency=USD`],
]);
table('a bare word', charged('currency=EUR'), [['blocked', 'no event has its field', BARE]]);
table('a comparison', charged('amount > 0'), [['blocked', 'no event has its field', BARE]]);
table('a value that serializers leave out', charged('dryRun=false'), [['conforms', 'no event has its field', BARE]]);
table('a name', charged('currency'), [['conforms', 'no event has its field', BARE]]);
table(
  'an accepted constant',
  charged('currency="EUR"'),
  [['noted', 'no event has its field', BARE]],
  `accept: { unread-value: ['currency="EUR"'] }`,
);
table('an arrow that no run takes', `${charged('currency')}; opt; S-)M: mail(language="de"); end`, [
  ['conforms', 'no event has its field', BARE],
]);
