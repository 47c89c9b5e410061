/** Everything that a deep link restores. An empty string means "not set". */
export interface State {
  readonly spec: string;
  readonly instance: string;
  /** The index of the open arrow in the author's diagram. */
  readonly arrow: string;
  /** The index of the open event in the selected instance. */
  readonly event: string;
  readonly q: string;
  readonly outcome: string;
}

export function stateOf(hash: string): State {
  const parameters = new URLSearchParams(hash.slice(1));
  const get = (name: keyof State): string => parameters.get(name) ?? '';
  return {
    spec: get('spec'),
    instance: get('instance'),
    arrow: get('arrow'),
    event: get('event'),
    q: get('q'),
    outcome: get('outcome'),
  };
}

export const hashOf = (state: State): string =>
  `#${new URLSearchParams(Object.entries({ ...state }).filter(([, value]) => value !== '')).toString()}`;
