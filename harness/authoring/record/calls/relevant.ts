/** Reduces a recording to the tests that differ in what one diagram can see, so that it is quick to check. */
import { groupsOf } from '../../../base/collections/index.ts';
import { callsIn, wantedCalls, type CallNode } from '../../../checking/checker/index.ts';
import type { Contract } from '../../../diagrams/contract/index.ts';
import type { CallsFacts, SourcedEvent } from '../../../traces/trace/index.ts';
import { distinct, type Call } from './recorded.ts';

/** The events of one outermost call for each way in which the drawn calls, the mocks and the errors follow each other. */
export function eventsFor(contract: Contract, roots: readonly Call[], { units }: CallsFacts): SourcedEvent[] {
  const names = new Set<string | undefined>(wantedCalls([contract], units).drawn);
  const hasRoute = contract.messages[0]?.match.template !== undefined;
  const isDrawn = ({ call }: CallNode): boolean => (call.role === 'request' ? hasRoute : names.has(call.name));
  const relevant = distinct(roots).flatMap((root) => {
    const calls = callsIn(root);
    const nodes = calls.map(({ node }) => node);
    return nodes.some(isDrawn)
      ? { nodes, course: courseOf(calls.filter((one) => isDrawn(one.node) || isNotable(one))) }
      : [];
  });
  return groupsOf(relevant, ({ course }) => course)
    .flatMap(([{ nodes }]) => nodes.flatMap(({ start, end }) => (end === undefined ? [start] : [start, end])))
    .sort((one, other) => one.event.seq - other.event.seq);
}

const isNotable = ({ node, hasFailed }: Call): boolean =>
  hasFailed ||
  node.call.isMock === true ||
  node.start.event.span?.protocol === 'database' ||
  node.call.role === 'outgoing';

/** The starts and ends of the calls in their order, each with its site and its outcome. */
function courseOf(calls: readonly Call[]): string {
  const steps = calls.flatMap(({ node: { call, start, end } }) => [
    {
      seq: start.event.seq,
      text: [start.event.label, call.file, call.callerFile, call.callerLine, call.isUnawaited].join(),
    },
    { seq: end?.event.seq ?? Number.MAX_SAFE_INTEGER, text: `${start.event.label} ${end?.event.label}` },
  ]);
  return steps
    .sort((one, other) => one.seq - other.seq)
    .map(({ text }) => text)
    .join('\n');
}
