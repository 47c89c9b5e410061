import { CALLS, KUBERNETES } from '../form-names.ts';
import type { Meaning } from '../types.ts';

/** What each type of arrow means. */
export const ARROWS: readonly Meaning[] = [
  {
    construct: 'call',
    diagram: `
      Shop->>Depot: reserve
      Shop->>Depot: pack
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'pack ship', at: 'reserve' },
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'missing', run: 'reserve pack', at: 'ship', differences: ['early stop'] },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack ship ship', at: 'ship' },
      { fault: 'swapped', run: 'reserve ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'call without an arrowhead',
    diagram: `
      Shop->>Depot: reserve
      Shop->Depot: pack
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'pack reserve ship', at: 'pack' },
    ],
  },
  {
    construct: 'reply',
    diagram: `
      Shop->>Depot: reserve
      Depot-->>Shop: 201
      Shop->>Depot: pack`,
    conforms: [{ run: 'reserve=201 pack' }],
    violates: [
      { fault: 'missing', run: 'reserve=none pack', at: '201' },
      { fault: 'doubled', run: 'reserve=201 reserve=201 pack', at: 'reserve' },
      { fault: 'swapped', run: 'reserve=201(pack)', at: 'pack', elsewhere: { forms: CALLS, at: 'reserve' } },
      { fault: 'wrong status', run: 'reserve=200 pack', at: '201', differences: ['no status'] },
      { fault: 'wrong status', run: 'reserve=503 reserve=201 pack', at: '201', differences: ['retry'] },
      { fault: 'wrong status', run: 'reserve=500 pack', at: '201', elsewhere: { forms: KUBERNETES, at: 'reserve' } },
    ],
  },
  {
    construct: 'reply below an alt',
    diagram: `
      alt in stock
        Shop->>Depot: reserve
      else ready
        Shop->>Depot: pack
      end
      Depot-->>Shop: 201
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve=201 ship' }, { run: 'pack=201 ship' }],
    violates: [
      { fault: 'missing', run: 'reserve=none ship', at: '201' },
      { fault: 'doubled', run: 'reserve=201 reserve=201 ship', at: 'reserve' },
      { fault: 'swapped', run: 'reserve=201(ship)', at: 'ship' },
      { fault: 'wrong status', run: 'reserve=200 ship', at: '201' },
      { fault: 'two branches', run: 'reserve=201 pack=201 ship', at: 'pack' },
    ],
    notIn: { forms: CALLS, reason: 'a reply that ends different calls is listed as not checked' },
  },
  {
    construct: 'reply without an arrowhead',
    diagram: `
      Shop->>Depot: reserve
      Depot-->Shop: 201
      Shop->>Depot: pack`,
    conforms: [{ run: 'reserve=201 pack' }],
    violates: [
      { fault: 'missing', run: 'reserve=none pack', at: '201' },
      { fault: 'doubled', run: 'reserve=201 reserve=201 pack', at: 'reserve' },
      { fault: 'swapped', run: 'reserve=201(pack)', at: 'pack', elsewhere: { forms: CALLS, at: 'reserve' } },
      { fault: 'wrong status', run: 'reserve=500 pack', at: '201', elsewhere: { forms: KUBERNETES, at: 'reserve' } },
    ],
  },
  {
    construct: 'one-way message',
    diagram: `
      Shop->>Depot: reserve
      Shop-)Depot: pack
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'pack reserve ship', at: 'pack' },
    ],
  },
  {
    construct: 'crossed arrow',
    diagram: `
      Shop->>Depot: reserve
      Shop-xDepot: pack
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack=lost ship' }, { run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'pack reserve ship', at: 'pack' },
    ],
  },
  {
    construct: 'self-arrow',
    diagram: `
      Shop->>Depot: reserve
      Shop->>Shop: weigh
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve weigh ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'weigh', differences: ['no internal span', 'inside a component'] },
      { fault: 'doubled', run: 'reserve weigh weigh ship', at: 'weigh', differences: ['inside a component'] },
      { fault: 'swapped', run: 'weigh reserve ship', at: 'weigh', differences: ['inside a component'] },
    ],
  },
  {
    construct: 'bidirectional arrow',
    diagram: `
      Shop->>Depot: reserve
      Shop<<->>Depot: sync
      Shop->>Depot: ship`,
    notIn: {
      forms: KUBERNETES,
      reason: 'No request of a control plane goes in both directions.',
    },
    // In code, the arrows below a call back to Shop are inside that call, which here returns without them.
    conforms: [
      { run: 'reserve sync(sync-back) ship', blockedIn: ['calls without a lock'] },
      { run: 'reserve(sync-back) sync ship', blockedIn: ['calls without a lock'] },
    ],
    violates: [
      { fault: 'missing', run: 'reserve sync ship', at: 'sync', differences: ['early stop'] },
      { fault: 'doubled', run: 'reserve sync(sync-back) sync ship', at: 'sync' },
      { fault: 'swapped', run: 'sync(sync-back) reserve ship', at: 'sync' },
    ],
  },
  {
    construct: 'nested call',
    diagram: `
      Shop->>Bank: charge
      Bank->>Ledger: book
      Ledger-->>Bank: 200
      Bank-->>Shop: 201`,
    conforms: [{ run: 'charge=201(book)' }],
    violates: [
      { fault: 'missing', run: 'charge=201', at: 'book', differences: ['early stop'] },
      { fault: 'doubled', run: 'charge=201(book book)', at: 'book', differences: ['further report'] },
      { fault: 'swapped', run: 'charge=201 book', at: '201' },
      {
        fault: 'wrong status',
        run: 'charge=201(book=500)',
        at: '200',
        differences: ['final error'],
        elsewhere: { forms: KUBERNETES, at: 'book' },
      },
    ],
  },
  {
    construct: 'arrows below "timeout"',
    diagram: `
      Shop->>Depot: reserve
      Shop->>Shop: wait with a timeout
      Shop->>Depot: pack
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve wait pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve wait ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve wait pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'reserve wait ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'arrows below "pressure"',
    diagram: `
      Shop->>Depot: reserve
      Shop->>Shop: wait under pressure
      Shop->>Depot: pack
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve wait pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve wait ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve wait pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'reserve wait ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'arrows below "if"',
    diagram: `
      Shop->>Depot: reserve
      Shop->>Shop: wait if busy
      Shop->>Depot: pack
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve wait pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve wait ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve wait pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'reserve wait ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'status report',
    diagram: `
      Shop->>Depot: ship
      Shop->>Office: report`,
    conforms: [{ run: 'ship report' }],
    violates: [
      { fault: 'missing', run: 'ship', at: 'report', differences: ['early stop'] },
      { fault: 'doubled', run: 'ship report report', at: 'report', differences: ['further report'] },
      { fault: 'swapped', run: 'report ship', at: 'report' },
    ],
  },
  {
    construct: 'read',
    diagram: `
      Shop->>Office: lookup
      Shop->>Depot: ship`,
    conforms: [{ run: 'lookup ship' }],
    violates: [
      {
        fault: 'missing',
        run: 'ship',
        at: 'lookup',
        differences: ['cached read'],
        blockedIn: ['Kubernetes without a binding'],
      },
      { fault: 'doubled', run: 'lookup lookup ship', at: 'lookup', differences: ['further report'] },
      { fault: 'swapped', run: 'ship lookup', at: 'ship' },
    ],
  },
  {
    construct: 'watch event',
    diagram: `
      Shop-)Office: announce
      Shop->>Bank: charge`,
    conforms: [{ run: 'announce charge' }],
    violates: [
      { fault: 'missing', run: 'charge', at: 'announce' },
      { fault: 'doubled', run: 'announce announce charge', at: 'announce', differences: ['further report'] },
      { fault: 'swapped', run: 'charge announce', at: 'charge' },
    ],
  },
];
