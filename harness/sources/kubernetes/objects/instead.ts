/** Says what a control plane did in place of a message that is missing. */
import { compare } from '../../../core/checker/matching/compare.ts';
import type { Contract, ContractMessage } from '../../../core/contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../../core/trace/index.ts';
import type { Fact } from './history.ts';

const LISTED_MAX = 4;

/** By the change that a label asks for. */
const OTHER_CHANGES: Readonly<Partial<Record<string, string>>> = {
  restart: 'the trace has it only for the first start of a new pod, or for another pod',
  image: 'the trace has it only without a new image',
  rebinding: 'the trace has it only for a new pod, and a pod is bound once',
  'on its node': 'the trace has it only for a pod without a node',
};

/** The events of a trace, with the fact of each. */
export interface KnownEvents {
  readonly events: readonly SourcedEvent[];
  readonly history: readonly (Fact | undefined)[];
}

/** Looks at the events that followed the same change as the run's first event. Undefined if they say nothing. */
export function insteadOf(
  contract: Contract,
  message: ContractMessage,
  first: Fact,
  known: KnownEvents,
): string | undefined {
  const compared = known.events
    .filter(({ event }, at) => known.history[at]?.episode === first.episode && event.from !== event.to)
    .map(({ event }) => ({ event, differs: compare(contract, message, event).join() }));
  const differing = (parts: RegExp): TraceEvent[] =>
    compared.filter(({ differs }) => parts.test(differs)).map(({ event }) => event);
  if (message.kind === 'reply') return undefined;
  // An event that matches makes another change, or belongs to another pod or arrow.
  if (differing(/^$/).length > 0) return OTHER_CHANGES[String(contract.flow?.steps[message.index]?.change)];
  const findings = [
    listed(differing(/^sender$/), ({ from }) => from, 'it is sent by'),
    listed(differing(/^receiver$/), ({ to }) => to, 'it goes to'),
    listed(differing(/^condition$/), describeState, 'the trace has only'),
    listed(
      differing(/^label/).filter(({ label }) => !/^(GET|RANGE) /.test(label)),
      describeRequest,
      'from that sender to that receiver, the trace has only what was read as',
    ),
  ];
  return findings.find((finding) => finding !== undefined) ?? 'its sender takes no part in this change';
}

function listed(
  events: readonly TraceEvent[],
  nameOf: (event: TraceEvent) => string,
  lead: string,
): string | undefined {
  const names = [...new Set(events.map(nameOf))];
  const rest = names.length > LISTED_MAX ? ', …' : '';
  return names.length === 0 ? undefined : `${lead} ${names.slice(0, LISTED_MAX).join(', ')}${rest}`;
}

/** `POST pods/NAME/binding`, so that the requests about different objects are listed once. */
const describeRequest = ({ label }: TraceEvent): string =>
  label
    .replace(
      /\S*\/namespaces\/[^/]+\/(\w+)(\/[^/]+)?/,
      (_, resource: string, name?: string) => resource + (name ? '/NAME' : ''),
    )
    .replace(/(?<=(?:\/registry\/|^watch \w+ )\w+)\/.*/, '/NAME');

const describeState = (event: TraceEvent): string =>
  [describeRequest(event), event.attributes?.['k8s.pod.phase']].filter(Boolean).join(' with the phase ');
