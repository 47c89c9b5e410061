/** What values, constants and conditions mean, as a diagram draws them and as a binding states them. */
import type { Outcome } from '../../../../harness/index.ts';

export type Fields = Readonly<Record<string, string | number | boolean | readonly string[]>>;

/** A `POST` from the shop to the depot, with the fields of the request and of its reply. */
export type Call = readonly [path: string, request?: Fields, reply?: Fields];

/** `blocks` names the kind of a blocking note. */
type Verdict = Extract<Outcome, 'conforms' | 'violates'> | `blocks as ${string}`;

interface ValueRun {
  readonly calls: readonly Call[];
  readonly verdict: Verdict;
  /** With spans and HTTP, a claim blocks if no event has its field. In a log, all but a constant is then prose. */
  readonly inLogs?: Verdict;
}

/** One way to write a meaning. `> x` is a call to the depot, and `< x` its reply. */
export interface Spelling {
  readonly diagram: string;
  readonly binding?: string;
}

export interface ValueMeaning {
  readonly name: string;
  readonly drawn: Spelling;
  /** `{request}` and `{reply}` stand for the prefix of a field in an expression. */
  readonly bound?: Spelling;
  /** The first run is correct. */
  readonly runs: readonly [ValueRun, ...ValueRun[]];
}

const passedOn = (field: string, [same, other]: readonly [string | number, string | number], verdict: Verdict) =>
  [
    {
      calls: [
        ['quote', { [field]: same }],
        ['ship', { [field]: same }],
      ],
      verdict: 'conforms',
    },
    {
      calls: [
        ['quote', { [field]: same }],
        ['ship', { [field]: other }],
      ],
      verdict,
    },
  ] as const;

