import type { Outcome } from '../../../harness/index.ts';
import { CALLS, KUBERNETES, type FormName } from './form-names.ts';

/** A case in which some kinds of trace are meant to give another verdict. The texts appear in the manual. */
export interface Difference {
  readonly forms: readonly FormName[];
  readonly situation: string;
  readonly outcome: Outcome;
  /** One sentence, with a link from docs/reference/ to the page that has the rule. */
  readonly reason: string;
}

/** The name by which a row refers to a difference. */
export type DifferenceName =
  | 'early stop'
  | 'final error'
  | 'no status'
  | 'retry'
  | 'no internal span'
  | 'inside a component'
  | 'further report'
  | 'any report'
  | 'cached read';

/** Every intended difference. Any other is a fault of the product. */
export const DIFFERENCES: Readonly<Record<DifferenceName, Difference>> = {
  'early stop': {
    forms: ['calls without a lock'],
    situation: 'A test stops before the last arrow, and the diagram has no binding',
    outcome: 'inconclusive',
    reason:
      'Tests also take early returns, and only [the lock](lock.md) knows whether this one made more calls before.',
  },
  'final error': {
    forms: CALLS,
    situation: 'A call throws, and no drawn call follows',
    outcome: 'conforms',
    reason: 'Tests also cover errors, so a run [may stop with one](lock.md).',
  },
  'no status': {
    forms: CALLS,
    situation: 'A call succeeds with another status than the drawn one',
    outcome: 'conforms',
    reason: 'A function only returns or throws, and its result is [not recorded](calls.md#saved-recordings).',
  },
  retry: {
    forms: [...CALLS, 'Kubernetes without a binding'],
    situation: 'A call fails, and then succeeds',
    outcome: 'conforms',
    reason: '[Tested code](lock.md) and [controllers](../kubernetes/vocabulary.md#runs) may retry a failed call.',
  },
  'no internal span': {
    forms: ['spans'],
    situation: 'No request has a span for a self-arrow',
    outcome: 'conforms',
    reason: 'A step inside a service is [unobservable](spans.md#what-spans-cannot-show) unless some span records it.',
  },
  'inside a component': {
    forms: KUBERNETES,
    situation: 'A self-arrow is missing, doubled or misplaced',
    outcome: 'conforms',
    reason: 'The [vocabulary](../kubernetes/vocabulary.md#words) does not check steps inside a component.',
  },
  'further report': {
    forms: ['Kubernetes without a binding'],
    situation: 'A status report, read, watch event or store write happens more often than drawn',
    outcome: 'conforms',
    reason: 'Components [repeat these](../kubernetes/vocabulary.md#runs) whenever the state of an object changes.',
  },
  'any report': {
    forms: ['Kubernetes without a binding'],
    situation: 'A run has the only arrow of a `break`, a plain `update status`, and goes on',
    outcome: 'conforms',
    reason:
      'Every run [reports some status](../kubernetes/vocabulary.md#runs), so only a named phase shows the branch.',
  },
  'cached read': {
    forms: ['Kubernetes without a binding'],
    situation: 'A drawn read is missing from some runs',
    outcome: 'conforms',
    reason: 'A component may have the object in its cache, so a read is [optional](../kubernetes/vocabulary.md#runs).',
  },
};
