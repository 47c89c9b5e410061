/** Explains the arrows that have no events because a trace cannot show them. */
import { EXTERNAL_CALLER } from '../../../extras/spans/events/index.ts';
import { reasonInFlow } from '../flows/entries.ts';
import { isConditional, type Arrow } from './arrows.ts';
import { isTransactionControl } from './label-similarity.ts';
import { isRarelyTraced, roleOf } from './name-similarity.ts';
import type { Mapping, MappingProblem } from './problem.ts';

/** An arrow without events, and the reasons that were found for the arrows above it. */
interface Unmapped {
  readonly problem: MappingProblem;
  readonly mapping: Mapping;
  readonly arrow: Arrow;
  readonly above: readonly Arrow[];
  readonly reasons: readonly (string | undefined)[];
}

/** The reason for an arrow between two layers. */
export const SAME_PROCESS = 'within one process';

/** For each arrow, why it is unobservable. Any other arrow without events may be a bug, and stays in the contract. */
export function unobservableReasons(problem: MappingProblem, mapping: Mapping): readonly (string | undefined)[] {
  const reasons: (string | undefined)[] = [];
  for (const [at, arrow] of problem.arrows.entries()) {
    const choice = mapping.choices[at];
    if (choice?.kind === 'local') reasons.push(SAME_PROCESS);
    else if (choice?.kind === 'reply') reasons.push(reasons[choice.call] && 'reply to an unobservable call');
    else if (choice?.kind !== 'none') reasons.push(undefined);
    else reasons.push(reasonFor({ problem, mapping, arrow, above: problem.arrows.slice(0, at), reasons }));
  }
  return reasons;
}

function reasonFor(unmapped: Unmapped): string | undefined {
  const { problem, mapping, arrow, above, reasons } = unmapped;
  const { from, to, drawn, template } = arrow;
  if (from === to) return internalStep(unmapped);
  const opposite = above.findLastIndex((other) => other.from === to && other.to === from);
  if (problem.tree.flow !== undefined)
    return (
      reasonInFlow(unmapped) ??
      (drawn.style === 'dashed' ? reasons[opposite] && 'reply to an unobservable call' : undefined)
    );
  const answered = mapping.choices[opposite];
  if (answered?.kind === 'message')
    return answered.node.kind === 'async' ? acknowledgement(unmapped) : databaseOrPeer(unmapped);
  const reason = template === undefined ? humanAction(unmapped) : undefined;
  if (reason !== undefined) return reason;
  if (
    reasons[opposite] !== undefined &&
    template === undefined &&
    !problem.processes.has(mapping.names.get(from) ?? '')
  )
    return 'reply to an unobservable call';
  if (opposite < 0 && template === undefined && mapping.names.get(to) === EXTERNAL_CALLER)
    return 'sent to a caller that records no spans';
  if (isBroker(unmapped, to) && POLL.test(drawn.text)) return BROKER_PROTOCOL;
  return databaseOrPeer(unmapped);
}

function internalStep({ problem, mapping, arrow: { from, scopes } }: Unmapped): string | undefined {
  const tracesSteps = problem.arrows.some(
    (other, at) => other.from === from && other.to === from && mapping.choices[at]?.seen,
  );
  return tracesSteps && scopes.some(isConditional) ? undefined : 'internal step that the sample does not record';
}

function humanAction({ problem: { people }, mapping: { names }, arrow: { from, to } }: Unmapped): string | undefined {
  if (people.has(from) && !(names.has(from) && names.has(to))) return 'human action';
  return people.has(to) ? 'shown to a person' : undefined;
}

const BROKER_PROTOCOL = 'spans do not record polls and acknowledgements at a broker';
const ACKNOWLEDGEMENT =
  /^\s*$|\b(?:n?ack\w*|ok|accepted|(?:en)?queued|published|confirm\w*|stored|offset|(?:job|task|message) ?id)\b/iu;
const POLL = /^\W*(?:subscribe|poll|consume|fetch|pull|receive|listen|read|dequeue|wait)/iu;
const PUBLISH = /\b(?:publish|emit|send|produce|enqueue|push|queue|schedule|dispatch|retry|requeue)\b/iu;
const COMPLETION = /\b(?:done|complete\w*|commit|delete|remove|finished)\b/iu;

const isBroker = ({ problem, mapping }: Unmapped, lifeline: number): boolean =>
  problem.brokers.has(mapping.names.get(lifeline) ?? '');

/**
 * The reason why an arrow is unobservable if it acknowledges an async message. An arrow to a broker needs words such as
 * `ack` or `poll`, because it might otherwise be a publish that the system skipped.
 */
function acknowledgement(unmapped: Unmapped): string | undefined {
  const { from, to, drawn } = unmapped.arrow;
  const isNamed = ACKNOWLEDGEMENT.test(drawn.text);
  if (isBroker(unmapped, to))
    return (isNamed || COMPLETION.test(drawn.text) || POLL.test(drawn.text)) && !PUBLISH.test(drawn.text)
      ? BROKER_PROTOCOL
      : undefined;
  const isDashed = drawn.style === 'dashed';
  const isReceipt = isBroker(unmapped, from) ? isDashed || isNamed : isDashed && isNamed;
  return isReceipt ? 'acknowledgement of an asynchronous message' : undefined;
}

function databaseOrPeer(unmapped: Unmapped): string | undefined {
  const { problem, mapping, arrow } = unmapped;
  const receiver = problem.labelOf(arrow.to);
  const isDatabase = [receiver, mapping.names.get(arrow.to) ?? ''].some((name) => roleOf(name) === 'database');
  if (isDatabase && isTransactionControl(arrow.drawn.text)) return 'the sample does not record transactions';
  if (!mapping.names.has(arrow.to) && isRarelyTraced(receiver)) return `the sample has no calls to ${receiver}`;
  return isBetweenUntraced(unmapped) ? 'neither participant records spans' : undefined;
}

/**
 * Whether neither end of the arrow records spans: it lies in front of the first traced service, or behind an external
 * system such as a payment provider.
 */
function isBetweenUntraced(unmapped: Unmapped): boolean {
  const { problem, mapping, arrow, above, reasons } = unmapped;
  const [sender, receiver] = [mapping.names.get(arrow.from), mapping.names.get(arrow.to)];
  if (!problem.hasSpans || problem.processes.has(sender ?? '') || problem.processes.has(receiver ?? '')) return false;
  // A missing delivery from a broker is not excused: its consumer would have recorded it, and may have failed to run.
  if (isBroker(unmapped, arrow.from)) return false;
  if (sender !== undefined) return true;
  const incoming = above.flatMap(({ to, from }, at) => (to === arrow.from && from !== to ? [reasons[at]] : []));
  return incoming.length > 0
    ? incoming.every((reason) => reason !== undefined)
    : above.every((_, at) => mapping.choices[at]?.kind !== 'message');
}
