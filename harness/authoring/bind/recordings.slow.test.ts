import { createReadStream, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { check } from '../../checking/driver/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { readDocument } from '../../notations/index.ts';
import { holdsSpans, readSpans, traceOfSpans } from '../../sources/span-files/index.ts';
import { judge, plantFaults } from '../strength/index.ts';
import { caseCount, isDeepRun } from '../../testing/index.ts';
import { correctRecordings } from '../../extras/spans/testing/mutants/recordings.ts';
import { withNonsense } from '../testing/nonsense.ts';
import type { Trace } from '../../core/trace/index.ts';
import { firstBinding } from './index.ts';

const inputOf = (name: string) => ({ name, read: () => createReadStream(name) });
const spansOf = async (name: string) => (await readSpans(inputOf(name))).value;
const diagramOf = (file: string) => readDocument(readFileSync(file, 'utf8'), basename(file)).value[0]!;

function bind(diagram: Diagram, sample: Trace) {
  const binding = firstBinding(diagram, sample);
  return { ...binding, contract: compileContract(diagram, readBinding(binding.text, 'bound.yaml').value).value };
}

describe('the unedited binding accepts the sample, and reports each bug at its arrow', () => {
  test.each([
    ['documents', /UPDATE documents: .*trace of its own.*REVIEW: no fault/, { 'no-unlock': 26, 'double-upload': 21 }],
    ['trips', /"RunActivity:charge_card"/, { 'retry-charges-twice': 19, 'no-hotel-compensation': 29 }],
    ['airline', /handoff: invoke_agent Booking Agent/, { 'wrong-agent': 13 }],
    ['proofs', /body\.token_type == "DPoP"/, { 'no-proof-token': 5, 'no-proof-resource': 7 }],
    ['photos', /^(?![^]*unordered:)/, { 'no-job': 5 }],
    ['visits', /^(?![^]*join:)/, { 'no-charge': 4 }],
    ['sessions', /Keeper: \[ ?vault.v1.Sessions, vault.v1.Secrets/, { 'no-close': 7 }],
  ])('%s', async (system, entry, bugs) => {
    const path = (file: string) => join(import.meta.dirname, 'testdata', system, file);
    const { text, sample, contract } = bind(
      diagramOf(path('diagram.mmd')),
      traceOfSpans(await spansOf(path('good.jsonl.gz'))),
    );
    expect(text).toMatch(entry);
    expect(sample?.outcome).toBe('conforms');
    for (const [bug, line] of Object.entries(bugs)) {
      const { instances, arrows } = check(contract, traceOfSpans(await spansOf(path(`bug-${bug}.jsonl.gz`))));
      expect(instances.map(({ violations }) => arrows[violations[0]?.arrow ?? -1]?.line)).toContain(line);
    }
  });
});

test("a click that sends no request is left out, but a browser's missing request is not", async () => {
  const sample = traceOfSpans(
    await spansOf(join(import.meta.dirname, '../../extras/spans/exchanges/testdata/flows/code-login/good.har.gz')),
  );
  const withStep = (label: string) => {
    const arrows = [label, 'GET /login', 'GET /callback'].map((text) => `U->>Client: ${text}`);
    return bind(
      readDocument(['sequenceDiagram', 'participant U as 浏览器', ...arrows].join('\n'), 'login.mmd').value[0]!,
      sample,
    );
  };
  expect(withStep('GET /terms').sample?.outcome).toBe('violates');
  const click = withStep('点 "企业 CAS 登录"');
  expect(click.text).toMatch(/happens inside the browser.*REVIEW/);
  expect(click.sample?.outcome).toBe('conforms');
});

test('labels without a known word are mapped by their ends, nesting and order', async () => {
  const path = (file: string) => join(import.meta.dirname, '../../extras/spans/testdata/rentals', file);
  const { sample, contract } = bind(
    withNonsense(diagramOf(path('prose.md'))),
    traceOfSpans(await spansOf(path('good.jsonl.gz'))),
  );
  expect(sample?.outcome).toBe('conforms');
  expect(check(contract, traceOfSpans(await spansOf(path('bug-swap.jsonl.gz')))).outcome).toBe('violates');
});

test('if a sample conforms without a binding, it does so with the inferred one, which catches the same faults', async () => {
  const all = correctRecordings().filter(({ trace }) => !trace.includes('300'));
  const chosen = isDeepRun
    ? all
    : (await fc.sample(fc.shuffledSubarray(all, { minLength: 20, maxLength: 20 }), { seed: 49, numRuns: 1 }))[0]!;
  let [samples, faults] = [0, 0];
  for (const [seed, { name, spec, trace }] of chosen.entries()) {
    if (!(await holdsSpans(inputOf(trace)))) continue;
    const [diagram, spans] = [diagramOf(spec), await spansOf(trace)];
    const ids = [...new Set(spans.map(({ traceId }) => traceId))];
    const subsets = await fc.sample(fc.subarray(ids, { minLength: 1 }), { seed, numRuns: caseCount(1, 2) });
    for (const kept of isDeepRun ? [ids, ...subsets] : subsets) {
      const sample = traceOfSpans(spans.filter(({ traceId }) => kept.includes(traceId)));
      const plain = compileContract(diagram, []).value;
      if (check(plain, sample).outcome !== 'conforms') continue;
      const { contract } = bind(diagram, sample);
      const planting = plantFaults(diagram, [plain], sample);
      const { caught } = judge(plain, planting);
      const lost = judge(contract, { ...planting, faults: caught }).missed.map(({ kind, arrow }) => `${kind} ${arrow}`);
      expect({ name, seed, outcome: check(contract, sample).outcome, lost }).toEqual({
        name,
        seed,
        outcome: 'conforms',
        lost: [],
      });
      samples += 1;
      faults += caught.length;
    }
  }
  expect(samples).toBeGreaterThanOrEqual(8);
  expect(faults).toBeGreaterThan(2 * samples);
}, 600_000);
