/** The words beside a verb that make its message a special case, as `--force` does in `delete Pod --force`. */
import type { Action, Change } from '../../../core/contract/flow-types.ts';
import type { Label } from './label-types.ts';

/** A qualifier without a change leads to a flow that no run follows, so its arrow is unread. */
export interface Qualifier {
  readonly words: string;
  readonly change: Change | undefined;
}

interface Row {
  readonly actions: readonly Action[];
  readonly pattern: RegExp;
  readonly change?: Change;
  readonly sender?: 'user';
  /** The resource that has the change. The default is a pod. */
  readonly of?: 'replicasets';
}

const ROWS: readonly Row[] = [
  // The last request of a kubelet always has no grace period.
  {
    actions: ['delete'],
    sender: 'user',
    pattern: /\b(forc(e|ed|ibly)|grace( period)?( seconds)? 0)\b/,
    change: 'forced',
  },
  { actions: ['create'], pattern: /\bnode name (already )?(set|node|worker)\b/, change: 'on its node' },
  { actions: ['update'], of: 'replicasets', pattern: /\b(image|template)\b(?! hash)/, change: 'image' },
  { actions: ['run container'], pattern: /^(\d+ )?restart/, change: 'restart' },
  { actions: ['update status'], pattern: /\b(crash|oom)/, change: 'restart' },
  { actions: ['create', 'update', 'scale', 'set image', 'delete', 'evict'], pattern: /\bdry run\b(?! none)/ },
  { actions: ['delete'], sender: 'user', pattern: /\b(orphan|foreground|cascade false)\b(?! pod)/ },
  { actions: ['create', 'bind'], pattern: /\b(every|each|all|both|two|several|multiple|per) (worker )?nodes?\b/ },
  { actions: ['create', 'bind'], pattern: /\b(same (name|node|ip|uid)|old image|(one|single) (request|call))\b/ },
];

/** With these words, a label does not state its qualifier: `no nodeName set`, `Running or crashed`. */
const DOUBT = /\b(no|not|without|or|if|unless)\b/;

/** The qualifier of a label, if it has one. */
export function qualifierOf({ action, words, from, noun = 'pods' }: Label): Qualifier | undefined {
  if (DOUBT.test(words)) return undefined;
  return ROWS.filter(({ actions, sender = from.role }) => sender === from.role && actions.some((one) => one === action))
    .filter(({ change, of = 'pods' }) => change === undefined || noun === of)
    .flatMap(({ pattern, change }) =>
      (pattern.exec(words) ?? []).slice(0, 1).map((found) => ({ words: found, change })),
    )[0];
}
