/** A mapping of arrows to recorded calls, and its lines of YAML. */
import type { CallArrow, Resolution } from '../../../extras/calls/checker/index.ts';
import { messageLines } from '../entry-lines.ts';
import { REVIEW } from '../rules/rule.ts';
import { comment, scalar, section } from '../yaml-text.ts';
import type { Mapped } from './evidence.ts';
import { placeLikeness, SURE_LIKENESS } from './resemblance.ts';

/** What the binding says about a call arrow. If its label names the operation, that is only whose code it is. */
export interface Entry extends Mapped {
  /** Another operation that fits almost as well. */
  readonly rival?: Mapped | undefined;
}

export type Draft = ReadonlyMap<CallArrow, Entry>;

/** Whether the label's words single out the operation, so that a difference from it is not the search's own mistake. */
export const isSure = (entry: Entry | undefined): boolean =>
  entry !== undefined && (entry.isNamed || (entry.likeness >= SURE_LIKENESS && entry.rival === undefined));

/** The `participants` and `messages` of a draft. `events` has the number of events of each arrow, for the comments. */
export function draftLines(diagram: Resolution, draft: Draft, events: readonly number[] = []): string[] {
  const { contract } = diagram;
  const byDrawn = new Map([...draft].map(([{ message }, entry]) => [message.drawn, entry]));
  const entries = contract.drawn.map((drawn) => {
    const entry = byDrawn.get(drawn.index);
    const details = entry?.isNamed === false ? { match: entry.operation.pattern } : {};
    return { arrow: { drawn }, choice: { kind: 'call' }, details, entry };
  });
  const messages = messageLines(contract, entries, events, (group) => [
    ...new Set(group.flatMap(({ entry }) => notesOn(entry))),
  ]);
  return draft.size === 0 ? [] : [...participantLines(diagram, draft, events), ...section('messages', messages, [])];
}

function notesOn(entry: Entry | undefined): string[] {
  if (entry?.isNamed !== false) return [];
  const basis = isSure(entry) ? 'its words' : 'its participants and order';
  return [
    `${REVIEW}: guessed from ${basis}${entry.rival === undefined ? '' : `; or ${entry.rival.operation.pattern}`}`,
  ];
}

/** Names the code of each participant, unless `check` is certain of all of it. */
function participantLines(
  { contract, participants, calleeOf }: Resolution,
  draft: Draft,
  events: readonly number[],
): readonly string[] {
  const code = [...draft]
    .flatMap(([{ message }, entry]) => {
      const { from, to } = message;
      const callee = from === to ? [] : [{ ...entry.operation, sender: from, lifeline: to }];
      return entry.caller === undefined ? callee : [...callee, { ...entry.caller, sender: null, lifeline: from }];
    })
    .filter(({ file }) => file !== undefined);
  const [entries, notes]: [string[], string[]] = [[], []];
  for (const [lifeline, { id, label, isActor }] of contract.lifelines.entries()) {
    const isSenders = ({ place, sender, first }: (typeof code)[number]): boolean =>
      calleeOf(first).owner === sender || code.some((other) => other.place === place && other.lifeline === sender);
    const own = code.filter((one) => one.lifeline === lifeline && !isSenders(one));
    const found = participants.isCertain(lifeline) ? participants.unitsOf(lifeline).map(({ file }) => file) : [];
    const added = own.filter(
      ({ file = '', first }) => found.length === 0 || !(found.includes(file) || calleeOf(first).owner === lifeline),
    );
    const names = added.map(({ file = '', className = file }) =>
      code.some((other) => other.file === file && other.lifeline !== lifeline && !isSenders(other)) ? className : file,
    );
    const mark = added.some((one) => calleeOf(one.first).owner !== lifeline && placeLikeness([label, id], one) < 1)
      ? ` ${comment(`${REVIEW}: chosen by its calls`)}`
      : '';
    if (added.length > 0)
      entries.push(`  ${scalar(id)}: [${[...new Set([...found, ...names])].map(scalar).join(', ')}]${mark}`);
    else if (found.length > 0) notes.push(comment(`${label} was found in ${found.join(', ')}`, 2));
    else if (
      isActor !== true &&
      !contract.messages.some(({ from, to, drawn }) => [from, to].includes(lifeline) && (events[drawn] ?? 0) > 0)
    )
      notes.push(comment(`${scalar(id)}: FILE, FOLDER, CLASS or LIBRARY (no call of ${label} was recognized)`, 2));
  }
  return section('participants', entries, notes);
}
