/** What a verdict on the wire rests on, and what blocks it. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { showText, sentence, showAsIs, type ShownText } from '../../core/base/secrets/index.ts';
import { shownBy } from '../../core/contract/index.ts';
import { subjectOf, type Note } from '../../core/verdict/index.ts';
import { isAnswer, isOnRoute, isReply, isToDisk, isToItself, mayWaitFor, type WireArrow } from './arrows.ts';
import { isWrite } from './syncs.ts';
import { assignedValuesOf } from './assigned.ts';
import { isProvoked, type Exchange } from './attempts.ts';
import type { RunReading } from './events.ts';
import { kindOf } from './kinds.ts';
import type { Found, WireReading, WireRun } from './types.ts';
import type { Unfound } from './unfound.ts';

type NoteMaker = (readings: readonly RunReading[], wire: WireReading) => readonly Note[];

const MAKERS: readonly NoteMaker[] = [
  seen,
  pairedByOrder,
  unread,
  assigned,
  unorderedSends,
  undrawnErrors,
  otherWords,
  resends,
  changedResends,
];

export const notesOf: NoteMaker = (readings, wire) => MAKERS.flatMap((make) => make(readings, wire));

/** `"replicate"`. */
export const quoted = ({ target }: WireArrow): ShownText => sentence`"${showAsIs(target.text)}"`;

const subjectsOf = ({ target, message }: WireArrow): readonly string[] => [
  subjectOf(target.contract.drawn[message.drawn]),
];

/** The start of a kind that is in our own words, or in those of HTTP. The rest is from a payload. */
const OWN_WORDS = /^(?:\dxx|GET|HEAD|POST|PUT|PATCH|DELETE|binary message.*)\b/;

function shown(kind: string, { diagram }: WireReading): string {
  const [own = ''] = OWN_WORDS.exec(kind) ?? [];
  return own + showText(kind.slice(own.length), shownBy(diagram.contract));
}

const listed = (kind: Note['kind'], start: string, items: readonly string[]): readonly Note[] =>
  items.length === 0 ? [] : [{ kind, text: `${start}: ${[...new Set(items)].join(', ')}` }];

const arrowsWith = ({ runs, diagram }: WireReading, holds: (found: Found) => boolean): readonly WireArrow[] =>
  diagram.arrows.filter((arrow) => runs.some(({ found }) => found.some((one) => one.arrow === arrow && holds(one))));

function seen(_: unknown, wire: WireReading): readonly Note[] {
  const arrows = arrowsWith(wire, ({ arrow }) => !isToItself(arrow));
  const writes = arrows.filter((arrow) => isToDisk(arrow) && isWrite(arrow.message, wire.diagram));
  const syncs = arrows.filter((arrow) => isToDisk(arrow) && !writes.includes(arrow));
  return [
    ...listed('advice', 'seen on the wire', arrows.filter(({ isSync }) => !isSync).map(quoted)),
    ...listed('unrecorded', 'seen as a sync of any file that the node had written', syncs.map(quoted)),
    ...listed('unrecorded', 'assumed, since a write is seen only with its sync', writes.map(quoted)),
  ];
}

function pairedByOrder(_: unknown, wire: WireReading): readonly Note[] {
  const pairings = wire.lessons.pairings.filter(({ basis }) => basis === 'order');
  const items = pairings.map(({ arrow, kind }) => `${quoted(arrow)} with ${shown(kind, wire)}`);
  return listed('assumed', 'paired by their order', items);
}

function unread(_: unknown, wire: WireReading): readonly Note[] {
  const binary = arrowsWith(wire, ({ message }) => message.form === 'binary');
  return listed('unrecorded', 'binary, so their content was not read', binary.map(quoted));
}

function assigned(_: unknown, { runs }: WireReading): readonly Note[] {
  const items = runs.flatMap((run) =>
    run.found.flatMap((one) => assignedValuesOf(one, run).map(([name]) => `${name} of ${quoted(one.arrow)}`)),
  );
  return listed('unrecorded', 'the client did not send these values, so they were not compared', items);
}

/** Two sends of one node are in order only if the later one waits for something that the earlier one has caused. */
function unorderedSends(_: unknown, wire: WireReading): readonly Note[] {
  const { diagram } = wire;
  const arrows = arrowsWith(wire, () => true);
  const pairs = arrows.flatMap((later, at) => {
    const earlier = arrows
      .slice(0, at)
      .findLast(({ message }) => message.from === later.message.from && !diagram.areBeside(message, later.message));
    return earlier === undefined || isProvenOrder(earlier, later, wire)
      ? []
      : `${quoted(earlier)} before ${quoted(later)}`;
  });
  return listed('unrecorded', 'the wire does not prove the order of two sends', pairs);
}

const isProvenOrder = (earlier: WireArrow, later: WireArrow, { diagram }: WireReading): boolean =>
  isToDisk(earlier) ? isAnswer(later) : !isToItself(earlier) && mayWaitFor(later, earlier, diagram);

/** One note for each arrow of the runs without a hold. Under one, a node may time out, refuse and send again. */
function byArrow(
  readings: readonly RunReading[],
  foundIn: (reading: RunReading) => readonly Found[],
  noteOf: (first: Found) => Omit<Note, 'subjects'>,
): readonly Note[] {
  const all = readings.filter(({ run }) => run.scenario.hold === undefined).flatMap(foundIn);
  return groupsOf(all, ({ arrow }) => arrow).map(([first]) => ({
    ...noteOf(first),
    subjects: subjectsOf(first.arrow),
  }));
}

