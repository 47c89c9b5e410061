import { mistypedFrom } from '../../contract/index.ts';
import { eventPlace, receivedDomainOf, type SourcedEvent } from '../../trace/index.ts';
import { truncated } from './arrow-names.ts';

/** The limit on the names that are compared by edit distance. */
const COMPARED_MAX = 100;

/** How often a domain is used, and its first use. */
interface Named {
  sent: number;
  received: number;
  readonly first: SourcedEvent;
  /** The first participant that was seen in the domain. */
  readonly participant: string;
}

/** The clock domains of a trace. */
interface Domains {
  readonly named: ReadonlyMap<string, Named>;
  /** The first few domains of each participant. */
  readonly byParticipant: ReadonlyMap<string, readonly string[]>;
}

/**
 * Warns about domain names that are probably typos: those used once, or only for receipts. A real process may look
 * like that, so a conforming trace gets a warning only if there is a likely correction.
 */
export function isolatedClockWarnings(events: readonly SourcedEvent[], conforms: boolean): readonly string[] {
  const domains = domainsOf(events);
  const remarks = [...domains.named]
    .filter(([, { sent, received }]) => sent + received === 1 || sent === 0)
    .slice(0, COMPARED_MAX)
    .flatMap(([name, own]) => {
      const isLone = own.sent + own.received === 1;
      const meant = suggestDomain(domains, name, own);
      if (meant === null && (conforms || !isLone || own.sent > 0)) return [];
      const field = own.sent > 0 ? 'domain' : 'receivedDomain';
      const fact = isLone ? 'is not used by any other event' : 'is not the domain of any event';
      return [
        `${field} ${JSON.stringify(name)} (${eventPlace(own.first)}) ${fact}${meant === null ? '' : `; ${meant}`}`,
      ];
    });
  return truncated(remarks);
}

/** Suggests a similar name or, for a receipt, the participant's only other domain. */
function suggestDomain({ named, byParticipant }: Domains, name: string, own: Named): string | null {
  const count = ({ sent, received }: Named): number => (own.sent > 0 ? sent + received : sent);
  const near = mistypedFrom(
    name,
    [...named].flatMap(([other, found]) =>
      other !== name && count(found) > own.sent && !areReplicas(name, other) ? [other] : [],
    ),
  );
  if (near !== undefined) return `did you mean ${JSON.stringify(near)}?`;
  const { participant, sent, received } = own;
  const [home, another] = (byParticipant.get(participant) ?? []).filter((other) => other !== name);
  if (sent > 0 || received > 1 || home === undefined || another !== undefined) return null;
  return `other events of ${participant} use ${JSON.stringify(home)}`;
}

/** Whether two names differ only in their digits, such as `api-1` and `api-2`. */
function areReplicas(one: string, other: string): boolean {
  const withoutNumbers = (name: string): string => name.replace(/\d+/gu, '');
  return withoutNumbers(one) === withoutNumbers(other);
}

/** The number of domains that are remembered per participant: enough for a mistyped domain and two others. */
const DOMAINS_PER_PARTICIPANT_MAX = 3;

function domainsOf(events: readonly SourcedEvent[]): Domains {
  const named = new Map<string, Named>();
  const byParticipant = new Map<string, string[]>();
  const note = (domain: string, participant: string, first: SourcedEvent): Named => {
    let known = named.get(domain);
    if (known === undefined) named.set(domain, (known = { sent: 0, received: 0, first, participant }));
    const own = byParticipant.get(participant);
    if (own === undefined) byParticipant.set(participant, [domain]);
    else if (own.length < DOMAINS_PER_PARTICIPANT_MAX && !own.includes(domain)) own.push(domain);
    return known;
  };
  for (const sourced of events) {
    const { domain, receivedSeq, from, to, point } = sourced.event;
    if (domain !== undefined) note(domain, point === 'receive' ? to : from, sourced).sent++;
    const received = receivedSeq === undefined ? undefined : receivedDomainOf(sourced.event);
    if (received !== undefined) note(received, to, sourced).received++;
  }
  return { named, byParticipant };
}
