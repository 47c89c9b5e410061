/** The situations that people draw, but that no scenario produces. They are named so that no other is checked in their place. */
import { phrases, refusal } from './row-parts.ts';
import type { Situation } from './types.ts';

export const UNPLAYABLE: readonly Situation[] = [
  {
    id: 'budget',
    name: 'an eviction that a budget refuses',
    example: 'the budget is violated',
    naming: {
      words: phrases(
        '429|too many requests|no disruptions? allowed|disruptions allowed 0',
        '(budget|pdb) … (violat|refus|block|den|exceed|exhaust|forbid)\\w*|(violat|block)\\w* … (budget|pdb)',
      ),
      by: 'branch',
    },
    evidence: refusal(429),
  },
  {
    id: 'refused',
    name: 'a request that admission refuses',
    example: 'create an invalid Pod',
    naming: {
      words: phrases('invalid|malformed|unauthori[sz]ed|without permission|(exceeds|over) (the )?quota|quota exceeded'),
      by: 'request',
    },
    evidence: refusal(400, 401, 403, 422),
  },
  {
    id: 'pull',
    name: 'an image that cannot be pulled',
    example: 'ErrImagePull',
    naming: {
      words: phrases('err image pull|image pull back ?off|pull (fail|error)\\w*|(bad|missing|non ?existent) image'),
      by: 'arrow',
    },
    evidence: {
      text: 'a `PullImage` that fails',
      isShownBy: ({ text, isFailed }) => isFailed && text.includes(' PullImage'),
      pod: 'new',
    },
  },
  {
    id: 'preemption',
    name: 'preemption',
    example: 'preempt a Pod of lower priority',
    naming: { words: phrases('preempt\\w*|victims?(?= pod| \\w+ priority)'), by: 'arrow' },
  },
  {
    id: 'probe',
    name: 'a probe that fails',
    example: 'liveness probe fails',
    naming: { words: phrases('(probe|health check)s? … fail\\w*|fail\\w* (liveness|readiness|probe)'), by: 'arrow' },
  },
  {
    id: 'outage',
    name: 'the outage of a component',
    example: 'the scheduler is down',
    naming: {
      words: phrases('(kubelet|scheduler|controller|manager|api ?server|etcd) (is down|goes down|crashes$|restarts$)'),
      by: 'arrow',
    },
  },
  {
    id: 'propagation',
    name: 'a deletion in the foreground, or one that leaves orphans',
    example: 'delete --cascade=foreground',
    naming: { words: phrases('(cascade|propagation( policy)?) (foreground|orphan|false)'), by: 'request' },
  },
  {
    id: 'other-kind',
    name: 'a workload of another kind',
    example: 'create Job',
    naming: {
      words: phrases('(create|apply|submit|post|delete|scale|update)s? … ((stateful|daemon) ?set|(cron ?)?job)s?'),
      by: 'request',
    },
  },
];
