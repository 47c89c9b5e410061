/** Binding entries for calls, where no arrow or fragment can say what the runs do, or where the diagram is text art. */
import { drawnParents } from '../../../checking/checker/index.ts';
import { declareTimes, declareUnordered } from '../edits/declarations.ts';
import type { Edit } from '../edits/edit.ts';
import { setFields } from '../edits/entries.ts';
import { allowOtherStatus, changeStatus, isEditable } from '../edits/labels.ts';
import { callAt } from './awaits.ts';
import { distinctFaults, failingContexts, type CallProposer, type CallState } from './state.ts';

/** Another status of a request. */
export const statuses: CallProposer = (state) =>
  [changeStatus, allowOtherStatus].flatMap((propose) => failingContexts(state).flatMap(propose));

/** For text art: calls that are left out, repeated or made in another order. */
export const textDeclarations: CallProposer = (state) =>
  isEditable(state)
    ? []
    : [declareUnordered, declareTimes].flatMap((propose) => failingContexts(state).flatMap(propose));

/** A call after whose error the code goes on. */
export const failures: CallProposer = (state) =>
  blamedCalls(state, (kind) => kind === 'wrong-status').map(({ arrow, text }) => ({
    summary: `declare that "${text}" may fail`,
    stopsChecking: `that "${text}" succeeds`,
    arrows: [arrow],
    splices: [],
    rebind: setFields(state.draft, arrow, { mayFail: 'the code goes on after its error' }),
  }));

/** The last resort keeps the arrow, and stops checking it. A rule of the binding, such as `forbid`, is never given up. */
export const unchecked: CallProposer = (state) =>
  blamedCalls(state, (kind) => STRUCTURAL.has(kind)).map(({ arrow, text }): Edit => ({
    summary: `declare "${text}" unobservable, because no diagram of it fits all runs`,
    stopsChecking: `"${text}"`,
    arrows: [arrow],
    splices: [],
    rebind: setFields(state.draft, arrow, { unobservable: 'the code does not make this call as it is drawn' }),
  }));

const STRUCTURAL: ReadonlySet<string> = new Set([
  'out-of-order',
  'missing',
  'repeated',
  'unexpected',
  'wrong-participant',
]);

/** Without the first arrow, which says what the diagram describes. */
function blamedCalls(
  { verdict, contract }: CallState,
  selects: (kind: string) => boolean,
): { readonly arrow: number; readonly text: string }[] {
  const parents = drawnParents(contract);
  const faults = distinctFaults(verdict).filter(({ kind }) => selects(kind));
  const calls = faults.flatMap(({ arrow, mustFollow }) =>
    [arrow, mustFollow].flatMap((one) => callAt(parents, one) ?? []),
  );
  return [...new Set(calls)].flatMap((arrow) =>
    arrow === 0 ? [] : { arrow, text: contract.drawn[arrow]?.text ?? '' },
  );
}
