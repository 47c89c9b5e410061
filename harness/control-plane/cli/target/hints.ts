import type { Contract } from '../../../core/contract/index.ts';
import { findMissing } from '../../../checking/requirements/index.ts';
import type { Level, Stall } from '../../scenario-runner/index.ts';
import type { Trace } from '../../../core/trace/index.ts';

const MANUAL = 'docs/kubernetes/implementers.md';
const NAMESPACE = 'k8s.namespace.name';
/** After this long without a change, a target has more likely stopped than slowed down. */
const IDLE_MS = 5_000;

/** What to do about an error that ended a run on a target. */
export function requestHint(message: string): string {
  if (/cannot create a namespace \(.* returned (?:404|405|501)\b/.test(message))
    return 'only the level kubernetes needs namespaces; use --grid, which plays what the diagrams draw, or a lower --level';
  const status = / returned (\d{3}):/.exec(message)?.[1];
  if (status === undefined) return 'check that the target is still running, and see its log for the cause';
  const fix = ['401', '403'].includes(status)
    ? 'the target must let this user create, change and delete namespaces, pods, replica sets and deployments'
    : `the target must accept the requests that ${MANUAL} lists`;
  return `${fix}; --level or --scenario can leave out steps, and --grid alone plays only what the diagrams draw`;
}

/** What to look at after a run that did not pass, on a target with a trace endpoint. */
export function endpointHints(
  command: string,
  contracts: readonly Contract[],
  { trace, stuck, stall }: { readonly trace: Trace; readonly stuck: string | null; readonly stall?: Stall },
  level: Level = 'kubernetes',
): readonly string[] {
  // A stuck run lacks the events of its remaining steps, whatever the target records.
  if (stuck !== null)
    return [
      (stall?.unchangedMs ?? 0) >= IDLE_MS
        ? 'the target made no more progress, so it has probably finished that step with a wrong result'
        : 'if the target is only slow, raise --wait-timeout',
      `pods are counted in the "items" of GET …/pods with a labelSelector or fieldSelector (${MANUAL})`,
    ];
  const gap = contracts.flatMap((contract) => findMissing(contract, trace).missing)[0];
  const hasNamespace =
    level !== 'kubernetes' || trace.events.some(({ event }) => event.attributes?.[NAMESPACE] !== undefined);
  return [
    ...(hasNamespace ? [] : [`no event has the attribute ${NAMESPACE}, so events of earlier runs may be checked too`]),
    ...(gap === undefined
      ? []
      : [
          `${gap.required.arrow.file}:${gap.required.arrow.line}: ${gap.problem}`,
          `${command} validate --endpoint URL${level === 'kubernetes' ? '' : ` --level ${level}`} names the events and attributes that the trace lacks`,
        ]),
  ];
}
