/** Turns the claims of a run into its events. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { MatchedEvent } from '../../../core/checker/matching/matcher.ts';
import type { RunEvent } from '../../../core/checker/monitor/source-run.ts';
import type { Contract } from '../../../core/contract/index.ts';
import type { Claim, Claims } from './claims.ts';
import { did } from './objects.ts';

/** By the ID of their request. */
export type Replies = ReadonlyMap<string | undefined, MatchedEvent>;

const BY_CERTAINTY: readonly RunEvent['doubt'][] = [undefined, 'one-of-several', 'maybe-undrawn'];

/** The requests and their replies, in trace order. A request is as certain as the most certain of its claims. */
export function eventsOfRun({ messages }: Contract, claims: Claims, replies: Replies): readonly RunEvent[] {
  const replyOf = ({ request }: Claim): MatchedEvent | undefined => replies.get(request.matched.sourced.event.id);
  const isAsDrawn = (claim: Claim): boolean =>
    replyOf(claim)?.messages.some((one) => messages[one]?.replyOf === claim.request.message) === true;
  const kept = claims.flatMap((own) => withoutAttempts(own, isAsDrawn));
  const requests = groupsOf(kept, ({ request }) => request.index).sort(([a], [b]) => a.request.index - b.request.index);
  return requests.flatMap((own): RunEvent[] => {
    const { matched, index } = own[0].request;
    const claimed = own.map(({ request }) => request.message);
    const doubt = BY_CERTAINTY.find((one) => own.some((claim) => claim.doubt === one));
    const rankOf = (one: number): number =>
      BY_CERTAINTY.indexOf(own.find(({ request }) => request.message === (messages[one]?.entry?.of ?? one))?.doubt);
    const fitting = only(matched, (one) => claimed.includes(messages[one]?.entry?.of ?? one));
    // If it fits two branches, the one that names its state is tried first.
    const call = { ...fitting, messages: fitting.messages.toSorted((one, other) => rankOf(one) - rankOf(other)) };
    const links = new Map(
      claimed.flatMap((message) =>
        messages.filter((one) => one.replyOf === message).map((one) => [one.index, { event: index, message }] as const),
      ),
    );
    const reply = replyOf(own[0]);
    if (reply === undefined || links.size === 0) return [{ doubt, ...call }];
    return [
      { doubt, ...call },
      { links, ...only(reply, (one) => links.has(one)) },
    ];
  });
}

/** If a reply is drawn, the requests that got it are meant. Otherwise a failed write does not count. */
function withoutAttempts(claims: readonly Claim[], isAsDrawn: (claim: Claim) => boolean): readonly Claim[] {
  if (claims.some(isAsDrawn)) return claims.filter(isAsDrawn);
  return claims.filter(({ request }) => !did(request, 'failed') || did(request, 'get', 'needless'));
}

const only = (event: MatchedEvent, isKept: (message: number) => boolean): MatchedEvent => ({
  ...event,
  messages: event.messages.filter(isKept),
  wrongStatus: event.wrongStatus.filter(isKept),
});
