// Sources and pages describe today's product. Only the changelog and the readers of stored files know earlier releases.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';

/** The readers of stored files, each with what it reads. */
const READERS: Readonly<Record<string, string>> = {
  'harness/cli/gate/own-outputs.ts': 'HTML reports, which a new run replaces',
  'harness/cli/shards/align-results.ts': 'the contracts in saved results',
  'harness/cli/shards/stored-results.ts': 'saved results',
  'harness/core/base/text/index.ts': 'the names of diagrams in locks, bindings and configs',
  'harness/extras/calls/checker/resolve/narrowing.ts': 'recordings of calls',
  'harness/extras/calls/lock-entries/migrate.ts': 'locks',
  'harness/extras/spans/conventions/stream.ts': 'recordings of WebSockets',
  'harness/extras/spans/exchanges/gaps.ts': 'recordings of the proxy',
};

const BY_NUMBER = /\b(?:releases?|up to|of version)\s+0\.\d|(?<![\w.@-])0\.(?:[1-9]|10)\.0(?!\.\d)/i;
const IN_WORDS =
  /\b(?:earlier|older|previous|former)\s+(?:releases?\b(?! of [A-Z])|versions?\s+(?:drew|of\s+`?(?:asdrawn|record))|`record`)/i;

/** These pages state what a release promises to the users of another. */
const PROMISES = ['docs/guides/upgrading.md', 'docs/CONTRIBUTING.md'];

/** The tests of the readers are left out with all other tests. */
const FILES = globSync(
  ['README.md', 'action.yml', '{harness,reference-impl,bench,docs,specs}/**/*.{md,ts,mts,cts,mjs,py,java}'],
  { exclude: ['**/*.test.ts', '**/{testdata,node_modules}/**', 'docs/examples/**'] },
);

/** A comment may wrap in the middle of a phrase. */
const unwrapped = (file: string): string => readFileSync(file, 'utf8').replace(/\n *(?:\*|\/\/) /g, ' ');

function mentionsRelease(file: string): boolean {
  const text = unwrapped(file);
  return BY_NUMBER.test(text) || (IN_WORDS.test(text) && !PROMISES.includes(file));
}

test('only the readers of stored files mention an earlier release', () => {
  expect(FILES.filter(mentionsRelease).sort()).toEqual(Object.keys(READERS));
});
