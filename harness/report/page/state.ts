import { fragmentOf } from '../html/address.ts';

/** Everything that a deep link restores. An empty string means "not set". */
export interface State {
  /** The address of the open diagram. If there are several and none is open, the page shows the index. */
  readonly spec: string;
  /** The name of the open square of its grid. */
  readonly scenario: string;
  readonly instance: string;
  /** The index of the open arrow in the author's diagram. */
  readonly arrow: string;
  /** The index of the open event in the selected instance. */
  readonly event: string;
  readonly q: string;
  /** Filters instances. */
  readonly outcome: string;
  /** Filters the diagrams in the index. */
  readonly result: string;
}

export function stateOf(hash: string): State {
  const parameters = new URLSearchParams(hash.slice(1));
  const get = (name: keyof State): string => parameters.get(name) ?? '';
  return {
    spec: get('spec'),
    scenario: get('scenario'),
    instance: get('instance'),
    arrow: get('arrow'),
    event: get('event'),
    q: get('q'),
    outcome: get('outcome'),
    result: get('result'),
  };
}

export const hashOf = (state: State): string => `#${fragmentOf({ ...state })}`;
