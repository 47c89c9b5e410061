/** Binding entries for calls, where no arrow or fragment can say what the runs do, or where the diagram is text art. */
import { drawnParents } from '../../../extras/calls/checker/index.ts';
import type { ViolationKind } from '../../../core/verdict/index.ts';
import { arrowsOf, type Step } from '../deviation.ts';
import { declareTimes, declareUnordered } from '../edits/declarations.ts';
import { callOf, nameArrows, type Edit, type Proposer } from '../edits/edit.ts';
import { replaceFields, setFields } from '../edits/entries.ts';
import { allowOtherStatus, changeStatus, isEditable, relabel } from '../edits/labels.ts';
import { Evidence } from './evidence.ts';
import { UnmadeCalls } from './lost-calls.ts';
import { distinctFaults, failingContexts, type CallProposer, type CallState } from './state.ts';

/** A further status of a request, or an error in place of a function's drawn result. */
export const statuses: CallProposer = (state) =>
  [allowThrowing, allowOtherStatus].flatMap((propose) => failingContexts(state).flatMap(propose));

const isThrown = (step: Step): boolean =>
  step.role === 'status' && step.arrow !== null && (step.event.status ?? 0) <= 0;

const changeRequestStatus: Proposer = (context) =>
  changeStatus({ ...context, steps: context.steps.filter((step) => !isThrown(step)) });

/** The result stays drawn even if every test throws, since a stub is the usual reason for that. */
const allowThrowing: Proposer = (context) =>
  arrowsOf(isEditable(context) ? context.steps.filter(isThrown) : []).map((reply) => {
    const call = callOf(context, reply) ?? reply;
    return {
      summary: `also allow an error for ${nameArrows(context, [reply])}`,
      arrows: [call, reply],
      splices: relabel(context, reply, (label) => `${label} (or error)`.trim()),
      stopsChecking: `that ${nameArrows(context, [call])} succeeds`,
    };
  });

/** For text art: another status, and calls that are lost, left out, repeated or made in another order. */
export const textDeclarations: CallProposer = (state) => {
  if (isEditable(state)) return [];
  const proposers = [changeRequestStatus, declareUnordered, declareTimes];
  return [...absences(state), ...proposers.flatMap((propose) => failingContexts(state).flatMap(propose))];
};

function absences(state: CallState): Edit[] {
  const unmade = state.verdict.arrows.filter(({ events }) => events === 0).map(({ index }) => index);
  const calls = new UnmadeCalls(new Evidence(state), unmade);
  return unmade
    .filter((arrow) => calls.isLost(arrow))
    .flatMap((arrow) => {
      const rebind = replaceFields(state.draft, arrow, { absent: 'the code no longer makes this call' });
      return declaration(state, arrow, rebind, (name) => ({ summary: `declare ${name} absent`, stopsChecking: name }));
    });
}

/** The call that an arrow is, or replies to. */
function callAt(parents: ReturnType<typeof drawnParents>, arrow: number | null): number | undefined {
  const place = arrow === null ? undefined : parents.get(arrow);
  return place?.isCall === true ? (arrow ?? undefined) : place?.parent;
}

/** A call after whose error the code goes on. */
export const failures: CallProposer = (state) => {
  const parents = drawnParents(state.contract);
  const faults = distinctFaults(state.verdict).filter(({ kind }) => kind === 'wrong-status');
  return faults
    .flatMap(({ arrow }) => callAt(parents, arrow) ?? [])
    .flatMap((arrow) =>
      declaration(
        state,
        arrow,
        setFields(state.draft, arrow, { mayFail: 'the code goes on after its error' }),
        (name) => ({
          summary: `declare that ${name} may fail`,
          stopsChecking: `that ${name} succeeds`,
        }),
      ),
    );
};

/**
 * The last resort keeps an arrow, and stops checking it. A reply goes before a call. A rule of the binding, such as
 * `forbid`, is never given up.
 */
export const unchecked: CallProposer = (state) => {
  const parents = drawnParents(state.contract);
  const runs = state.verdict.instances.filter(({ violations: [first] }) => STRUCTURAL.has(first?.kind));
  const blamed = runs.flatMap(({ violations: [first] }) =>
    [first?.arrow, first?.mustFollow].flatMap((one) => one ?? []),
  );
  const early = runs.flatMap(({ excerpt }) =>
    excerpt.flatMap(({ arrow, violating }) => (violating ? (arrow ?? []) : [])),
  );
  const replies = [...early, ...blamed].filter((arrow) => parents.get(arrow)?.isCall === false);
  // A call that happens, but not as drawn, would make the diagram false.
  const calls = blamed.filter((arrow) => !isEditable(state) || state.verdict.arrows[arrow]?.events === 0);
  return [...new Set([...replies, ...calls])].flatMap((arrow) =>
    declaration(
      state,
      arrow,
      replaceFields(state.draft, arrow, { unobservable: 'the tests do not show this as it is drawn' }),
      (name) => ({
        summary: `declare ${name} unobservable, because no true edit is known`,
        stopsChecking: name,
      }),
    ),
  );
};

const STRUCTURAL: ReadonlySet<ViolationKind | undefined> = new Set([
  'out-of-order',
  'missing',
  'repeated',
  'unexpected',
  'wrong-status',
  'wrong-participant',
]);

/** None for the first arrow, which says what the diagram describes. */
function declaration(
  { draft }: CallState,
  arrow: number,
  rebind: (binding: string) => string,
  wording: (name: string) => Pick<Edit, 'summary' | 'stopsChecking'>,
): Edit[] {
  const name = `"${draft.contract.drawn[arrow]?.text}"`;
  return arrow === 0 ? [] : [{ ...wording(name), arrows: [arrow], splices: [], rebind }];
}
