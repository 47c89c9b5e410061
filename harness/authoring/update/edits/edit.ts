/** A candidate edit, and what the functions that propose one may read. */
import type { Trace } from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import type { Deviation } from '../deviation.ts';
import type { Draft } from '../draft.ts';
import { Lines, type Splice } from '../text/lines.ts';
import { Outline } from '../text/outline.ts';
import { Syntax } from '../text/syntax.ts';
import { withMembers } from '../../../core/checker/index.ts';

/** A change that may bring the diagram closer to a request. Only the checker decides whether it does. */
export interface Edit {
  /** An instruction, such as `remove "GET /stock"`. */
  readonly summary: string;
  /**
   * The arrows that the edit concerns. A request that takes one of them without needing the edit is evidence against
   * the edit.
   */
  readonly arrows: readonly number[];
  readonly splices: readonly Splice[];
  /** Changes the binding's text, before its keys are adjusted to the splices. */
  readonly rebind?: (text: string) => string;
  /** The same, for entries that are valid only after the splices. */
  readonly rebindAfter?: (text: string) => string;
  /** What its labels or binding entries no longer require. `lossesOf` finds what its arrows and fragments do not. */
  readonly stopsChecking?: string;
  /** It draws a server's failure, or an error in place of the drawn status. */
  readonly isFailure?: boolean;
  /** Lines of prose that the edit may have made wrong. */
  readonly warnings?: readonly LineWarning[];
}

/** A warning about a line of the document before the edit. */
export interface LineWarning {
  readonly line: number;
  readonly text: string;
}

/** One request that differs from the current version of the diagram. */
export interface Context extends Deviation {
  readonly draft: Draft;
  /** Of the entire trace. */
  readonly verdict: SpecVerdict;
  /** The deviations that are looked at together, including this one. */
  readonly all: readonly Deviation[];
  /** The requests that candidates are tried on. */
  readonly trace: Trace;
  readonly lines: Lines;
  readonly outline: Outline;
  readonly syntax: Syntax;
}

/** The part of a context that all requests share. */
export function sharedContext(
  draft: Draft,
  verdict: SpecVerdict,
  trace: Trace,
): Omit<Context, keyof Deviation | 'all'> {
  const lines = new Lines(draft.texts.document);
  const [outline, syntax] = [new Outline(draft.diagram, lines), new Syntax(draft.diagram, lines)];
  // An edit draws a participant, and not the node that it was in this trace.
  const { lifelines } = withMembers(draft.contract, trace.events);
  const named =
    lifelines === draft.contract.lifelines ? draft : { ...draft, contract: { ...draft.contract, lifelines } };
  return { draft: named, verdict, trace, lines, outline, syntax };
}

/** Proposes edits of one kind. Of two equally good ones, the first wins. */
export type Proposer = (context: Context) => readonly Edit[];

/** A proposer whose edits require less. `loss` gets the names of their arrows. */
export const loosening =
  (propose: Proposer, loss: (names: string) => string): Proposer =>
  (context) =>
    propose(context).map((edit) => ({ stopsChecking: loss(nameArrows(context, edit.arrows)), ...edit }));

const NAMED_MAX = 3;

/** The labels of some arrows, for a summary. Replies are left out if there is anything else. */
export function nameArrows({ draft: { contract } }: Pick<Context, 'draft'>, arrows: readonly number[]): string {
  const drawn = [...new Set(arrows)].flatMap((arrow) => contract.drawn[arrow] ?? []);
  const requests = drawn.filter(({ style }) => style !== 'dashed');
  return nameLabels((requests.length > 0 ? requests : drawn).map(({ from, to, text }) => text || `${from} → ${to}`));
}

/** Quotes the first few labels. */
export function nameLabels(labels: readonly string[]): string {
  const distinct = [...new Set(labels)];
  const more = distinct.length > NAMED_MAX ? ` and ${distinct.length - NAMED_MAX} more` : '';
  return `"${distinct.slice(0, NAMED_MAX).join('", "')}"${more}`;
}

/** The call that an arrow replies to. */
export function callOf({ draft: { contract } }: Pick<Context, 'draft'>, arrow: number): number | undefined {
  const reply = contract.messages.find(({ drawn }) => drawn === arrow);
  return contract.messages[reply?.replyOf ?? -1]?.drawn;
}

/** These arrows and the replies to them, in drawn order. */
export const withReplies = (context: Pick<Context, 'draft'>, arrows: readonly number[]): number[] =>
  context.draft.contract.drawn.flatMap(({ index }) =>
    arrows.includes(index) || arrows.includes(callOf(context, index) ?? -1) ? [index] : [],
  );

/**
 * The missing arrows that an edit may drop. The first arrow is kept, because it selects the requests. So is a reply
 * whose call occurred, because its absence means that the trace was cut off.
 */
export const droppable = (context: Context): number[] =>
  context.missing.filter((arrow) => arrow > 0 && context.missing.includes(callOf(context, arrow) ?? arrow));

/** The droppable arrows that no request took. */
export function neverTaken(context: Context): number[] {
  const isUnseen = (arrow: number): boolean => context.verdict.arrows[arrow]?.events === 0;
  const calls = droppable(context).filter((arrow) => callOf(context, arrow) === undefined && isUnseen(arrow));
  return withReplies(context, calls);
}
