import { table } from '../../../testing/transcripts/log-tables.ts';

const booked = (id: string): string => `A>B book traceId=${id}; B>C charge traceId=${id}`;
const refund = (id: string): string => `B>C refund traceId=${id}`;

table('an undrawn refund', 'A-)B: book; B-)C: charge', [
  ['blocked', 'in the trace of a run', `${booked('a')}; ${refund('a')}`],
  ['conforms', 'in the trace of another flow', `${booked('a')}; ${refund('b')}`],
  ['blocked', 'in both', `${refund('b')}; ${booked('a')}; ${refund('a')}`],
]);
