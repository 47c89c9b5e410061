import { CALLS, KUBERNETES } from '../form-names.ts';
import type { Meaning } from '../types.ts';

const notIn = { forms: [...CALLS, ...KUBERNETES], reason: 'their participants have no members' };

/** What a diagram means if a participant has members. Every run has the same three. */
export const REPLICAS: readonly Meaning[] = [
  {
    construct: 'fan-out',
    diagram: `
      loop for each depot
        Shop->>Depot: reserve
        Depot-->>Shop: reserved
      end
      loop for each depot
        Shop->>Depot: pack
      end
      Shop->>Bank: charge`,
    conforms: [{ run: 'reserve@1(reserve@2(reserve@3)) pack@3 pack@1 pack@2 charge' }],
    violates: [
      { fault: 'missing', run: 'reserve@1 reserve@2 reserve@3 pack@1 pack@2 charge', at: 'pack' },
      { fault: 'doubled', run: 'reserve@1 reserve@2 reserve@3 pack@1 pack@2 pack@3 pack@1 charge', at: 'pack' },
      { fault: 'swapped', run: 'reserve@1 reserve@2 reserve@3(pack@1) pack@2 pack@3 charge', at: 'pack' },
      { fault: 'swapped', run: 'reserve@1 reserve@2 reserve@3 pack@1 pack@2 charge pack@3', at: 'charge' },
    ],
    notIn,
  },
  {
    construct: 'fan-out in turn',
    diagram: `
      loop for each depot, one at a time
        Shop->>Depot: reserve
        Depot-->>Shop: reserved
      end
      Shop->>Bank: charge`,
    conforms: [{ run: 'reserve@2 reserve@3 reserve@1 charge' }],
    violates: [
      { fault: 'missing', run: 'reserve@1 reserve@2 reserve@3', at: 'charge' },
      { fault: 'doubled', run: 'reserve@1 reserve@2 reserve@3 reserve@1 charge', at: 'reserve' },
      { fault: 'swapped', run: 'reserve@1 reserve@2(reserve@3) charge', at: 'reserve' },
    ],
    notIn,
  },
  {
    construct: 'fan-out until a majority',
    diagram: `
      loop for each depot, until a majority
        Shop->>Depot: reserve
        Depot-->>Shop: reserved
      end
      Shop->>Bank: charge`,
    conforms: [
      { run: 'reserve@1 reserve@2 reserve@3 charge' },
      { run: 'reserve@1 reserve@2 reserve@3(charge)' },
      { run: 'reserve@1 reserve@2 charge reserve@3' },
      { run: 'reserve@1=lost reserve@2 reserve@3 charge' },
      { run: 'reserve@1 reserve@2=none reserve@3 charge' },
      // No arrow draws the error.
      { run: 'reserve@1 reserve@2 reserve@3=503 charge', blockedIn: 'all' },
    ],
    violates: [
      { fault: 'missing', run: 'reserve@1 reserve@2=lost reserve@3=none charge', at: 'charge' },
      { fault: 'missing', run: 'reserve@1 reserve@2=503 reserve@3=503 charge', at: 'charge' },
      { fault: 'doubled', run: 'reserve@1 reserve@1 reserve@2 reserve@3 charge', at: 'reserve' },
      { fault: 'swapped', run: 'reserve@1 reserve@2(reserve@3(charge))', at: 'charge' },
    ],
    notIn,
  },
  {
    construct: 'counted branch',
    diagram: `
      loop for each depot
        Shop->>Depot: reserve
        alt in stock
          Depot-->>Shop: 201 Created
        else
          Depot-->>Shop: 409 Conflict
        end
      end
      alt all sent Created
        Shop->>Bank: charge
      else
        Shop->>Bank: refund
      end`,
    conforms: [
      { run: 'reserve@1=201(reserve@2=201) reserve@3=201 charge' },
      { run: 'reserve@1=409 reserve@2=201(reserve@3=201(refund))' },
    ],
    violates: [
      { fault: 'missing', run: 'reserve@1=201 reserve@2=201 reserve@3=201', at: 'charge' },
      { fault: 'doubled', run: 'reserve@1=201 reserve@2=201 reserve@3=201 charge charge', at: 'charge' },
      { fault: 'swapped', run: 'reserve@1=201 reserve@2=201 reserve@3=201(charge)', at: 'charge' },
      { fault: 'wrong status', run: 'reserve@1=201 reserve@2=409 reserve@3=201 charge', at: 'charge' },
    ],
    notIn,
  },
  {
    construct: 'one of many',
    diagram: `
      Shop->>Depot: reserve
      Shop->>Depot: pack`,
    conforms: [{ run: 'reserve@1 pack@1' }, { run: 'reserve@3 pack@3' }],
    violates: [
      { fault: 'missing', run: 'reserve@2', at: 'pack' },
      { fault: 'missing', run: 'reserve@2 pack@1', at: 'pack' },
      { fault: 'doubled', run: 'reserve@2 reserve@1 pack@2', at: 'reserve' },
      { fault: 'swapped', run: 'pack@2 reserve@2', at: 'pack' },
    ],
    notIn,
  },
];
