import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import type { SpecVerdict } from '../../harness/core/verdict/index.ts';
import { recordedLog, verdictOf } from './audit-logs.ts';

const TRIAL = 'tests/operators/planted-bugs';
const textOf = (file: string): string => readFileSync(`${TRIAL}/${file}`, 'utf8');
/** The logs of kopf do not show whose pods it creates. */
const SHARED = 'accept: { shared-event: all }';
const check = (diagram: string, log: string): SpecVerdict =>
  verdictOf(textOf(diagram), recordedLog(`${TRIAL}/logs/${log}.log.gz`), log.startsWith('kopf') ? SHARED : undefined);

test.each([
  ['cache-create', 'go-ok1 go-ok2 go-guide-ok go-finalizer-early', 10],
  ['cache-delete', 'go-ok1 go-ok2 go-guide-ok go-secret-late', 5],
  ['runnerpool', 'kopf-ok1 kopf-ok2 kopf-guide-ok', 13],
])('%s holds in %s', (diagram, logs, checked) => {
  for (const log of logs.split(' ')) {
    const verdict = check(`diagrams/${diagram}.mmd`, log);
    expect([verdict.outcome, verdict.arrows.filter(({ status }) => status === 'conforms').length]).toEqual([
      'conforms',
      checked,
    ]);
  }
});

test.each([
  ['go-secret-late', 'cache-create', 'Create ConfigMap with valkey.conf'],
  ['go-guide-secret-late', 'cache-create', 'Create ConfigMap with valkey.conf'],
  ['go-ready-early', 'cache-create', 'Create warm-up Job'],
  ['go-finalizer-early', 'cache-delete', 'Remove finalizer'],
  ['kopf-policy-late', 'runnerpool', 'create runner Pod'],
  ['kopf-active-early', 'runnerpool', 'create runner Pod'],
  ['kopf-secret-first', 'runnerpool', 'delete runner Pod'],
  ['kopf-guide-secret-first', 'runnerpool', 'delete runner Pod'],
])('%s violates %s at "%s"', (log, diagram, text) => {
  const verdict = check(`diagrams/${diagram}.mmd`, log);
  const first = verdict.instances.flatMap(({ violations }) => violations.slice(0, 1));
  expect(new Set(first.map(({ arrow }) => verdict.arrows[Number(arrow)]?.text))).toEqual(new Set([text]));
  expect(JSON.stringify(verdict)).not.toMatch(/PLUMWALRUS|MANGOBADGER/);
});

/** These are false only in a watch event or in the type of a Secret, which are not checked. */
const UNCHECKED = ['f9.mmd', 'f14.mmd'];

test.each(readdirSync(`${TRIAL}/variants`).filter((file) => !UNCHECKED.includes(file)))(
  '%s passes only if it is true',
  (file) => {
    const log = textOf(`variants/${file}`).includes('kopf') ? 'kopf-ok1' : 'go-guide-ok';
    const { outcome, settlement } = check(`variants/${file}`, log);
    // One true arrow of t11 is not in the vocabulary, so its request counts as undrawn.
    if (file === 't11.mmd') expect(settlement?.lines.join()).toMatch(/unread-arrow.*closed: false$/);
    // t7 draws 3 replicas as an example, but its log also has StatefulSets with 1 and 2.
    else if (file === 't7.mmd') expect(outcome).toBe('inconclusive');
    else expect(outcome === 'conforms').toBe(file.startsWith('t'));
  },
);

test('t7.mmd passes if it names no count of replicas', () => {
  const text = textOf('variants/t7.mmd').replace('3 replicas', 'N replicas');
  expect(verdictOf(text, recordedLog(`${TRIAL}/logs/go-guide-ok.log.gz`)).outcome).toBe('conforms');
});

test("the Go operator's test has the settings of the guide", () => {
  const guide = readFileSync('docs/kubernetes/operators.md', 'utf8').replaceAll('website-', 'cache-');
  // The third block is for tests without a manager.
  const blocks = guide.match(/(?<=```go)[^`]+/g)?.slice(0, 2) ?? [];
  expect(blocks).toHaveLength(2);
  for (const block of blocks) expect(textOf('go/suite_test.go').replace(/\s/g, '')).toContain(block.replace(/\s/g, ''));
});
