import { table } from '../../../testing/transcripts/log-tables.ts';

const loopOf = (replies: string): string => `W->>S: order; loop retry up to 3 times; S->>B: charge; ${replies}; end`;
const attempt = (reply: string): string => `S>B charge; B>S ${reply}`;
const order = (...replies: string[]): string => ['W>S order', ...replies.map(attempt)].join('; ');

table('a success without a status code', loopOf('B-->>S: OK'), [
  ['blocked', 'the write is sent again', order('OK', 'OK')],
  ['blocked', 'the success is a field', order('OK status=ok', 'OK status=ok')],
  ['conforms', 'one attempt', order('OK')],
  ['conforms', 'the next write is in the next run', `${order('OK')}; ${order('OK')}`],
]);

table('a caller that sends nothing outside the loop', loopOf('B-->>S: 200'), [
  ['blocked', 'the write is sent again', order('reply status=200', 'reply status=200')],
  ['conforms', 'the next write is in the next run', `${order('reply status=200')}; ${order('reply status=200')}`],
]);

table('replies in words', loopOf('alt; B-->>S: charged; else; B-->>S: throttled; end'), [
  ['blocked', 'the reply has the verb of its call', order('charged', 'charged')],
  ['conforms', 'the first attempt has another reply', order('throttled', 'charged')],
]);

table('a negated success', loopOf('alt; B-->>S: approved; else; B-->>S: not_approved; end'), [
  ['blocked', 'after the success', order('approved', 'approved')],
  ['conforms', 'after its negation', order('not_approved', 'approved')],
]);

table(
  'a write that may repeat',
  loopOf('B-->>S: OK'),
  [['conforms', 'it is sent again', order('OK', 'OK')]],
  'messages: { charge: { idempotent: true } }',
);

table('a read', loopOf('B-->>S: OK').replace('charge', 'getBalance'), [
  ['conforms', 'it is sent again', order('OK', 'OK').replaceAll('charge', 'getBalance')],
]);
