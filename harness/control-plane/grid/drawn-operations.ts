/** Reads from a diagram which requests it is about, so that a server gets no others. */
import { compare } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import { KINDS, producersOf, SITUATIONS, type Situation } from '../../sources/kubernetes/situations/index.ts';
import type { Kind } from '../scenario-runner/index.ts';
import { exercisesCausing } from '../scenario-search/index.ts';
import { collectionOf } from './operations.ts';

/** The kinds of object to create, and what may be done to them. */
export interface Repertoire {
  readonly kinds: readonly Kind[];
  readonly actions: readonly Situation[];
  /** Those of the actions that produce a situation which the diagram names. */
  readonly named: readonly Situation[];
}

const namedIn = ({ flow }: Contract): readonly Situation[] => producersOf((flow?.situations ?? []).map(({ id }) => id));

const isUsed = ({ production }: Situation, ...uses: readonly string[]): boolean =>
  uses.includes(String(production?.use));

/** A simulation costs little, so it gets every action that needs no naming. */
export function fullRepertoire(contract: Contract): Repertoire {
  const named = namedIn(contract);
  const actions = SITUATIONS.filter((one) => named.includes(one) || isUsed(one, 'usual', 'rare'));
  return { kinds: KINDS, actions, named };
}

/** What is tried first on each kind of object: nothing, each usual or named action, and each of those after a setting. */
export function firstActions({ actions, named }: Repertoire): readonly (readonly Situation[])[] {
  const settings = named.filter((one) => isUsed(one, 'setting'));
  const single = actions.filter((one) => !settings.includes(one) && (named.includes(one) || isUsed(one, 'usual')));
  const lists = [[], ...single.map((one) => [one])];
  return [...lists, ...settings.flatMap((setting) => lists.map((list) => [setting, ...list]))];
}

/** The kinds that the diagram's user creates. If it starts later, it may be about any kind. */
export function drawnKinds(contract: Contract): readonly Kind[] {
  const created = KINDS.filter((kind) => {
    const creation = creationOf(kind);
    return contract.messages.some((message) => compare(contract, message, creation).length === 0);
  });
  return created.length > 0 ? created : KINDS;
}

/** The drawn kinds, and the actions that cause one of the diagram's arrows. */
export function drawnRepertoire(contract: Contract): Repertoire {
  const drawn = contract.messages.flatMap((message) => exercisesCausing(contract, message));
  const named = namedIn(contract);
  const ids = new Set([...drawn.flatMap(({ actions }) => actions), ...named].map(({ id }) => id));
  // A diagram in which a controller deletes pods is usually about both directions.
  if (drawn.some(({ kind, actions }) => kind === 'deployment' && actions.at(-1)?.id === 'down')) ids.add('up');
  return { kinds: drawnKinds(contract), actions: SITUATIONS.filter(({ id }) => ids.has(id)), named };
}

function creationOf(kind: Kind): TraceEvent {
  const path = collectionOf(kind, 'default');
  const attributes = {
    'k8s.namespace.name': 'default',
    [`k8s.${kind}.name`]: 'web',
    'k8s.resource': `${kind}s`,
    'http.request.method': 'POST',
    'url.path': path,
  };
  return { seq: 1, from: 'User', to: 'ApiServer', kind: 'call', label: `POST ${path}`, attributes };
}
