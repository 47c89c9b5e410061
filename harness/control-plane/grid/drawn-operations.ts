/** Reads from a diagram which requests it is about, so that a server gets no others. */
import { compare } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import type { Kind } from '../scenario-runner/index.ts';
import { exercisesCausing } from '../scenario-search/index.ts';
import { ACTIONS, collectionOf, KINDS, type Action } from './operations.ts';

/** The kinds of object to create, and what may be done to them. */
export interface Repertoire {
  readonly kinds: readonly Kind[];
  readonly actions: readonly Action[];
}

/** A simulation costs little and can do anything, so everything is tried on it. */
export const EVERYTHING: Repertoire = { kinds: KINDS, actions: ACTIONS };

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
  const ids = new Set(drawn.flatMap(({ actions }) => actions));
  return { kinds: drawnKinds(contract), actions: ACTIONS.filter(({ id }) => ids.has(id)) };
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
