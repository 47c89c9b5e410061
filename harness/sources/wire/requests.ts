/** Finds the arrows of one route that are no replies: by their words, by what they were before, or by their order. */
import { groupsOf } from '../../core/base/collections/index.ts';
import { enclosingOperands } from '../../core/contract/index.ts';
import type { WireMessage } from '../../core/trace/index.ts';
import { isOnRoute, type WireArrow } from './arrows.ts';
import { kindOf } from './kinds.ts';
import { teaches, type Basis } from './lessons.ts';
import type { Links } from './owners.ts';
import type { Context, Found, WireRun } from './types.ts';
import { bestByWords, fitsExactly, isExact, wordCount } from './words.ts';

/** The messages of one kind, and what they were taken for. */
interface Group {
  readonly kind: string;
  readonly messages: readonly [WireMessage, ...WireMessage[]];
  readonly hasId: boolean;
  arrow: WireArrow | undefined;
}

type Run = Pick<WireRun, 'client' | 'scenario'>;

/** `messages` are those of the run on the route of `arrows`. */
export function findRequests(
  messages: readonly WireMessage[],
  arrows: readonly WireArrow[],
  run: Run,
  context: Context,
): readonly Found[] {
  const requests = messages.filter(({ status }) => status === undefined);
  const exact = requests.flatMap((message) =>
    arrows
      .filter((arrow) => isExact(arrow, message) && fitsExactly(arrow, message))
      .slice(0, 1)
      .map((arrow) => ({ arrow, message })),
  );
  const others = requests.filter((message) => !exact.some((one) => one.message === message));
  const loose = arrows.filter((arrow) => !others.some((message) => isExact(arrow, message)));
  const groups = new RoutePairing(others, loose, run, context).pair();
  const paired = groups.flatMap(({ arrow, messages: own }) =>
    arrow ? own.map((message) => ({ arrow, message })) : [],
  );
  return [...exact, ...paired].sort((one, other) => one.message.readMs - other.message.readMs);
}

class RoutePairing {
  readonly #groups: readonly Group[];
  readonly #arrows: readonly WireArrow[];
  readonly #context: Context;
  readonly #isLesson: boolean;
  /** A new kind of message after this time is taken for one of the read. */
  readonly #readBackMs: number;

  constructor(messages: readonly WireMessage[], arrows: readonly WireArrow[], run: Run, context: Context) {
    const { links, lessons } = context;
    const hasId = (message: WireMessage): boolean => links.hasId(message, run.client);
    const binaryKinds = binaryKindsOf(messages, arrows, links);
    const kindIn = (message: WireMessage): string => binaryKinds.get(message) ?? kindOf(message);
    [this.#arrows, this.#context, this.#isLesson] = [arrows, context, teaches(run.scenario)];
    this.#readBackMs = run.client.readMs ?? Infinity;
    this.#groups = groupsOf(messages, (message) => `${hasId(message)} ${kindIn(message)}`).map((own) => {
      const kind = kindIn(own[0]);
      const usual = arrows.filter((arrow) => hasId(own[0]) || lessons.withoutId.has(arrow));
      return { kind, messages: own, hasId: hasId(own[0]), arrow: lessons.arrowOf(kind, usual) };
    });
  }

  /** A kind that the undisturbed runs lack is an arrow only by its words. */
  pair(): readonly Group[] {
    for (const arrow of this.#openArrows) this.#pairByWords(arrow);
    if (this.#isLesson) this.#pairByOrder();
    return this.#groups;
  }

  get #openArrows(): readonly WireArrow[] {
    return this.#arrows.filter((arrow) => !this.#groups.some((group) => group.arrow === arrow));
  }

  get #openGroups(): readonly Group[] {
    return this.#groups.filter(({ arrow, messages }) => arrow === undefined && messages[0].readMs < this.#readBackMs);
  }

  #pairByWords(arrow: WireArrow): void {
    const weightOf = ({ messages, hasId }: Group): number =>
      2 * wordCount(arrow, messages[0], this.#arrows) + Number(hasId);
    const [best] = this.#openGroups
      .filter(({ messages }) => bestByWords(messages[0], this.#arrows) === arrow)
      .sort((one, other) => weightOf(other) - weightOf(one));
    if (best !== undefined) this.#take(best, arrow, 'words');
  }

  /** Messages without the run's ID are used only if too few have it, and optional arrows only if enough are left. */
  #pairByOrder(): void {
    const { lessons, diagram } = this.#context;
    const isOnly = this.#arrows.length === 1;
    const open = this.#openArrows.filter((arrow) => isOnly || !lessons.knows(arrow));
    const around = enclosingOperands(diagram.contract.fragments ?? []);
    const required = open.filter(
      ({ message }) => !around(message.drawn).some(({ fragment }) => fragment.kind === 'opt'),
    );
    const all = this.#openGroups.filter((group) => !this.#isOfRival(group));
    const withId = all.filter(({ hasId }) => hasId);
    // A client's connection has the ID as a whole, also in its handshake.
    const withOwnId = withId.filter(({ messages }) => messages.some(({ runs }) => runs !== undefined));
    const groups = [withOwnId, withId].find(({ length }) => length >= Math.max(1, required.length)) ?? all;
    for (const [at, arrow] of (groups.length >= open.length ? open : required).entries()) {
      const group = groups[at];
      if (group !== undefined) this.#take(group, arrow, isOnly && groups.length === 1 ? 'route' : 'order');
    }
  }

  /** It has the words of another diagram's arrow. */
  #isOfRival({ messages: [message] }: Group): boolean {
    return this.#context.rivals.some(
      (rival) => isOnRoute(message, rival) && wordCount(rival, message, this.#arrows) > 0,
    );
  }

  #take(group: Group, arrow: WireArrow, basis: Basis): void {
    const { lessons } = this.#context;
    group.arrow = arrow;
    if (!this.#isLesson) return;
    lessons.learn({ arrow, kind: group.kind, basis });
    if (!group.hasId) lessons.withoutId.add(arrow);
  }
}

/**
 * Without the words of one of several arrows, binary messages differ only by their place: a new one begins when something
 * has come back. Those with an ID are counted apart from those without, such as a handshake.
 */
function binaryKindsOf(
  messages: readonly WireMessage[],
  arrows: readonly WireArrow[],
  links: Links,
): ReadonlyMap<WireMessage, string> {
  const binary = messages.filter(({ form }) => form === 'binary');
  const isRepeated = arrows.length === 1 && arrows[0]?.most === Infinity;
  const kinds = groupsOf(binary, ({ from, to, runs }) => `${from} ${to} ${runs === undefined}`).flatMap((own) => {
    let [place, answeredMs] = [1, Infinity];
    return own.map((message) => {
      if (message.readMs > answeredMs && !isRepeated) place++;
      answeredMs = links.backAfter(message)[0]?.readMs ?? Infinity;
      const named = arrows.length > 1 ? bestByWords(message, arrows) : undefined;
      const kind = `binary message ${place}${message.runs === undefined ? '' : ' with the ID'}`;
      return [message, named?.target.label ?? kind] as const;
    });
  });
  return new Map(kinds);
}
