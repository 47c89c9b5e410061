/** An undrawn write that changes or removes something may undo what the diagram shows, so it prevents a pass. */
import { groupsOf } from '../../base/collections/index.ts';
import type { Contract } from '../../contract/index.ts';
import { isUndo, isUpdate } from '../../operations/index.ts';
import type { Note } from '../../verdict/index.ts';
import { undrawnWriteKey, type WriteOccurrence } from './undrawn-writes.ts';

/** The notes on the updates and deletions that runs made on the route of an arrow. Kubernetes has its own rules. */
export function undrawnChangeNotes(contract: Contract, findWrites: () => readonly WriteOccurrence[]): Note[] {
  const { flow, isOfControlPlane, messages, lifelines } = contract;
  if ((flow ?? isOfControlPlane) !== undefined) return [];
  const routes = new Set(
    messages
      .filter(({ kind }) => kind !== 'reply')
      .map(({ from, to }) => [from, to].map((end) => lifelines[end ?? -1]?.label).join('\n')),
  );
  // Without a trace ID, it may belong to any other work of the same services.
  const changes = findWrites()
    .filter(({ first, isOfOtherTrace }) => first.traceId !== undefined && !isOfOtherTrace)
    .filter(({ from, to, isRefused }) => routes.has(`${from}\n${to}`) && !isRefused)
    .filter(({ recorded, ...write }) =>
      [isUpdate, isUndo].some((test) => test({ ...write, label: recorded ?? write.label })),
    );
  return groupsOf(changes, undrawnWriteKey).map(([{ from, to, label, recorded = label }]) => ({
    kind: 'undrawn-write',
    text: `${from} also sends "${label}" to ${to}, which changes or removes something, and no arrow draws it`,
    subjects: [recorded],
  }));
}
