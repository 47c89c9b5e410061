/** Binding entries for what a diagram cannot say, and for text art, which is never edited. */
import { arrowsOf } from '../deviation.ts';
import {
  callOf,
  droppable,
  nameArrows,
  neverTaken,
  withReplies,
  type Context,
  type Edit,
  type Proposer,
} from './edit.ts';
import { addressOf, chain, fieldsOf, setFields, setInBinding, type Fields } from './entries.ts';

/** What the arrows are declared to be, and what is then no longer checked, with `_` for their names. */
type Wording = readonly [what: string, loss: string];

function declare(context: Context, some: readonly number[], fields: Fields, [what, loss]: Wording): Edit[] {
  const arrows = some.filter((arrow) => callOf(context, arrow) === undefined);
  const rebind = chain(arrows.map((arrow) => setFields(context.draft, arrow, fields)));
  const names = nameArrows(context, arrows);
  const stopsChecking = loss.replace('_', () => names);
  return [{ summary: `declare ${names} ${what}`, arrows, splices: [], rebind, stopsChecking }];
}

/** Declares the arrows that no request took. */
export const declareAbsent: Proposer = (context) =>
  declare(context, neverTaken(context), { absent: 'the system does not send it' }, ['absent', 'that _ happens']);

/** Lets arrows be skipped or repeated. `times` does not apply to a call with a reply arrow. */
export const declareTimes: Proposer = (context) => {
  const repeated = arrowsOf(context.steps.filter(({ role }) => role === 'extra'));
  const widen = (arrow: number, times: '0..1' | '1+', what: Wording): Edit[] =>
    declare(context, [arrow], { times: (fieldsOf(context.draft, arrow).times ?? 1) === 1 ? times : '0+' }, what);
  return [
    ...droppable(context).flatMap((arrow) => widen(arrow, '0..1', ['optional', 'that _ always happens'])),
    ...repeated.flatMap((arrow) => widen(arrow, '1+', ['repeatable', 'how often _ happens'])),
  ];
};

/** Adds `unordered` for the arrows that occurred in the opposite order. */
export const declareUnordered: Proposer = (context) => {
  const { draft, inversions } = context;
  const early = [...new Set(inversions.map(([one]) => one))];
  const late = [...new Set(inversions.map(([, other]) => other))];
  const count = draft.binding?.content.unordered?.length ?? 0;
  return [
    [early, late],
    [withReplies(context, early), withReplies(context, late)],
  ].map(([firsts = [], others = []]) => {
    const lists = firsts
      .map((first) => [first, ...others.filter((other) => other > first)])
      .filter(({ length }) => length > 1);
    const changes = lists.map(
      (arrows, at) => (text: string) =>
        setInBinding(
          draft,
          text,
          ['unordered', count + at],
          arrows.map((arrow) => addressOf(draft, arrow)),
        ),
    );
    const summary = `declare that ${nameArrows(context, early)} need not precede ${nameArrows(context, late)}`;
    const stopsChecking = `that ${nameArrows(context, early)} precedes ${nameArrows(context, late)}`;
    return { summary, arrows: inversions.flat(), splices: [], rebind: chain(changes), stopsChecking };
  });
};

/**
 * Adds a binding entry that lets a message occur after its sender's reply. A diagram cannot say that: even in a `par`
 * with the reply, the message must precede it.
 */
export const declareDetached: Proposer = (context) => {
  const late = context.violations.flatMap(({ kind, arrow, expected }) =>
    kind === 'unexpected' && arrow !== null && expected.includes(arrow) ? [arrow] : [],
  );
  return declare(context, late, { inside: false }, ['free to follow the reply', 'that _ precedes the reply']);
};
