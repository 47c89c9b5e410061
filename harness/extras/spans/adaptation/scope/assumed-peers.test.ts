import { expect, test } from '@jest/globals';
import { assumedPeerNote } from './assumed-peers.ts';

test.each(['127.0.0.1:36369', 'localhost:61000', '[::1]:45097'])('%s is not offered for a binding', (address) => {
  const [open, answered] = [assumedPeerNote('Bank', address, false), assumedPeerNote('Bank', address, true)];
  expect(JSON.stringify(open)).not.toContain(address);
  expect([open.kind, answered.kind, answered.fix]).toEqual(['assumed', 'advice', undefined]);
});

test.each(['127.0.0.1:8080', 'localhost:27017', 'bank.example:50051'])('%s must still be confirmed', (address) => {
  expect(assumedPeerNote('Bank', address, true)).toMatchObject({
    fix: expect.stringContaining(address),
    kind: 'assumed',
  });
});
