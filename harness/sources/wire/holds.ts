/** Says which arrows the grid should hold, and what else it must know of a record. */
import { neededAnswers, type Contract } from '../../core/contract/index.ts';
import { WIRE_CLIENT, type WireFacts, type WireMessage } from '../../core/trace/index.ts';
import { isOfClient, isReply, isToItself, mayWaitFor, memberOf, repliesTo, type WireArrow } from './arrows.ts';
import { teaches } from './lessons.ts';
import { readWire } from './read-wire.ts';
import type { Found, WireReading } from './types.ts';
import { unfoundArrows } from './unfound.ts';

/** An arrow between two nodes. */
export interface HeldArrow {
  /** Indexes into `Contract.drawn`. */
  readonly arrows: readonly number[];
  /** The links that it may take, as sender and receiver, by member. Outside a fan-out there is one entry. */
  readonly links: readonly (readonly (readonly [string, string])[])[];
  /** So many members must be held that the others do not suffice. */
  readonly enough: number;
  /** A later arrow waits for it. */
  readonly isAwaited: boolean;
  /** The client may get its answer while one member still lacks it. */
  readonly mayLag: boolean;
  /** Its reply is held too, which shows the same wait. */
  readonly hasReply: boolean;
}

/** Those that each undisturbed client has had. The members are those of the latest. */
export function heldArrowsOf(contract: Contract, facts: WireFacts): readonly HeldArrow[] {
  const wire = readWire(contract, facts);
  const { diagram } = wire;
  const byClient = [...Map.groupBy(wire.runs, ({ client }) => client).values()]
    .filter((runs) => runs.every(({ scenario }) => teaches(scenario)))
    .map((runs) => runs.flatMap(({ found }) => found));
  // A poll that is held cannot be told from those that get nothing. Its reply is held in its place.
  const polls = byClient.flat().flatMap(({ arrow, message }) => (wire.links.isPoll(message) ? arrow : []));
  const usual = diagram.arrows
    .filter((arrow) => !polls.includes(arrow))
    .filter((arrow) => !isOfClient(arrow) && !isToItself(arrow) && !arrow.isSync)
    .filter((arrow) => byClient.length > 0 && byClient.every((found) => found.some((one) => one.arrow === arrow)));
  const awaited = usual.filter((arrow) =>
    diagram.arrows.some((later) => !isReplyOf(later, arrow, wire) && mayWaitFor(later, arrow, diagram)),
  );
  return usual.map((arrow) => {
    const links = linksOf(arrow, byClient.at(-1) ?? []);
    const enough = Math.max(1, links.length - neededOf(arrow, links.length) + 1);
    const isForAnswer = diagram.arrows.some((later) => isOfClient(later) && mayWaitFor(later, arrow, diagram));
    return {
      ...{ arrows: arrow.target.arrows, links, enough },
      isAwaited: awaited.includes(arrow) && enough <= links.length,
      mayLag: !isReply(arrow) && (enough > 1 || !isForAnswer),
      hasReply: repliesTo(arrow, diagram).some((reply) => awaited.includes(reply)),
    };
  });
}

/** A reply cannot come before its request, so it needs no hold. */
const isReplyOf = (later: WireArrow, arrow: WireArrow, { diagram }: WireReading): boolean =>
  isReply(later) && repliesTo(arrow, diagram).includes(later);

/** The client may take another member next time, so a link is any between the two participants. */
function linksOf(arrow: WireArrow, found: readonly Found[]): HeldArrow['links'] {
  const all = arrow.senders.flatMap((from) => arrow.receivers.map((to) => [from, to] as const));
  if (arrow.fanOut === undefined) return [all];
  // A reply that nothing waited for may still be on its way, so its members are those that were asked.
  const isOwn = (one: Found): boolean => one.arrow === arrow || arrow.calls.includes(one.arrow.message.index);
  const members = new Set(found.filter(isOwn).map((one) => memberOf(one.arrow, one.message)));
  return [...members]
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .map((member) => all.filter(([from, to]) => memberOf(arrow, { from, to }) === member));
}

function neededOf({ fanOut, senders, receivers }: WireArrow, asked: number): number {
  const isInGroup = senders.some((node) => receivers.includes(node));
  const counts = (fanOut?.counts ?? []).map((count) => neededAnswers(count, asked, isInGroup).needed);
  return counts.length === 0 ? asked : Math.max(...counts);
}

/** The messages of the last scenario that are one of these arrows. */
export function messagesOfArrow(contract: Contract, facts: WireFacts, drawn: number): readonly WireMessage[] {
  return foundLast(contract, facts)
    .filter(({ arrow }) => arrow.target.arrows.includes(drawn))
    .map(({ message }) => message);
}

/** How many pairs of nodes have exchanged each request in the last scenario. It is highest for a run of the drawn shape. */
export function arrowCountOf(contract: Contract, facts: WireFacts): number {
  const keys = foundLast(contract, facts)
    .filter(({ call, arrow }) => call === undefined && !arrow.isSync)
    .map(({ arrow, message }) => `${arrow.message.index} ${message.from} ${message.to}`);
  return new Set(keys).size;
}

const foundLast = (contract: Contract, facts: WireFacts): readonly Found[] =>
  readWire(contract, facts)
    .runs.filter(({ scenario }) => scenario === facts.scenarios.at(-1))
    .flatMap(({ found }) => found);

/** The label of an arrow that only the silence of its link ties to its run, if there is one. Clients must then run alone. */
export function arrowWithoutId(contract: Contract, facts: WireFacts, { ofNodes = false } = {}): string | undefined {
  const { runs, links } = readWire(contract, facts);
  const requests = runs.flatMap(({ found, client }) =>
    found.filter(({ call, message, arrow }) => call === undefined && !arrow.isSync && !links.hasId(message, client)),
  );
  return requests.find(({ message }) => !ofNodes || message.from !== WIRE_CLIENT)?.arrow.target.text;
}

/** Whether a drawn arrow has not been found yet, and may still come. */
export const awaitsArrow = (contract: Contract, facts: WireFacts): boolean =>
  unfoundArrows(readWire(contract, facts), facts).some(({ isAwaited }) => isAwaited);
