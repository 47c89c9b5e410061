/** The commands of each runner. Each project has the tests `stay` and `cancel`, one for each diagram, and `sum`. */
import type { TOOLS } from './tools.ts';

export interface Runner {
  readonly tools: readonly (keyof typeof TOOLS)[];
  readonly layers: readonly string[];
  /** The file with the participants. */
  readonly source: string;
  readonly whole: string;
  /** The output of a run that its cache replays. */
  readonly replayed?: RegExp;
  /** The command that runs one of the three tests. */
  readonly only: (test: string) => string;
  /** Default: one shard for each test. */
  readonly shards?: readonly string[];
  /** An edit after which the test `stay` takes another path, and then skips itself. */
  readonly skip?: readonly [file: string, from: string, to: string];
  /** A command that records nothing, and the flags that the hint must name and that repair it. */
  readonly advice?: { readonly command: string; readonly flags: string };
}

const NODE = { tools: ['node'], layers: ['node'], source: 'packages/stay/bookings.js' } as const;
const JAVA_SOURCE = 'src/main/java/hotel/Bookings.java';
const shardsOf = (command: string): string[] => [1, 2, 3].map((shard) => `${command} --shard=${shard}/3`);
const classOf = (test: string): string => `${test.charAt(0).toUpperCase()}${test.slice(1)}Test`;

export const RUNNERS: Readonly<Record<string, Runner>> = {
  turbo: {
    ...NODE,
    layers: ['node', 'turbo'],
    whole: 'npx turbo run test',
    replayed: /3 cached, 3 total/,
    only: (test) => `npx turbo run test --filter=${test}`,
    advice: { command: 'env TURBO_FORCE=false turbo run test', flags: '--env-mode=loose --force' },
  },
  nx: {
    ...NODE,
    layers: ['node', 'nx'],
    whole: 'npx nx run-many -t test',
    replayed: /3 out of 3 tasks|3\/3 hit/,
    only: (test) => `npx nx test ${test}`,
    advice: { command: 'env NX_SKIP_NX_CACHE=false nx run-many -t test', flags: '--skip-nx-cache' },
  },
  jest: { ...NODE, whole: 'jest', only: (test) => `jest ${test}.test`, shards: shardsOf('jest') },
  vitest: {
    ...NODE,
    whole: 'vitest --globals',
    only: (test) => `vitest --globals ${test}.test`,
    shards: shardsOf('vitest --globals'),
  },
  pytest: {
    tools: ['python'],
    layers: ['python'],
    source: 'bookings.py',
    skip: ['test_stay.py', 'book(2)', 'book(0); __import__("pytest").skip()'],
    whole: 'pytest -n 2',
    only: (test) => `pytest -n 2 -k test_${test}`,
  },
  maven: {
    tools: ['maven'],
    layers: ['java', 'maven'],
    source: JAVA_SOURCE,
    skip: ['src/test/java/hotel/StayTest.java', 'book(2)', 'book(0); org.junit.jupiter.api.Assumptions.abort()'],
    whole: 'mvn package',
    replayed: /Skipping plugin execution \(cached\): surefire:test/,
    only: (test) => `mvn package -Dtest=${classOf(test)}`,
    advice: { command: 'env MAVEN_OPTS= mvn package', flags: '-Dmaven.build.cache.enabled=false' },
  },
  gradle: {
    tools: ['gradle'],
    layers: ['java', 'gradle'],
    source: JAVA_SOURCE,
    whole: 'gradle test --rerun',
    only: (test) => `gradle test --rerun --tests ${classOf(test)}`,
    advice: { command: 'gradle test', flags: '--rerun' },
  },
};
