import { expect, test } from '@jest/globals';
import { isDiagramInLevel, isInvariantInLevel, isStepInLevel, LEVELS } from './levels.ts';
import type { Step } from './scenario.ts';

test.each<[Step, string]>([
  [{ do: 'create', kind: 'pod', name: 'a' }, 'pod'],
  [{ do: 'settle' }, 'pod'],
  [{ do: 'create', kind: 'replicaset', name: 'a', replicas: 2 }, 'replicaset'],
  [{ do: 'scale', kind: 'deployment', name: 'a', replicas: 2 }, 'deployment'],
  [{ do: 'create', kind: 'pod', name: 'a', cpu: 1 }, 'kubernetes'],
  [{ do: 'delete', kind: 'pod', name: 'a' }, 'kubernetes'],
  [{ do: 'rollout', kind: 'deployment', name: 'a' }, 'kubernetes'],
])('the step %j is first played at the level %s', (step, first) => {
  expect(LEVELS.find((level) => isStepInLevel(step, level))).toBe(first);
});

test('a level has the invariants of the levels before it', () => {
  expect(LEVELS.filter((level) => isInvariantInLevel('no-extra-pods', level))).toEqual(LEVELS.slice(1));
  expect(LEVELS.filter((level) => isInvariantInLevel('containers-stopped', level))).toEqual(['kubernetes']);
});

test("a level leaves out the diagrams above it, but not the user's own", () => {
  const levelsOf = (file: string, name: string): string[] =>
    LEVELS.filter((level) => isDiagramInLevel({ file, name }, level));
  expect(levelsOf('specs/pod-deletion/diagram.mmd', 'diagram.mmd')).toEqual(['kubernetes']);
  expect(levelsOf('diagrams.md', 'k8s-events-seq-simple.md')).toEqual(['deployment', 'kubernetes']);
  expect(levelsOf('docs/mine.mmd', 'mine.mmd')).toEqual(LEVELS);
});
