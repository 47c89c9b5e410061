/** The words and the picture of a read that breaks a promise. */
import { joined, sentence, showAsIs, type ShownText } from '../../base/secrets/index.ts';
import { pick } from '../../base/collections/index.ts';
import type { Contract } from '../../contract/index.ts';
import {
  isStrike,
  placeInReadRecord,
  type FaultFacts,
  type ReadBack,
  type ReadClient,
  type ReadFacts,
} from '../../trace/index.ts';
import { EMPTY_RUN, withViolations, type Excerpt, type InstanceVerdict, type Violation } from '../../verdict/index.ts';
import { strikesText } from '../faults/scenario.ts';

/** The read that shows the failure of one client's run. */
export interface FailedRead {
  readonly topic: 'lost' | 'stale' | 'doubled' | 'recovery';
  readonly read: ReadBack;
  readonly client: ReadClient;
  readonly isConfirmed: boolean;
  /** The arrow that has confirmed the run, if one is drawn. */
  readonly answer: number | null;
}

interface Scenario {
  readonly contract: Contract;
  readonly facts: ReadFacts;
  readonly faults: FaultFacts | undefined;
}

/** By topic: the start of the text, what the member did, and the label of its answer. */
const WORDS = {
  lost: ['a confirmed write was lost', 'did not have it', 'not found'],
  stale: ['a read was stale', 'did not have it yet', 'not found'],
  doubled: ['a write was doubled', 'had it more than once', 'found more than once'],
  recovery: ['the system did not recover', 'still answered no read', 'no answer'],
} as const;

/** The run with the read as its last rows, and as its first violation. */
export function withFailedRead(run: InstanceVerdict, failed: FailedRead, scenario: Scenario): InstanceVerdict {
  const own = (run.timeline ?? []).map((row) => ({ ...row, violating: false }));
  const [request, reply] = rowsOf(failed, own, scenario);
  const violation: Violation = {
    ...{ kind: 'unexpected', arrow: failed.answer, event: reply.event, mustFollow: null, expected: [] },
    topic: failed.topic,
    text: textOf(failed, scenario.faults),
  };
  const timeline = [...own, request, reply];
  const excerpt = timeline.filter(({ isFault }) => isFault === undefined);
  const rest = { ...EMPTY_RUN, ...pick(run, ['key', 'run', 'events', 'taken']) };
  return withViolations({ ...rest, timeline, excerpt }, [violation, ...run.violations]);
}

function rowsOf(
  { read, topic }: FailedRead,
  own: readonly Excerpt[],
  { contract: { lifelines, messages }, facts }: Scenario,
): readonly [Excerpt, Excerpt] {
  const client = String(lifelines[messages[0]?.from ?? 0]?.label);
  const seq = Math.max(0, ...own.map(({ event }) => event.seq));
  const lastRank = Math.max(...own.flatMap(({ ranks = [] }) => ranks));
  const ranksAt = (step: number): Pick<Excerpt, 'ranks'> =>
    lastRank < 0 ? {} : { ranks: [lastRank + step, lastRank + step + 1] };
  const place = placeInReadRecord(facts.reads.indexOf(read));
  const [participant = read.member, names = []] =
    Object.entries(facts.nodes).find(([, all]) => all.includes(read.member)) ?? [];
  const isMember = names.length > 1;
  const node = isMember ? read.member : participant;
  return [
    {
      event: { ...place, seq: seq + 1, from: client, to: node, kind: 'call', label: 'read' },
      ...{ arrow: null, violating: false, ...ranksAt(1) },
      ...(isMember && { members: { to: node } }),
    },
    {
      event: { ...place, seq: seq + 2, from: node, to: client, kind: 'reply', label: WORDS[topic][2] },
      ...{ arrow: null, violating: true, ...ranksAt(3) },
      ...(isMember && { members: { from: node } }),
    },
  ];
}

const durationText = (ms: number): ShownText =>
  ms < 1000 ? sentence`${Math.round(ms)} ms` : sentence`${showAsIs((ms / 1000).toFixed(1))} s`;

function textOf({ topic, read, client, isConfirmed }: FailedRead, faults: FaultFacts | undefined): ShownText {
  const [title, deed] = WORDS[topic];
  const end = [
    isConfirmed ? sentence`was confirmed` : sentence`ended unconfirmed`,
    ...(faults ? [whenText(client, faults)] : []),
  ];
  const later = durationText(Math.max(0, read.ms - client.ms));
  return sentence`${title}: ${showAsIs(client.run)} ${joined(end, ' ')}, but ${later} later ${showAsIs(read.member)} ${deed}`;
}

/** `12 ms before the crash of redis at "OK"`. */
function whenText({ ms }: ReadClient, faults: FaultFacts): ShownText {
  const sinceMs = ms - Number(faults.events.find(isStrike)?.ms);
  return sentence`${durationText(Math.abs(sinceMs))} ${sinceMs < 0 ? 'before' : 'after'} ${strikesText(faults)}`;
}
