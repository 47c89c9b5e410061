import { beforeAll, expect, test } from '@jest/globals';
import { check, type Contract } from '../../index.ts';
import { loadSpecs } from './specs.ts';
import { isShippedBinding } from './shipped-specs.ts';
import { withRemarks } from '../../testing/transcripts/verdict-remarks.ts';

let shipped: Contract;
beforeAll(async () => {
  shipped = (await loadSpecs(['specs/create-pod/diagram.txt'], {})).specs[0]!.contract;
});

/** The notes on missing attributes, for a trace that ends after its first request. */
function notes(contract: Contract, more: Record<string, string> = {}): string {
  const attributes = { 'k8s.pod.name': 'web', ...more };
  const label = 'POST /api/v1/namespaces/default/pods';
  const event = { seq: 1, id: 'a', from: 'User', to: 'ApiServer', kind: 'call', label, attributes } as const;
  const { remarks } = withRemarks(
    check(contract, { events: [{ source: 't', line: 1, event }], begun: true, ended: true }),
  );
  return remarks.filter((remark) => remark.includes('` (')).join('\n');
}

test('a shipped binding is not suspected of a typo, but the trace may be', () => {
  expect(notes(shipped)).toBe('');
  expect(notes(shipped, { 'k8s.pod.phse': 'Running' })).toMatch(/^`k8s.pod.phase` .* which has k8s.pod.phse instead$/);
});

test("a user's binding is, but never with another attribute that it reads", () => {
  const { isBindingShipped, ...own } = shipped;
  expect(isBindingShipped).toBe(true);
  expect(notes(own)).toMatch(/`k8s.pod.phase` .* check the name/);
  expect(notes(own)).not.toContain('did you mean k8s.pod.name');
});

test('only the bindings of the Kubernetes diagrams count as shipped', () => {
  expect(isShippedBinding('specs/pod-deletion/diagram.audit.bindings.yaml')).toBe(true);
  expect(isShippedBinding('specs/create-pod/other-names.bindings.yaml')).toBe(false);
  expect(isShippedBinding('nowhere/diagram.bindings.yaml')).toBe(false);
});
