/** Quotes the events of a run with their members. */
import type { Contract } from '../../../contract/index.ts';
import { isOnRouteOf, type Excerpt, type InstanceVerdict, type QuotedEvent } from '../../../verdict/index.ts';
import { candidatesOfEvent } from '../../matching/matcher.ts';
import { deferExcerpt, excerptAround, isQuoted, runRows, timelineOf } from '../../violations/excerpt.ts';
import { messageAt } from './layout.ts';
import { memberAt } from './nodes.ts';
import type { Consumed } from './one-of-many.ts';

const ANSWERS_MAX = 10;

interface Shown {
  readonly events: readonly (Omit<Consumed, 'message'> & { readonly message: number | undefined })[];
  /** The answers that a count had, by event index. */
  readonly counted: readonly number[];
  readonly hasTimeline: boolean;
}

/** Adds the excerpt and the timeline, which have the events of all members. */
export function withMemberRows(
  contract: Contract,
  verdict: InstanceVerdict,
  { events: placed, counted, hasTimeline }: Shown,
): InstanceVerdict {
  if (verdict.outcome === 'conforms' && !hasTimeline) return verdict;
  const events = placed.map(({ event }) => event);
  const all = placed.flatMap(({ event, cast, message = candidatesOfEvent(event)[0] }) =>
    message === undefined ? [] : { event, cast, message },
  );
  const arrows = new Map(all.map(({ event, message }) => [event.index, messageAt(contract, message).drawn]));
  const bySend = new Map(all.map((one) => [sendKey(one.event.sourced.event, one.event.sourced), one]));
  const rowsOf = (list: typeof timelineOf): Excerpt[] =>
    list(events, verdict.violations[0]?.event ?? null, ({ index }) => arrows.get(index) ?? null).map((row) => {
      const own = bySend.get(sendKey(row.event, row.event));
      return own === undefined
        ? row
        : { ...row, members: membersOf(contract, own), ...(counted.includes(own.event.index) && { isCounted: true }) };
    });
  const [first] = verdict.violations;
  const awaited = first?.count && contract.drawn[first.mustFollow ?? -1];
  const isAnswer = ({ index }: (typeof events)[number]): boolean =>
    counted.includes(index) || isOnRouteOf(awaited, contract.drawn[arrows.get(index) ?? -1]);
  // The earlier answers explain a count, however early they were, and whether or not they counted.
  const withAnswers: typeof timelineOf = (_, culprit, arrowOf) => {
    const rows = excerptAround(events, culprit, arrowOf);
    const answers = events
      .filter((one) => isAnswer(one) && (counted.includes(one.index) || one.sourced.event.seq < Number(culprit?.seq)))
      .slice(-ANSWERS_MAX);
    const earlier = answers.filter(({ sourced }) => !rows.some(({ event }) => isQuoted(sourced, event)));
    return [...runRows(earlier, null, arrowOf), ...rows];
  };
  return {
    ...verdict,
    excerpt: verdict.outcome === 'conforms' ? [] : deferExcerpt(() => rowsOf(withAnswers)),
    ...(hasTimeline && { timeline: rowsOf(timelineOf) }),
  };
}

const sendKey = ({ seq }: Pick<QuotedEvent, 'seq'>, { source, line }: Pick<QuotedEvent, 'source' | 'line'>): string =>
  `${source}:${line}:${seq}`;

function membersOf(contract: Contract, { event, message, cast }: Consumed): NonNullable<Excerpt['members']> {
  const [from, to] = (['from', 'to'] as const).map((end) => {
    const lifeline = messageAt(contract, message)[end];
    return memberAt(contract, event, lifeline, end) ?? cast.get(lifeline ?? -1);
  });
  return { ...(from !== undefined && { from }), ...(to !== undefined && { to }) };
}
