/**
 * The conformance levels of a control plane. Each adds diagrams, operations and invariants to the one before. The first
 * three ask only for what the diagrams draw, and whatever they do not list belongs to `kubernetes`.
 */
import type { InvariantName, NotChecked } from './invariant-table.ts';
import type { Kind, Step } from './scenario.ts';

/** In ascending order. */
export const LEVELS = ['pod', 'replicaset', 'deployment', 'kubernetes'] as const;
export type Level = (typeof LEVELS)[number];

/** What a level adds to the one before. */
export interface LevelRow {
  /** What a control plane must do to reach the level. It completes "the level needs …". */
  readonly needs: string;
  readonly kinds: readonly Kind[];
  /** The steps, which apply to the kinds of this level and of those before it. */
  readonly operations: readonly Step['do'][];
  /** Each diagram's file under `specs`, or its name if the file has several. */
  readonly diagrams: readonly string[];
  readonly invariants: readonly InvariantName[];
}

export const LEVEL_TABLE: Readonly<Record<Level, LevelRow>> = {
  pod: {
    needs: 'a pod that is stored, bound to a node, started and reported as Running',
    kinds: ['pod'],
    operations: ['create', 'await', 'settle', 'wait', 'pause', 'resume'],
    diagrams: ['create-pod/diagram.txt'],
    invariants: [
      'accepts-requests',
      'settles',
      'no-lost-update',
      'replicas-running',
      'containers-match',
      'bound-once',
      'owned-objects-kept',
      'pod-moves-forward',
      'pod-status-true',
      'one-container',
      'containers-kept',
      'failures-respected',
      'writes-match-requests',
      'node-matches',
      'image-matches',
      'container-id-matches',
      'status-names-container',
    ],
  },
  replicaset: {
    needs: 'a ReplicaSet controller that creates and deletes pods until their number is right, also after scaling',
    kinds: ['replicaset'],
    operations: ['scale'],
    diagrams: ['k8s-event-seq-complicate.md'],
    invariants: ['no-extra-pods', 'replicas-bounded', 'selector-matches', 'counts-match'],
  },
  deployment: {
    needs: 'Deployments that can be created and scaled, and a kubelet that pulls the image',
    kinds: ['deployment'],
    operations: [],
    diagrams: ['k8s-events-seq-simple.md', 'pod-scheduling/steps.md'],
    invariants: ['status-accurate', 'revisions-tracked', 'generations-count', 'rollout-surge'],
  },
  kubernetes: {
    needs: 'namespaces, deletion in two steps, garbage collection and, for fuzz, rollouts and evictions',
    kinds: [],
    operations: [],
    diagrams: ['pod-deletion/diagram.mmd'],
    invariants: [],
  },
};

/** The fields of a step below `kubernetes`. Any other, such as `cpu`, asks for behavior that no diagram draws. */
const PLAIN_FIELDS = ['do', 'kind', 'name', 'replicas', 'pods', 'running', 'ms', 'component'];

/** The level and those before it. */
export const levelsUpTo = (level: Level): readonly Level[] => LEVELS.slice(0, LEVELS.indexOf(level) + 1);

const isListed = (level: Level | undefined, isInRow: (row: LevelRow) => boolean): boolean =>
  level === undefined || level === 'kubernetes' || levelsUpTo(level).some((one) => isInRow(LEVEL_TABLE[one]));

/** Whether the level has objects of this kind. */
export const isKindInLevel = (kind: string, level?: Level): boolean =>
  isListed(level, ({ kinds }) => kinds.some((one) => one === kind));

/** Whether a run at this level may play the step. */
export function isStepInLevel(step: Step, level: Level): boolean {
  if (level === 'kubernetes') return true;
  return (
    isListed(level, ({ operations }) => operations.includes(step.do)) &&
    (!('kind' in step) || isKindInLevel(step.kind, level)) &&
    Object.entries(step).every(([field, value]) => value === undefined || PLAIN_FIELDS.includes(field))
  );
}

/** Whether a run at this level checks the invariant. */
export const isInvariantInLevel = (name: string, level?: Level): boolean =>
  isListed(level, ({ invariants }) => invariants.some((one) => one === name));

/** Whether a run at this level checks the diagram. One that the table does not list is the user's own, and is checked. */
export function isDiagramInLevel(
  { file, name }: { readonly file: string; readonly name: string },
  level: Level,
): boolean {
  const stemOf = (path: string): string => `/${path.replaceAll('\\', '/').replace(/\.[^/]*$/, '')}`;
  const isSame = (diagram: string): boolean => diagram === name || stemOf(file).endsWith(stemOf(diagram));
  return !LEVELS.slice(LEVELS.indexOf(level) + 1).some((above) => LEVEL_TABLE[above].diagrams.some(isSame));
}

/** Leaves out the checks above the level. The name of a partial check, such as `a part of node-matches`, ends in its invariant. */
export const checksInLevel = (checks: readonly NotChecked[], level?: Level): readonly NotChecked[] =>
  checks.filter(({ name }) => isInvariantInLevel(name.replace(/^.* /, ''), level));