function undrawnErrors(readings: readonly RunReading[], wire: WireReading): readonly Note[] {
  return byArrow(
    readings,
    ({ run }) => (run.scenario.isDisturbed ? [] : run.errors),
    ({ arrow, message }) => ({
      kind: 'undrawn-error',
      text: `${quoted(arrow)} got an error reply (${message.status ?? shown(kindOf(message), wire)}); the diagram has no reply for it`,
    }),
  );
}

function otherWords(readings: readonly RunReading[], wire: WireReading): readonly Note[] {
  return byArrow(
    readings,
    ({ run }) => run.unusual,
    ({ arrow, message }) => ({
      kind: 'other-words',
      text: `${quoted(arrow)} had other words (${shown(kindOf(message), wire)}) than with one client and no delay`,
    }),
  );
}

function resends(readings: readonly RunReading[]): readonly Note[] {
  const isUnprovoked = (found: Found, run: WireRun): boolean =>
    found.message.form !== 'binary' && !isProvoked(found, run);
  return byArrow(
    readings,
    ({ run, exchanges }) =>
      exchanges.flatMap(({ attempts }) => attempts.slice(1).filter((one) => isUnprovoked(one, run))),
    ({ arrow }) => ({ kind: 'second-send', text: `${quoted(arrow)} was sent again, although nothing was delayed` }),
  );
}

/** A retry under a new key does its work twice, although its receiver removes duplicates. */
function changedResends(readings: readonly RunReading[]): readonly Note[] {
  const changedIn = ({ attempts }: Exchange): readonly Found[] => {
    const [first, ...others] = attempts.filter(({ message }) => message.deliveredMs !== undefined);
    const mayDiffer = first?.message.form === 'binary' || first?.arrow.message.idempotent !== undefined;
    return mayDiffer ? [] : others.filter(({ message }) => message.text !== first?.message.text);
  };
  return byArrow(
    readings.filter(({ run }) => run.scenario.isDisturbed),
    ({ exchanges }) => exchanges.flatMap(changedIn),
    ({ arrow }) => ({
      kind: 'repeated-write',
      text: `${quoted(arrow)} was sent again with other content, so its receiver may do the work twice`,
    }),
  );
}

/** A reply is not named beside its request. */
export const unfoundNotes = (unfound: readonly Unfound[]): readonly Note[] =>
  unfound
    .filter(
      ({ arrow }) => !unfound.some(({ arrow: { message } }) => isReply(arrow) && arrow.calls.includes(message.index)),
    )
    .map(({ arrow, cause }) => ({
      kind: 'unread-arrow',
      text: `${quoted(arrow)} was not found: ${cause}`,
      subjects: subjectsOf(arrow),
    }));

/** Why the runs cannot be checked at all, if that is so. */
export function doubtOf(runs: readonly WireRun[], wire: WireReading): string | undefined {
  return runs.flatMap((run) => [...undrawnFanOuts(run), ...gapsIn(run, wire)])[0];
}

function undrawnFanOuts({ found, scenario }: WireRun): readonly string[] {
  const single = found.filter(({ arrow, call }) => (arrow.fanOut ?? call) === undefined && arrow.most === 1);
  return groupsOf(scenario.isDisturbed ? [] : single, ({ arrow }) => arrow).flatMap((own) => {
    const [{ arrow }, { size }] = [own[0], new Set(own.map(({ message }) => message.to))];
    const loop = `loop for each ${arrow.target.to.name.toLowerCase()}`;
    const advice = `draw those members as one participant, with it and its reply inside "${loop}", or "${loop}, until a majority" if not all must answer`;
    return size > 1 ? `${quoted(arrow)} reaches ${size} members, but is drawn for one; ${advice}` : [];
  });
}

/** A message that was not kept matters only if it could have been an arrow of the run. */
function gapsIn({ messages }: WireRun, { lessons }: WireReading): readonly string[] {
  return messages
    .filter(({ followsGap, form }) => followsGap && form !== 'binary')
    .filter((one) => one.runs !== undefined || [...lessons.withoutId].some((arrow) => isOnRoute(one, arrow)))
    .map(({ from, to }) => `${from} sent too many messages to ${to} in one run, so some were not kept`);
}

/** A message of an unknown kind may be an arrow that no run has had, and so explain a violation. */
export function unpairedMessages(runs: readonly WireRun[], wire: WireReading): readonly string[] {
  const seenArrows = arrowsWith(wire, () => true);
  const open = wire.diagram.arrows.filter((arrow) => !seenArrows.includes(arrow) && !isReply(arrow));
  return runs.flatMap(({ messages, found, errors, client }) => {
    const taken = new Set([...found, ...errors].map(({ message }) => message.id));
    const isUnknown = (one: (typeof messages)[number]): boolean =>
      !taken.has(one.id) && one.status === undefined && (one.form !== 'binary' || wire.links.hasId(one, client));
    return open
      .filter((arrow) => messages.some((one) => isUnknown(one) && isOnRoute(one, arrow)))
      .map(
        (arrow) => `a message without the words of ${quoted(arrow)} may be that arrow; give it a "line" in the binding`,
      );
  });
}
