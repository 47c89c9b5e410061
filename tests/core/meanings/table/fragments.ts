import type { Meaning } from '../types.ts';

/** What each fragment means. */
export const FRAGMENTS: readonly Meaning[] = [
  {
    construct: 'alt',
    diagram: `
      alt in stock
        Shop->>Depot: reserve
        Shop->>Depot: pack
      else ready
        Shop->>Depot: ship
      end`,
    conforms: [{ run: 'reserve pack' }, { run: 'ship' }],
    violates: [
      { fault: 'missing', run: 'reserve', at: 'pack', differences: ['early stop'] },
      { fault: 'missing', run: '', at: 'reserve', differences: ['early stop'] },
      { fault: 'doubled', run: 'reserve pack pack', at: 'pack' },
      { fault: 'swapped', run: 'pack reserve', at: 'pack' },
      { fault: 'two branches', run: 'reserve pack ship', at: 'ship' },
    ],
  },
  {
    construct: 'alt on a status',
    diagram: `
      Shop->>Depot: reserve
      Depot-->>Shop: 201 or 202
      alt 201 Created
        Shop->>Depot: pack
      else 202 Accepted
        Shop->>Depot: ship
      end`,
    conforms: [{ run: 'reserve=201 pack' }, { run: 'reserve=202 ship' }],
    violates: [
      { fault: 'missing', run: 'reserve=201', at: 'pack', differences: ['early stop'] },
      { fault: 'doubled', run: 'reserve=201 pack pack', at: 'pack' },
      { fault: 'swapped', run: 'pack reserve=201', at: 'pack' },
      { fault: 'wrong status', run: 'reserve=202 pack', at: 'pack', differences: ['no status'] },
      { fault: 'two branches', run: 'reserve=201 pack ship', at: 'ship' },
    ],
  },
  {
    construct: 'opt',
    diagram: `
      opt in stock
        Shop->>Depot: reserve
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }, { run: 'ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'missing', run: 'pack ship', at: 'reserve' },
      { fault: 'doubled', run: 'reserve pack reserve pack ship', at: 'reserve' },
      { fault: 'swapped', run: 'pack reserve ship', at: 'pack' },
      { fault: 'swapped', run: 'ship reserve pack', at: 'reserve' },
    ],
  },
  {
    construct: 'loop',
    diagram: `
      loop while items remain
        Shop->>Depot: reserve
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack reserve pack ship' }, { run: 'reserve pack ship' }, { run: 'ship' }],
    violates: [
      { fault: 'missing', run: 'reserve pack reserve ship', at: 'pack' },
      // The second `pack` is an iteration without its `reserve`.
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'reserve' },
      { fault: 'swapped', run: 'pack reserve ship', at: 'pack' },
      { fault: 'swapped', run: 'reserve pack ship reserve pack', at: 'reserve' },
    ],
  },
  {
    construct: 'loop 3 times',
    diagram: `
      Shop->>Depot: reserve
      loop 3 times
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack pack pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'wrong count', run: 'reserve pack ship', at: 'pack' },
      { fault: 'wrong count', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'wrong count', run: 'reserve pack pack pack pack ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack pack pack ship ship', at: 'ship' },
      { fault: 'swapped', run: 'reserve pack pack ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'loop up to',
    diagram: `
      Shop->>Depot: reserve
      loop up to 2 times
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack pack ship' }, { run: 'reserve pack ship' }, { run: 'reserve ship' }],
    violates: [
      { fault: 'missing', run: 'pack pack ship', at: 'reserve' },
      { fault: 'wrong count', run: 'reserve pack pack pack ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve reserve pack ship', at: 'reserve' },
      { fault: 'swapped', run: 'reserve pack ship pack', at: 'pack' },
    ],
  },
  {
    construct: 'loop 1 or more',
    diagram: `
      Shop->>Depot: reserve
      loop 1 or more times
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack pack ship' }, { run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'pack pack ship', at: 'reserve' },
      { fault: 'wrong count', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve reserve pack ship', at: 'reserve' },
      { fault: 'swapped', run: 'reserve pack ship pack', at: 'pack' },
    ],
  },
  {
    construct: 'par',
    diagram: `
      par
        Shop->>Depot: reserve
        Shop->>Depot: pack
      and
        Shop->>Depot: ship
      end`,
    conforms: [{ run: 'reserve pack ship' }, { run: 'reserve ship pack' }, { run: 'ship reserve pack' }],
    violates: [
      { fault: 'missing', run: 'reserve pack', at: 'ship', differences: ['early stop'] },
      { fault: 'missing', run: 'pack ship', at: 'reserve' },
      { fault: 'doubled', run: 'reserve ship pack ship', at: 'ship' },
      { fault: 'swapped', run: 'pack ship reserve', at: 'pack' },
    ],
  },
  {
    construct: 'arrow below par',
    diagram: `
      par
        Shop->>Depot: reserve
      and
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }, { run: 'pack reserve ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack ship ship', at: 'ship' },
      { fault: 'swapped', run: 'reserve ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'break',
    diagram: `
      break sold out
        Shop->>Depot: reserve
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack' }, { run: 'ship' }],
    violates: [
      { fault: 'missing', run: 'reserve', at: 'pack', differences: ['early stop'] },
      { fault: 'doubled', run: 'reserve pack pack', at: 'pack' },
      { fault: 'swapped', run: 'pack reserve', at: 'pack' },
      { fault: 'after break', run: 'reserve pack ship', at: 'ship' },
    ],
  },
  {
    construct: 'break with only a report',
    diagram: `
      Shop->>Depot: reserve
      break sold out
        Shop->>Office: inform
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve inform' }, { run: 'reserve ship' }],
    violates: [
      { fault: 'missing', run: 'ship', at: 'reserve' },
      { fault: 'doubled', run: 'reserve reserve inform', at: 'reserve' },
      { fault: 'swapped', run: 'ship reserve', at: 'ship' },
      { fault: 'after break', run: 'reserve inform ship', at: 'ship', differences: ['any report'] },
    ],
  },
  {
    construct: 'break in a loop',
    diagram: `
      loop while items remain
        Shop->>Depot: reserve
        break the box is full
          Shop->>Depot: pack
        end
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve reserve pack ship' }, { run: 'reserve reserve ship' }, { run: 'ship' }],
    violates: [
      { fault: 'missing', run: 'reserve pack', at: 'ship', differences: ['early stop'] },
      { fault: 'missing', run: 'pack ship', at: 'reserve' },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'reserve ship pack', at: 'pack' },
      { fault: 'after break', run: 'reserve pack reserve ship', at: 'reserve' },
    ],
  },
  {
    construct: 'critical',
    diagram: `
      critical
        Shop->>Depot: reserve
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'reserve ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'critical with option',
    diagram: `
      critical
        Shop->>Depot: reserve
        Shop->>Depot: pack
      option the box is ready
        Shop->>Depot: ship
      end`,
    conforms: [{ run: 'reserve pack' }, { run: 'reserve ship' }, { run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'pack', at: 'reserve' },
      { fault: 'doubled', run: 'reserve pack ship ship', at: 'ship' },
      { fault: 'swapped', run: 'pack reserve', at: 'pack' },
    ],
  },
  {
    construct: 'critical in par',
    diagram: `
      par
        critical
          Shop->>Depot: reserve
          Shop->>Depot: pack
        end
      and
        Shop->>Depot: ship
      end`,
    conforms: [{ run: 'reserve pack ship' }, { run: 'ship reserve pack' }],
    violates: [
      { fault: 'missing', run: 'ship pack', at: 'reserve' },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'reserve ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'rect',
    diagram: `
      Shop->>Depot: reserve
      rect rgb(240, 240, 240)
        Shop->>Depot: pack
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'pack reserve ship', at: 'pack' },
    ],
  },
  {
    construct: 'alt in a loop',
    diagram: `
      loop 2 times
        alt loose
          Shop->>Depot: reserve
        else boxed
          Shop->>Depot: pack
        end
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }, { run: 'pack pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve pack', at: 'ship', differences: ['early stop'] },
      { fault: 'wrong count', run: 'reserve ship', at: 'reserve' },
      { fault: 'wrong count', run: 'reserve pack reserve ship', at: 'reserve' },
      { fault: 'doubled', run: 'reserve pack ship ship', at: 'ship' },
      { fault: 'swapped', run: 'ship reserve pack', at: 'ship' },
    ],
  },
  {
    construct: 'loop in opt',
    diagram: `
      opt in stock
        Shop->>Depot: reserve
        loop 2 times
          Shop->>Depot: pack
        end
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack pack ship' }, { run: 'ship' }],
    violates: [
      { fault: 'missing', run: 'pack pack ship', at: 'reserve' },
      { fault: 'wrong count', run: 'reserve pack ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve reserve pack pack ship', at: 'reserve' },
      { fault: 'swapped', run: 'pack reserve pack ship', at: 'pack' },
    ],
  },
  {
    construct: 'break in opt',
    diagram: `
      opt in stock
        Shop->>Depot: reserve
        break damaged
          Shop->>Depot: pack
        end
      end
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack' }, { run: 'reserve ship' }, { run: 'ship' }],
    violates: [
      { fault: 'missing', run: 'pack', at: 'reserve' },
      { fault: 'doubled', run: 'reserve reserve ship', at: 'reserve' },
      { fault: 'swapped', run: 'pack reserve', at: 'pack' },
      { fault: 'after break', run: 'reserve pack ship', at: 'ship' },
    ],
  },
  {
    construct: 'create and destroy',
    diagram: `
      create participant Depot
      Shop->>Depot: reserve
      Shop->>Depot: pack
      destroy Depot
      Shop->>Depot: ship`,
    conforms: [{ run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack ship ship', at: 'ship' },
      { fault: 'swapped', run: 'pack reserve ship', at: 'pack' },
      { fault: 'swapped', run: 'reserve ship pack', at: 'ship' },
    ],
  },
  {
    construct: 'ref',
    diagram: `
      Shop->Depot: reserve
      ref over Shop : Part
      Shop->Depot: ship`,
    part: 'Shop->Depot: pack',
    conforms: [{ run: 'reserve pack ship' }],
    violates: [
      { fault: 'missing', run: 'reserve ship', at: 'pack' },
      { fault: 'doubled', run: 'reserve pack pack ship', at: 'pack' },
      { fault: 'swapped', run: 'pack reserve ship', at: 'pack' },
    ],
  },
];
