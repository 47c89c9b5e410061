/** The recorded systems that the OTLP benchmark scales up. Paths are relative to the repository. */

export interface Recording {
  readonly file: string;
  /** The requests that the system's diagram covers. Health checks and other background traffic are not counted. */
  readonly requests: number;
  readonly violating: number;
}

export interface System {
  readonly diagram: string;
  readonly correct: Recording;
  /** A shorter correct recording for the start-up row, if `correct` is too long for it. */
  readonly short?: Recording;
  readonly bugs: readonly Recording[];
  /** The participants that other diagrams of this system would also show. */
  readonly participants: Readonly<Record<'user' | 'entry' | 'service' | 'database', string>>;
  /** Recorded calls that other flows would also make. */
  readonly sharedCalls: readonly string[];
}

const SHOP = 'harness/extras/spans/testdata/shop';
const TICKETS = 'harness/extras/spans/testdata/tickets';
const STACKS = 'tests/extras/stacks/recordings';

export const SHOP_SPEC = `${SHOP}/technical.mmd`;

const recording = (path: string, requests: number, violating = 0): Recording => ({
  file: `${path}.jsonl.gz`,
  requests,
  violating,
});

export const SYSTEMS: Readonly<Record<string, System>> = {
  shop: {
    diagram: SHOP_SPEC,
    correct: recording(`${SHOP}/good-300`, 300),
    short: recording(`${SHOP}/good`, 20),
    bugs: [recording(`${SHOP}/bug-double-charge`, 20, 5), recording(`${SHOP}/bug-swapped-order`, 20, 5)],
    participants: { user: 'Client', entry: 'Gateway', service: 'Orders', database: 'Postgres' },
    sharedCalls: ['Orders->>Payments: POST /charges', 'Orders->>Postgres: UPDATE orders'],
  },
  tickets: {
    diagram: `${TICKETS}/technical.mmd`,
    correct: recording(`${TICKETS}/good`, 15),
    bugs: [
      recording(`${TICKETS}/bug-double-charge`, 15, 10),
      recording(`${TICKETS}/bug-skipped-invalidation`, 15, 10),
      recording(`${TICKETS}/bug-wrong-status`, 15, 10),
    ],
    participants: { user: 'Client', entry: 'Bookings', service: 'Payments', database: 'Postgres' },
    sharedCalls: ['Bookings->>Redis: GET session:{token}', 'Payments->>Postgres: INSERT charges'],
  },
  java: {
    diagram: 'docs/examples/java/docs/order.md',
    correct: recording(`${STACKS}/java-good`, 5),
    bugs: [recording(`${STACKS}/java-bug`, 5, 4)],
    participants: { user: 'Customer', entry: 'Orders', service: 'Shipping', database: 'PostgreSQL' },
    sharedCalls: ['Orders->>PostgreSQL: SELECT products', 'Shipping->>PostgreSQL: INSERT shipments'],
  },
};
