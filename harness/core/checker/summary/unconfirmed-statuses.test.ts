import { table } from '../../../testing/transcripts/log-tables.ts';

const asked = (reply: string): string => `W>S ask; S>W ${reply}`;

table('a gRPC status that is also a common word', 'W->>S: ask; S-->>W: UNAVAILABLE', [
  ['blocked', 'an HTTP success', asked('reply status=200')],
  ['blocked', 'another HTTP error', asked('reply status=404')],
  [
    'blocked',
    'only one reply has the word',
    `${asked('reply status=200 result=UNAVAILABLE')}; ${asked('reply status=200')}`,
  ],
  ['conforms', 'its usual HTTP status', asked('reply status=503')],
  ['conforms', 'the word is the text', asked('UNAVAILABLE status=200')],
  ['conforms', 'the word is a value', asked('reply status=200 result=UNAVAILABLE')],
  ['conforms', 'the gRPC status', asked('reply status=14')],
  ['noted', 'no status', asked('reply')],
]);

table(
  'an accepted arrow',
  'W->>S: ask; S-->>W: CANCELLED',
  [['noted', 'an HTTP success', asked('reply status=200')]],
  'accept: { unread-value: [CANCELLED] }',
);

table('beside a success', 'W->>S: ask; alt; S-->>W: UNAVAILABLE; else; S-->>W: 200; end', [
  ['conforms', 'each reply has its branch', `${asked('reply status=200')}; ${asked('reply status=503')}`],
]);

table('in a branch that goes on', 'W->>S: ask; alt; S-->>W: UNAVAILABLE; W-)M: warn; else; S-->>W: 200; end', [
  ['conforms', 'each reply has its branch', `${asked('reply status=200')}; ${asked('reply status=503')}; W>M warn`],
  ['blocked', 'a success takes it', `${asked('reply status=200')}; W>M warn`],
]);
