/** The arrows that mean something else in the situation that their diagram names. */
import type { Meaning } from './label-types.ts';

interface Row {
  readonly situations: readonly string[];
  readonly applies: (meaning: Meaning) => boolean;
  readonly reading: Partial<Meaning>;
}

const outside = (reason: string): Partial<Meaning> => ({ action: undefined, reason });

const ROWS: readonly Row[] = [
  {
    situations: ['rollback', 'restart'],
    applies: ({ from, noun, action }) => `${from.role} ${action} ${noun}` === 'user update deployments',
    reading: { action: 'set image', change: 'image' },
  },
  {
    // It gives the earlier ReplicaSet a new revision.
    situations: ['rollback'],
    applies: ({ noun, action }) => `${action} ${noun}` === 'update replicasets',
    reading: { side: 'new' },
  },
  {
    situations: ['pressure'],
    applies: ({ action, words, phase }) => action === 'update status' && phase === undefined && /pressure/.test(words),
    reading: outside('the flows of nodes are not followed'),
  },
  {
    // A controller with one job, such as that of ReplicaSets, manages a kind of object.
    situations: ['lost'],
    applies: ({ from, noun, action }) =>
      from.manages === undefined &&
      /^controller (delete|evict|update|update status) pods$/.test(`${from.role} ${action} ${noun}`),
    reading: outside('the scenario does this in place of a node controller'),
  },
];

/** The meaning of an arrow in its situations. */
export function inSituation(meaning: Meaning): Meaning {
  const rows = ROWS.filter(({ situations }) => situations.some((id) => meaning.situations?.includes(id)));
  return { ...meaning, ...rows.find(({ applies }) => applies(meaning))?.reading };
}
