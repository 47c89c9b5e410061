/** The naive oracle's model of "The text of a reply" (docs/reference/semantics.md). Names and labels are compared exactly. */
import type { Contract, ContractMessage } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';

/** Sets `usedAs` on each reply arrow whose text some event has, on that arrow or on another to the same participant. */
export function withLabelTexts(contract: Contract, events: readonly TraceEvent[]): Contract {
  const isAt = (name: string, lifeline: number | null): boolean =>
    contract.lifelines[lifeline ?? -1]?.traced.some((selector) => selector.name === name) === true;
  const used = contract.messages.filter(({ from, to, match }) =>
    events.some((event) => event.label === match.orMessage && isAt(event.from, from) && isAt(event.to, to)),
  );
  const messages = contract.messages.map((message): ContractMessage => {
    const isUsed = used.some(({ to, match }) => to === message.to && match.orMessage === message.match.orMessage);
    return isUsed ? { ...message, match: { ...message.match, usedAs: 'verbatim' } } : message;
  });
  return { ...contract, messages };
}

/** Whether the arrow's text is a label that the event lacks. An error is exempt, and so is a status on both sides. */
export function lacksLabelText({ label, status }: TraceEvent, { match }: ContractMessage): boolean {
  if (match.usedAs === undefined || label === match.orMessage) return false;
  return status === undefined || (status < 400 && match.status === undefined);
}
