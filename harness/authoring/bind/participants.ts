import { foldName, type Contract, type ContractMessage } from '../../diagrams/contract/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import type { EventClass } from './event-classes.ts';
import { likenessOfContent } from './likeness.ts';
import { stem, wordsOf } from './words.ts';

/** The probable name of a participant in the trace. */
export interface Namesake {
  readonly lifeline: number;
  /** The traced name, or null if it is uncertain. */
  readonly name: string | null;
  /** How the name was found. `same` means that the names are equal, and the other values are guesses. */
  readonly why: 'same' | 'alike' | 'messages' | 'traffic' | 'unsure';
  /** If the name is uncertain, the candidates, most likely first. */
  readonly others: readonly string[];
}

/** A name is accepted if it has at least this score, and this lead over the next candidate. */
const SURE = 0.45;
const LEAD = 0.12;
const OTHERS_MAX = 4;
/** At most this many names and lifelines are compared. */
const NAMES_MAX = 200;

/**
 * Finds the traced name of each participant: by equal name, or else by similar names, similar messages and
 * communication partners. The most certain match is fixed first, because each known name helps to identify its
 * partners.
 */
export function namesakesOf(contract: Contract, classes: readonly EventClass[], trace: Trace): readonly Namesake[] {
  const names = [
    ...new Map(
      // Add the participants of replies, because event classes leave replies out and would miss a participant that only
      // occurs in them.
      [...classes, ...trace.events.flatMap(({ event }) => (event.kind === 'reply' ? [event] : []))].flatMap(
        ({ from, to }) =>
          [
            [foldName(from), from],
            [foldName(to), to],
          ] as const,
      ),
    ).values(),
  ].slice(0, NAMES_MAX);
  const found = new Map<number, Namesake>();
  const lifelines = lifelinesInUse(contract);
  for (const lifeline of lifelines) {
    const traced = contract.lifelines[lifeline]?.traced ?? [];
    const name = names.find((one) => traced.some((selector) => foldName(selector.name) === foldName(one)));
    if (name !== undefined) found.set(lifeline, { lifeline, name, why: 'same', others: [] });
  }
  const votes = votesOf(contract, classes);
  for (;;) {
    const taken = new Set([...found.values()].map(({ name }) => name));
    const free = names.filter((name) => !taken.has(name));
    const rows = lifelines
      .filter((lifeline) => !found.has(lifeline))
      .map((lifeline) => rank(contract, { lifeline, free, votes, classes, found }));
    const best = rows.filter(isSure).sort((a, b) => scoreOf(b) - scoreOf(a))[0];
    const choice = best?.choices[0];
    if (best === undefined || choice === undefined) {
      for (const { lifeline, choices } of rows)
        found.set(lifeline, {
          lifeline,
          name: null,
          why: 'unsure',
          others: choices
            .filter(({ score }) => score > 0.1)
            .slice(0, OTHERS_MAX)
            .map(({ name }) => name),
        });
      return lifelines.flatMap((lifeline) => found.get(lifeline) ?? []);
    }
    found.set(best.lifeline, { lifeline: best.lifeline, name: choice.name, why: choice.why, others: [] });
  }
}

function lifelinesInUse({ lifelines, messages }: Contract): number[] {
  const used = new Set(messages.flatMap(({ from, to }) => [from, to]));
  return [...lifelines.keys()].filter((lifeline) => used.has(lifeline)).slice(0, NAMES_MAX);
}

interface Choice {
  readonly name: string;
  readonly score: number;
  readonly why: 'alike' | 'messages' | 'traffic';
}

interface Row {
  readonly lifeline: number;
  /** The candidate names, likeliest first. */
  readonly choices: readonly Choice[];
}

const scoreOf = ({ choices }: Row): number => choices[0]?.score ?? 0;

const isSure = ({ choices }: Row): boolean =>
  (choices[0]?.score ?? 0) >= SURE && (choices[0]?.score ?? 0) - (choices[1]?.score ?? 0) >= LEAD;

interface Evidence {
  readonly lifeline: number;
  readonly free: readonly string[];
  readonly votes: Votes;
  readonly classes: readonly EventClass[];
  readonly found: ReadonlyMap<number, Namesake>;
}

function rank(contract: Contract, { lifeline, free, votes, classes, found }: Evidence): Row {
  const label = contract.lifelines[lifeline]?.label ?? '';
  const drawn = drawnRelations(contract, lifeline, found);
  const isKnown = new Set([...found.values()].flatMap(({ name }) => (name === null ? [] : [foldName(name)])));
  const choices = free.map((name): Choice => {
    const alike = likenessOfNames(label, name);
    const voted = votes.get(lifeline)?.get(foldName(name)) ?? 0;
    const traffic = weightOf(drawn) * overlap(drawn, tracedRelations(classes, name, isKnown));
    const score = Math.min(1, 0.6 * alike + 0.5 * voted + 0.55 * traffic);
    const why = 0.6 * alike >= 0.5 * voted && alike >= 0.5 ? 'alike' : 0.5 * voted >= 0.3 ? 'messages' : 'traffic';
    return { name, score, why };
  });
  return { lifeline, choices: choices.sort((a, b) => b.score - a.score) };
}

