/** The changes that take back one of the binding's strict rules. */
import { fieldsOf, setFields } from '../../update/index.ts';
import { deleting, labelsOf, type Move } from './change.ts';

/** What each rule checks. */
const RULES = {
  unawaited: 'that each reply waits for the calls above it',
  errors: 'that no call fails, unless the diagram shows it',
  closed: 'for calls and writes that the diagram does not show',
} as const;

/** A reply to which the binding gives a status may also have the recorded one. */
export const allowStatuses: Move = (situation) => {
  const { draft, runs } = situation;
  return runs
    .flatMap(({ violations }) => violations)
    .flatMap(({ kind, arrow, event }) => {
      const old = arrow === null ? undefined : fieldsOf(draft, arrow).status;
      if (kind !== 'wrong-status' || arrow === null || old === undefined || event?.status === undefined) return [];
      const label = labelsOf(situation, [arrow]);
      return {
        summary: `let ${label} have status ${event.status} too`,
        arrows: [],
        rebind: setFields(draft, arrow, { status: [old, event.status].flat() }),
        stopsChecking: [`that ${label} does not have status ${event.status}`],
      };
    });
};

/** A branch no longer depends on its condition in the binding. */
export const dropGuards: Move = ({ draft, runs }) =>
  runs.some(({ violations }) => violations.some(({ kind }) => kind === 'wrong-branch'))
    ? Object.keys(draft.binding?.content.guards ?? {}).map((label) => ({
        summary: `remove the guard of "${label}"`,
        arrows: [],
        rebind: deleting(draft, 'guards', label),
        stopsChecking: [`when the branch "${label}" is taken`],
      }))
    : [];

/** A rule for the whole diagram is removed. */
export const dropRules: Move = ({ draft }) =>
  Object.entries(RULES)
    .filter(([key]) => key in (draft.binding?.content ?? {}))
    .map(([key, loss]) => ({
      summary: `remove "${key}" from the binding`,
      arrows: [],
      rebind: deleting(draft, key),
      stopsChecking: [loss],
    }));
