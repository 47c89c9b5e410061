import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** An example under docs/examples, and the results that it must get. */
export interface Stack {
  readonly name: string;
  /** The diagram's path within the example. */
  readonly diagram: string;
  /** The programs that must be on PATH already. */
  readonly toolchain: readonly string[];
  /** The servers and tools that the runner installs if they are missing. */
  readonly servers: readonly ('postgres' | 'redis-server' | 'traefik' | 'mongod' | 'rabbitmq-server' | 'gradle')[];
  readonly setUp: readonly (readonly string[])[];
  readonly test: readonly string[];
  /** The number of drawn requests that the tests send. */
  readonly requests: number;
  /** The value of BUG, the number of requests that it affects, and the arrow that must be reported for them. */
  readonly bug: { readonly name: string; readonly requests: number; readonly arrow: string };
}

/** The examples that use the real SDKs. */
export const STACKS: readonly Stack[] = [
  {
    name: 'python',
    diagram: 'docs/booking.md',
    toolchain: ['python3'],
    servers: ['postgres', 'redis-server', 'traefik'],
    setUp: [
      ['python3', '-m', 'venv', '.venv'],
      ['pip', 'install', '-r', 'requirements.txt'],
    ],
    test: ['pytest'],
    requests: 6,
    bug: { name: 'n-plus-one', requests: 4, arrow: 'Worker->>Postgres: SELECT tickets' },
  },
  {
    name: 'java',
    diagram: 'docs/order.md',
    toolchain: ['java', 'mvn'],
    servers: ['postgres'],
    setUp: [],
    test: ['mvn', '-q', 'test'],
    requests: 5,
    bug: { name: 'early-publish', requests: 4, arrow: 'Orders-)Kafka: publish order-placed' },
  },
  {
    name: 'go',
    diagram: 'docs/rental.md',
    toolchain: ['go'],
    servers: ['postgres'],
    setUp: [],
    test: ['go', 'test', '-count=1', '.'],
    requests: 5,
    bug: { name: 'late-write', requests: 3, arrow: 'Rentals-->>Rider: 201 Created' },
  },
];

/** A run without the planted bug, or with it. */
export type Variant = 'good' | 'bug';
export const VARIANTS: readonly Variant[] = ['good', 'bug'];

/** The root of the repository. */
export const ROOT = join(import.meta.dirname, '../../..');

/** The path of a stack's diagram in the repository. */
export const diagramPath = (stack: Stack): string => join(ROOT, 'docs/examples', stack.name, stack.diagram);

interface Report {
  readonly specs: readonly {
    readonly arrows: readonly { readonly line: number }[];
    readonly instances: readonly { readonly outcome: string; readonly violations: readonly { arrow?: number }[] }[];
  }[];
}

/** Compares the exit code and output of `asdrawn check --json` with the expected result. Returns the differences. */
export function findDifferences(stack: Stack, variant: Variant, result: { code: number; stdout: string }): string[] {
  const expectedCode = variant === 'good' ? 0 : 1;
  if (result.code !== expectedCode) return [`the exit code is ${result.code}, not ${expectedCode}`];
  const [spec] = (JSON.parse(result.stdout) as Report).specs;
  if (spec === undefined) return ['no diagram was checked'];

  const lines = readFileSync(diagramPath(stack), 'utf8').split('\n');
  const violating = variant === 'good' ? 0 : stack.bug.requests;
  const counts = Object.entries({ conforms: stack.requests - violating, violates: violating }).flatMap(
    ([outcome, expected]) => {
      const actual = spec.instances.filter((instance) => instance.outcome === outcome).length;
      return actual === expected ? [] : [`${actual} instances have the outcome "${outcome}", not ${expected}`];
    },
  );
  const wrongArrows = spec.instances
    .flatMap(({ violations }) => violations)
    .map(({ arrow }) => lines[(spec.arrows[arrow ?? -1]?.line ?? 0) - 1]?.trim() ?? 'no arrow')
    .filter((arrow) => arrow !== stack.bug.arrow);
  return [...counts, ...wrongArrows.map((arrow) => `a violation is reported at: ${arrow}`)];
}
