/** Edits for a call that is still open when its sender replies. The reply goes on waiting for the other calls. */
import type { Line } from '../text/lines.ts';
import type { Range } from '../text/outline.ts';
import { nameArrows, withReplies, type Context, type Edit, type Proposer } from './edit.ts';
import { parOf } from './fragments.ts';
import { wholeCall } from './overlaps.ts';
import { callsBeforeReplies } from './timing.ts';

interface OpenCall {
  readonly call: number;
  /** The call with its nested arrows and replies. */
  readonly own: Range;
  /** What is drawn below that, down to the sender's reply. */
  readonly rest: Range;
}

function openCalls(context: Context): OpenCall[] {
  return callsBeforeReplies(context)
    .filter(({ isAwaited }) => !isAwaited)
    .map(({ call, reply }) => {
      const range = context.outline.cover([call, reply]);
      const own = wholeCall(context, range, call);
      return { call, own, rest: range.slice(own.length) };
    });
}

/** A reply arrow stays, so that its status is still checked. */
function release(context: Context, { call, own, rest }: OpenCall): Edit[] {
  if (withReplies(context, [call]).length > 1) return [parOf(context, [own, rest], [call])];
  const line = context.outline.pathOf(call)[0]?.extent?.line;
  if (line === undefined) return [];
  const asAsync = (one: Line): Line => (one.origin === line ? { ...one, text: context.syntax.asAsync(one.text) } : one);
  const summary = `draw ${nameArrows(context, [call])} as asynchronous`;
  const insert = context.lines.range(line, line).map(asAsync);
  // Another thread may send it after the calls that are drawn below it.
  const par = parOf(context, [own, rest.slice(0, -1)], [call]);
  const splices = par.splices.map((splice) => ({ ...splice, insert: splice.insert.map(asAsync) }));
  return [
    { summary, arrows: [call], splices: [{ at: line, remove: 1, insert }] },
    { ...par, summary: `${summary}, and ${par.summary}`, splices },
  ];
}

/** For the open calls that have other arrows between them and the reply. */
export const releaseEarlyCalls: Proposer = (context) =>
  openCalls(context).flatMap((open) => (open.rest.length > 1 ? release(context, open) : []));

/** For the others. A move is tried first, because spans show `res.send(); audit()` as such a call too. */
export const releaseLastCalls: Proposer = (context) =>
  openCalls(context).flatMap((open) => (open.rest.length > 1 ? [] : release(context, open)));
