/** Words the result of each stage for `--verbose`. */
import { counted } from '../../../../core/base/text/index.ts';
import type { ArrowVerdict, SpecVerdict } from '../../../../core/verdict/index.ts';
import type { PartitionResult, Stage } from '../../../../core/checker/results/partition-result.ts';
import { isFunctionCall } from '../call-tree.ts';
import type { Run } from '../cut/run.ts';
import { startNameOf } from '../cut/start-functions.ts';
import type { Comparison } from '../lock/compare.ts';
import type { Policy } from '../policy.ts';
import type { Match, Resolution, ResolvedCall } from '../resolve/resolution.ts';

const LINES_MAX = 200;

/** `line 5 is OrderRepo.save() in src/repo.js, by the rule "receiver"`. */
export function resolvedText({ node }: ResolvedCall, { arrow, rule, fit }: Match): string {
  const { name, file, library, receiver = [], owners = receiver, isMock = false } = node.call;
  const place = isMock ? 'a mock' : (file ?? library);
  const callee = isFunctionCall(node)
    ? `${[...owners.slice(0, 1), name].join('.')}()`
    : `a ${node.start.event.span?.protocol} call`;
  const verb = fit === 'exact' ? 'is' : 'may be';
  return `line ${arrow.drawn.line} ${verb} ${callee}${place === undefined ? '' : ` in ${place}`}, by the rule "${rule}"`;
}

/** `at Shop.buy(), for line 3, by the rule "drawn entry"`. */
export function cutText(resolution: Resolution, { entry, rule, first }: Run): string {
  const line = resolution.arrows.get(entry.within)?.drawn.line;
  const subject = line === undefined ? `the calls of ${resolution.labelOf(entry.lifeline)}` : `line ${line}`;
  return `at ${first.node.call.role === 'request' ? 'a request' : startNameOf(first.node)}, for ${subject}, by the rule "${rule}"`;
}

/** The results of the four stages. */
export function stagesOf(
  { tables }: PartitionResult,
  arrows: readonly ArrowVerdict[],
  lock: readonly string[],
): NonNullable<SpecVerdict['stages']> {
  const rowsOf = (stage: Stage): { count: number; text: string }[] =>
    (tables.stages ?? [])
      .filter(({ first }) => first.stage === stage)
      .map(({ count, first }) => ({ count, text: first.text }));
  const unresolved = arrows
    .filter(({ callStatus }) => callStatus === 'needs-review')
    .map(({ line, reason }) => `line ${line} ${reason}`);
  const byLine = new Intl.Collator('en', { numeric: true });
  const runsOf = (stage: Stage): string[] =>
    rowsOf(stage).map(({ count, text }) => `${counted(count, 'run')}: ${text}`);
  return [
    {
      name: 'resolve',
      lines: [...rowsOf('resolve').map(({ text }) => text), ...unresolved].sort((one, other) =>
        byLine.compare(one, other),
      ),
    },
    { name: 'cut into runs', lines: runsOf('cut') },
    { name: 'monitor', lines: runsOf('monitor') },
    { name: 'compare with the lock', lines: lock },
  ].map(({ name, lines }) => ({ name, lines: lines.slice(0, LINES_MAX) }));
}

/** What the comparison with the lock has found. */
export function lockLines({ name, locked }: Policy, { entry, newTests, violations }: Comparison): string[] {
  if (name !== 'lock') return [`there is no lock; the policy is "${name}"`];
  return [
    `the tests take ${counted(entry.paths.length, 'path')}, and the lock has ${locked?.paths.length ?? 0}`,
    `${counted(newTests.length, 'test')} not in the lock, ${counted(violations.length, 'changed test')}`,
  ];
}