/** The similarity of two names, from 0 to 1: by shared words, by one containing the other, or by initials. */
export function likenessOfNames(one: string, other: string): number {
  const [a, b] = [foldName(one), foldName(other)];
  if (a === b) return 1;
  const [short, long] = a.length < b.length ? [a, b] : [b, a];
  if (short.length >= 3 && long.includes(short)) return 0.8;
  const [words, others] = [wordsOf(one), wordsOf(other)];
  const common = words.filter((word) => others.map(stem).includes(stem(word))).length;
  if (common > 0) return 0.4 + (0.4 * common) / Math.max(words.length, others.length);
  const initials = (text: string): string =>
    text
      .replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
      .split(/[\s_-]+/u)
      .map((word) => word.charAt(0))
      .join('')
      .toLowerCase();
  if (short.length >= 2 && [one, other].some((name) => initials(name) === short)) return 0.7;
  return 0;
}

/** For each lifeline and traced name, how well the lifeline's messages resemble that name's events. */
type Votes = ReadonlyMap<number, ReadonlyMap<string, number>>;

/** The minimum similarity at which a label is evidence about its participants. */
const TELLING = 0.5;

function votesOf(contract: Contract, classes: readonly EventClass[]): Votes {
  const votes = new Map<number, Map<string, number>>();
  const counts = new Map<number, number>();
  for (const message of contract.messages) {
    if (message.kind === 'reply') continue;
    const ends = [message.from, message.to];
    for (const end of ends) if (end !== null) counts.set(end, (counts.get(end) ?? 0) + 1);
    for (const { one, score } of likest(contract, message, classes))
      for (const [end, name] of [
        [message.from, one.from],
        [message.to, one.to],
      ] as const) {
        if (end === null) continue;
        const own = votes.get(end) ?? new Map<string, number>();
        votes.set(end, own);
        own.set(foldName(name), (own.get(foldName(name)) ?? 0) + score);
      }
  }
  for (const [end, own] of votes)
    for (const [name, score] of own) own.set(name, Math.min(1, score / Math.max(1, (counts.get(end) ?? 1) / 2)));
  return votes;
}

/** The classes most similar to a message. If several tie, they share its score. */
function likest(
  contract: Contract,
  message: ContractMessage,
  classes: readonly EventClass[],
): readonly { readonly one: EventClass; readonly score: number }[] {
  const scored = classes
    .map((one) => ({ one, score: likenessOfContent(contract, message, one) }))
    .filter(({ score }) => score >= TELLING)
    .sort((a, b) => b.score - a.score);
  const top = scored.filter(({ score }) => score === scored[0]?.score);
  return top.map(({ one, score }) => ({ one, score: score / top.length }));
}

/** A participant's partners, grouped by direction, kind of message, and the partner's traced name if that is known. */
type Relations = ReadonlyMap<string, ReadonlySet<string>>;

function relate(relations: Map<string, Set<string>>, key: string, partner: string): void {
  relations.set(key, (relations.get(key) ?? new Set()).add(partner));
}

function drawnRelations(contract: Contract, lifeline: number, found: ReadonlyMap<number, Namesake>): Relations {
  const relations = new Map<string, Set<string>>();
  for (const { from, to, kind } of contract.messages) {
    if (kind === 'reply' || (from !== lifeline && to !== lifeline)) continue;
    const partner = from === lifeline ? to : from;
    const name = partner === null ? null : (found.get(partner)?.name ?? null);
    const direction = from === lifeline ? 'to' : 'from';
    const known = name === null ? 'somebody' : `"${foldName(name)}"`;
    relate(relations, `${kind === 'call' ? 'call' : 'send'} ${direction} ${known}`, String(partner));
  }
  return relations;
}

function tracedRelations(classes: readonly EventClass[], name: string, isKnown: ReadonlySet<string>): Relations {
  const relations = new Map<string, Set<string>>();
  const folded = foldName(name);
  for (const { from, to, kind } of classes) {
    const [sender, receiver] = [foldName(from), foldName(to)];
    if (sender !== folded && receiver !== folded) continue;
    const partner = sender === folded ? receiver : sender;
    const known = isKnown.has(partner) ? `"${partner}"` : 'somebody';
    relate(relations, `${kind === 'call' ? 'call' : 'send'} ${sender === folded ? 'to' : 'from'} ${known}`, partner);
  }
  return relations;
}

/**
 * How much a participant's drawn partners say about its identity, from 0 to 1. A partner whose traced name is unknown
 * counts half.
 */
function weightOf(drawn: Relations): number {
  const weights = [...drawn].map(([relation, partners]) => (relation.endsWith('somebody') ? 0.5 : 1) * partners.size);
  return Math.min(
    1,
    weights.reduce((sum, weight) => sum + weight, 0),
  );
}

/** The weighted Jaccard index of two sets of relations. Unknown partners are compared only by their number. */
function overlap(drawn: Relations, traced: Relations): number {
  let [common, all] = [0, 0];
  for (const key of new Set([...drawn.keys(), ...traced.keys()])) {
    const [a, b] = [drawn.get(key)?.size ?? 0, traced.get(key)?.size ?? 0];
    common += Math.min(a, b);
    all += Math.max(a, b);
  }
  return all === 0 ? 0 : common / all;
}
