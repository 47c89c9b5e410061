import { expect, test } from '@jest/globals';
import { checked } from '../../testing/report/report-inputs.ts';
import { noRemedyLines, remedyLines } from './remedy-lines.ts';

const spec = { ...checked('sequenceDiagram\nA->>B: x', '').spec, outcome: 'violates', isOfCalls: true } as const;

test('a shortened remedy still says what the lock accepts', () => {
  const steps = ['add a', 'add b', 'add c', 'accept d'];
  const remedy = { rule: 'edit', steps, arrows: [], stopsChecking: [], warnings: [], files: [], diff: '', command: '' };
  expect(remedyLines({ ...spec, remedies: [remedy] }, {})[0]).toBe('remedy: add a; add b; and 1 more; accept d');
});

test('only a complete search says that no edit is known', () => {
  expect(noRemedyLines({ ...spec, remedies: [] }).join()).toContain('no true edit');
  expect(noRemedyLines({ ...spec, remedies: [], isRemedySearchCut: true })).toEqual([]);
  expect(noRemedyLines(spec)).toEqual([]);
});