export const VALUE_TABLE: readonly ValueMeaning[] = [
  {
    name: 'a name',
    drawn: { diagram: '> POST /quote (amount) \n > POST /ship (amount)' },
    runs: [
      ...passedOn('amount', [500, 50_000], 'blocks as changed-value'),
      {
        calls: [
          ['quote', { amount: 500 }],
          ['ship', { amount: '500.00' }],
        ],
        verdict: 'conforms',
      },
    ],
  },
  {
    name: 'a name that must stay the same',
    drawn: { diagram: '> POST /quote (same amount) \n > POST /ship (same amount)' },
    bound: {
      diagram: '> POST /quote (amount) \n > POST /ship (amount)',
      binding: 'parameters: { amount: { same: true } }',
    },
    runs: passedOn('amount', [500, 5], 'violates'),
  },
  {
    name: 'a name that may change',
    drawn: { diagram: '> POST /quote (amount) \n > POST /ship (amount={other})' },
    bound: {
      diagram: '> POST /quote (amount) \n > POST /ship (amount)',
      binding: 'parameters: { amount: { same: false } }',
    },
    runs: passedOn('amount', [500, 5], 'conforms'),
  },
  {
    name: 'a name from a reply',
    drawn: { diagram: '> POST /quote \n < 200 (parcelId) \n > POST /ship (parcelId)' },
    runs: [
      {
        calls: [
          ['quote', {}, { parcelId: 'p1' }],
          ['ship', { parcelId: 'p1' }],
        ],
        verdict: 'conforms',
      },
      {
        calls: [
          ['quote', {}, { parcelId: 'p1' }],
          ['ship', { parcelId: 'p2' }],
        ],
        verdict: 'violates',
      },
    ],
  },
  {
    name: 'a name that an earlier event has without drawing it',
    drawn: { diagram: '> POST /quote \n < 200 \n > POST /ship (net)' },
    runs: [
      {
        calls: [
          ['quote', {}, { net: 3103 }],
          ['ship', { net: 3103 }],
        ],
        verdict: 'conforms',
      },
      { calls: [['quote'], ['ship', { net: 3103 }]], verdict: 'conforms' },
      {
        calls: [
          ['quote', {}, { net: 3103 }],
          ['ship', { net: 310_300 }],
        ],
        verdict: 'blocks as changed-value',
      },
    ],
  },
  {
    name: 'a constant',
    drawn: { diagram: '> POST /quote \n > POST /ship (currency="EUR")' },
    bound: {
      diagram: '> POST /quote \n > POST /ship',
      binding: `messages: { POST /ship: { when: '{request}currency == "EUR"' } }`,
    },
    runs: [
      { calls: [['quote'], ['ship', { currency: 'EUR' }]], verdict: 'conforms' },
      { calls: [['quote'], ['ship', { currency: 'USD' }]], verdict: 'violates' },
    ],
  },
  {
    name: 'a constant in a reply',
    drawn: { diagram: '> POST /quote \n < 200 (stock="held") \n > POST /ship' },
    bound: {
      diagram: '> POST /quote \n < 200 \n > POST /ship',
      binding: `messages: { '200': { when: '{reply}stock == "held"' } }`,
    },
    runs: [
      { calls: [['quote', {}, { stock: 'held' }], ['ship']], verdict: 'conforms' },
      { calls: [['quote', {}, { stock: 'gone' }], ['ship']], verdict: 'violates' },
    ],
  },
  {
    name: 'a bound',
    drawn: { diagram: '> POST /quote \n > POST /ship (weight <= 30)' },
    bound: {
      diagram: '> POST /quote \n > POST /ship',
      binding: `messages: { POST /ship: { when: '{request}weight <= 30' } }`,
    },
    runs: [
      { calls: [['quote'], ['ship', { weight: 30 }]], verdict: 'conforms' },
      { calls: [['quote'], ['ship', { weight: 31 }]], verdict: 'violates' },
    ],
  },
  {
    name: 'an expression',
    drawn: { diagram: '> POST /quote (count) \n < 200 (price) \n > POST /ship (total = count * price)' },
    runs: [
      {
        calls: [
          ['quote', { count: 3 }, { price: 5 }],
          ['ship', { total: 15 }],
        ],
        verdict: 'conforms',
      },
      {
        calls: [
          ['quote', { count: 3 }, { price: 5 }],
          ['ship', { total: 5 }],
        ],
        verdict: 'violates',
      },
    ],
  },
  {
    name: 'a comparison',
    drawn: { diagram: '> POST /quote \n < 200 \n opt price > 1000 \n > POST /insure \n end \n > POST /ship' },
    bound: {
      diagram: '> POST /quote \n < 200 \n opt expensive \n > POST /insure \n end \n > POST /ship',
      binding: `guards: { expensive: { reply: '{reply}price > 1000' } }`,
    },
    runs: [
      { calls: [['quote', {}, { price: 5000 }], ['insure'], ['ship']], verdict: 'conforms' },
      { calls: [['quote', {}, { price: 1000 }], ['ship']], verdict: 'conforms' },
      { calls: [['quote', {}, { price: 5000 }], ['ship']], verdict: 'violates' },
      { calls: [['quote', {}, { price: 20 }], ['insure'], ['ship']], verdict: 'violates' },
    ],
  },
  {
    name: 'an `else` in words',
    drawn: {
      diagram:
        '> POST /quote \n < 200 (score) \n alt score >= 700 \n > POST /ship \n else score too low \n > POST /mail \n end',
    },
    runs: [
      { calls: [['quote', {}, { score: 720 }], ['ship']], verdict: 'conforms' },
      { calls: [['quote', {}, { score: 690 }], ['mail']], verdict: 'conforms' },
      { calls: [['quote', {}, { score: 720 }], ['mail']], verdict: 'violates' },
    ],
  },
  {
    name: 'a boolean',
    drawn: { diagram: '> POST /quote \n < 200 (ready) \n alt ready \n > POST /ship \n else \n > POST /order \n end' },
    bound: {
      diagram: '> POST /quote \n < 200 \n alt in stock \n > POST /ship \n else \n > POST /order \n end',
      binding: `guards: { in stock: { reply: '{reply}ready == true' } }`,
    },
    runs: [
      { calls: [['quote', {}, { ready: true }], ['ship']], verdict: 'conforms' },
      { calls: [['quote', {}, { ready: false }], ['order']], verdict: 'conforms' },
      { calls: [['quote', {}, { ready: false }], ['ship']], verdict: 'violates' },
    ],
  },
  {
    name: 'a list',
    drawn: { diagram: '> POST /quote (parcels) \n loop for each parcel \n > POST /ship (parcel) \n end' },
    runs: [
      {
        calls: [
          ['quote', { parcels: ['x', 'y'] }],
          ['ship', { parcel: 'y' }],
          ['ship', { parcel: 'x' }],
        ],
        verdict: 'conforms',
      },
      {
        calls: [
          ['quote', { parcels: ['x', 'y'] }],
          ['ship', { parcel: 'x' }],
        ],
        verdict: 'violates',
      },
    ],
  },
];

/** The runs in which no event has a field that the diagram needs. A large trace is no case, since its other runs have it. */
export const UNSUPPLIED: readonly ValueMeaning[] = [
  { name: 'a shared name', diagram: '> POST /quote (amount) \n > POST /ship (amount)' },
  {
    name: 'a constant',
    diagram: '> POST /quote \n > POST /ship (currency="EUR")',
    inLogs: 'blocks as unread-value' as const,
  },
  { name: 'a comparison', diagram: '> POST /quote \n opt price > 1000 \n > POST /ship \n end' },
].map(({ name, diagram, inLogs = 'conforms' as const }) => ({
  name: `${name} without its field`,
  drawn: { diagram },
  runs: [{ calls: [['quote'], ['ship']], verdict: 'blocks as unread-value', inLogs }],
}));
