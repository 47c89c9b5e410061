/** Aligns the arrows of a diagram with the requests of one run, by a beam search from the first arrow to the last. */
import { isFromBrowser, isPageRequest, isUnsuccessful } from '../../checker/index.ts';
import { isRetryLabel, suggestsError, type Contract } from '../../contract/index.ts';
import { EXTERNAL_CALLER } from '../../trace/index.ts';
import { isConditional, isInLoop, type Arrow, type Relation } from '../structure/arrows.ts';
import type { CallNode } from '../structure/call-tree.ts';
import { labelSimilarity } from '../structure/label-similarity.ts';
import { hasName, nameSimilarity, roleOf } from '../structure/name-similarity.ts';
import { cached } from '../structure/occurrences.ts';
import { wordsOf } from '../words.ts';
import { contentWords } from './features.ts';
import { clientOf, type Item } from './sample-runs.ts';

/** What an arrow stands for. `item` is a position in the run, and `call` a position among the arrows. */
export type Choice =
  | { readonly kind: 'request' | 'redirect' | 'page'; readonly item: number }
  | { readonly kind: 'reply'; readonly call: number }
  | { readonly kind: 'none' };

/** Choices for the first arrows, and what they imply about the participants. */
export interface Alignment {
  readonly choices: readonly Choice[];
  /** The traced name of each lifeline. A client without one has `(external)`. */
  readonly names: ReadonlyMap<number, string>;
  /** Maps each client that the recording does not name (see `clientOf`) to the lifeline that stands for it. */
  readonly clients: ReadonlyMap<string, number>;
  readonly score: number;
}

/** The diagram's inputs to the alignment. */
export interface Drawn {
  readonly contract: Contract;
  readonly arrows: readonly Arrow[];
  readonly relations: readonly (readonly Relation[])[];
}

const WEIGHTS = {
  message: 2.5,
  page: 2,
  reply: 1.5,
  name: 1.5,
  exactLabel: 3,
  labelWord: 1,
  contentWord: 0.4,
  enclosingServer: 1,
  /** The browser sent the request automatically, so a label is unlikely to describe it. */
  followsRedirect: -1,
  unexpectedFailure: -0.4,
  sharedClient: -2,
  reversedOrder: -2,
  skippedItem: -0.02,
  requiredButUnmapped: -1,
} as const;

const BEAM_WIDTH = 60;

/**
 * The best alignment of the arrows with this run. `names` holds the traced names of lifelines that are already decided.
 */
export function align(drawn: Drawn, run: readonly Item[], names: ReadonlyMap<number, string> = new Map()): Alignment {
  const search = new Search(drawn, run);
  const start: Alignment = { choices: [], names, clients: new Map(), score: 0 };
  const [best = start] = drawn.arrows.reduce<Alignment[]>(
    (beam, arrow) =>
      beam
        .flatMap((alignment) => search.successors(alignment, arrow))
        .sort((one, other) => other.score - one.score)
        .slice(0, BEAM_WIDTH),
    [start],
  );
  return best;
}

class Search {
  readonly #drawn: Drawn;
  readonly #run: readonly Item[];
  readonly #labelScores = new Map<string, number>();
  readonly #nameScores = new Map<string, number>();

  constructor(drawn: Drawn, run: readonly Item[]) {
    this.#drawn = drawn;
    this.#run = run;
  }

  successors(alignment: Alignment, arrow: Arrow): Alignment[] {
    const isExpected = arrow.from !== arrow.to && !arrow.scopes.some(isConditional);
    const found = [extended(alignment, { kind: 'none' }, isExpected ? WEIGHTS.requiredButUnmapped : 0)];
    const call = this.#openCall(alignment, arrow);
    if (call !== undefined) found.push(extended(alignment, { kind: 'reply', call }, WEIGHTS.reply));
    for (const [at, item] of this.#run.entries()) {
      const order = this.#orderScore(alignment, at);
      if (order === -Infinity) continue;
      for (const kind of ['request', 'redirect', 'page'] as const) {
        const named = this.#withEnds(alignment, arrow, item, kind);
        const gain = named === undefined ? -Infinity : order + this.#labelScore(arrow, item, { at, kind });
        if (named !== undefined && gain > -Infinity) found.push(extended(named, { kind, item: at }, gain));
      }
    }
    return found;
  }

  /**
   * The call that this arrow could reply to: the latest request in the opposite direction that got a reply in the run,
   * and has no reply arrow yet on this path through the diagram.
   */
  #openCall({ choices }: Alignment, { from, to, template }: Arrow): number | undefined {
    const { arrows, relations } = this.#drawn;
    const isOnPath = (at: number): boolean => relations[choices.length]?.[at]?.kind !== 'exclusive';
    const call = choices.findLastIndex(
      (choice, at) =>
        choice.kind === 'request' &&
        arrows[at]?.from === to &&
        arrows[at].to === from &&
        this.#run[choice.item]?.reply !== undefined &&
        isOnPath(at),
    );
    const isAnswered = choices.some((choice, at) => choice.kind === 'reply' && choice.call === call && isOnPath(at));
    return call < 0 || isAnswered || template !== undefined ? undefined : call;
  }

  #orderScore({ choices }: Alignment, item: number): number {
    const relations = this.#drawn.relations[choices.length] ?? [];
    let latest = -1;
    for (const [at, choice] of choices.entries()) {
      if (!('item' in choice) || relations[at]?.kind === 'exclusive') continue;
      if (choice.item === item && choice.kind !== 'redirect') return -Infinity;
      if (relations[at]?.kind === 'sequential') latest = Math.max(latest, choice.item);
    }
    return item < latest ? WEIGHTS.reversedOrder : WEIGHTS.skippedItem * (item - latest);
  }

  /** Adds the participant names that this choice implies. Undefined if they contradict earlier ones. */
  #withEnds(alignment: Alignment, arrow: Arrow, item: Item, kind: Choice['kind']): Alignment | undefined {
    const { from, to } = arrow;
    const { event, redirectedBy, reply } = item;
    if ((from === to) !== (event.from === event.to)) return undefined;
    const isUsed = alignment.choices.some((one) => one.kind === 'redirect' && this.#run[one.item] === item);
    if (kind === 'page') {
      if (!isPageRequest(event) || reply?.status !== 200) return undefined;
      return this.#withSender(this.#named(alignment, from, event.to), to, item);
    }
    if (isUsed || this.#isOtherRequest(alignment, arrow, item)) return undefined;
    const isToClient = event.to === EXTERNAL_CALLER;
    const received = isToClient
      ? this.#withSender(alignment, to, { ...item, event: { ...event, from: event.to } })
      : this.#named(alignment, to, event.to);
    if (kind === 'request') return this.#withSender(received, from, item);
    return redirectedBy === undefined || redirectedBy === event.to
      ? undefined
      : this.#named(received, from, redirectedBy);
  }

  /**
   * Whether an arrow with a different label already stands for this request. If so, this arrow's path names another
   * request, and is not just a different spelling.
   */
  #isOtherRequest({ choices }: Alignment, arrow: Arrow, { node, event }: Item): boolean {
    if (arrow.template === undefined || arrow.matchesAsDrawn(event)) return false;
    return choices.some(
      (one, at) =>
        'item' in one && this.#run[one.item]?.node === node && this.#drawn.arrows[at]?.drawn.text !== arrow.drawn.text,
    );
  }

  /**
   * Assigns the request's sender to the lifeline. If the recording does not name the sender, the lifeline is an
   * external client. The exception is an HTTP exchange that is not from a browser, which a server may have sent.
   */
  #withSender(alignment: Alignment | undefined, lifeline: number, { event, during }: Item): Alignment | undefined {
    if (alignment === undefined || event.from !== EXTERNAL_CALLER) return this.#named(alignment, lifeline, event.from);
    const mayBeServer = event.span?.isExchange === true && !isFromBrowser(event);
    const named = mayBeServer ? alignment : this.#named(alignment, lifeline, EXTERNAL_CALLER);
    if (named === undefined) return undefined;
    const client = clientOf(event);
    const isShared = event.span?.isExchange === true && (named.clients.get(client) ?? lifeline) !== lifeline;
    const isNested = during !== undefined && named.names.get(lifeline) === during;
    return {
      ...named,
      clients: named.clients.has(client) ? named.clients : new Map([...named.clients, [client, lifeline]]),
      score: named.score + (isNested ? WEIGHTS.enclosingServer : isShared ? WEIGHTS.sharedClient : 0),
    };
  }

  #named(alignment: Alignment | undefined, lifeline: number, name: string): Alignment | undefined {
    const known = alignment?.names.get(lifeline);
    if (alignment === undefined || known !== undefined) return known === name ? alignment : undefined;
    if (name !== EXTERNAL_CALLER && [...alignment.names.values()].includes(name)) return undefined;
    const gain = cached(this.#nameScores, `${lifeline} ${name}`, () => this.#nameScore(lifeline, name));
    const names = new Map([...alignment.names, [lifeline, name]]);
    return gain === -Infinity ? undefined : { ...alignment, names, score: alignment.score + gain };
  }

  #nameScore(index: number, name: string): number {
    const { lifelines } = this.#drawn.contract;
    const lifeline = lifelines[index];
    if (lifeline === undefined || lifelines.some((other) => other !== lifeline && hasName(other, name)))
      return -Infinity;
    const isPerson = lifeline.isActor === true || roleOf(lifeline.label) === 'person';
    const receives = this.#run.some(({ event }) => event.to === name && event.kind === 'call');
    if (isPerson && receives) return -Infinity;
    return WEIGHTS.name * Math.max(...[name, name.split(/[.:]/u)[0] ?? ''].map((one) => nameSimilarity(lifeline, one)));
  }

  #labelScore(arrow: Arrow, item: Item, { at, kind }: { at: number; kind: Choice['kind'] }): number {
    return cached(this.#labelScores, `${arrow.drawn.index} ${at} ${kind}`, () => {
      const { event, node, reply, redirectedBy } = item;
      const { isExact, contradicts, sharesWord, words } = labelSimilarity(arrow, node, [], event);
      const content = contentWords(event);
      const shared = wordsOf(arrow.drawn.text).filter((word) => content.has(word)).length;
      const isOwnStep = event.from === event.to;
      if (contradicts && !isRespelled(arrow, node)) return -Infinity;
      if (isOwnStep && !sharesWord && !isExact) return -Infinity;
      const next = this.#drawn.arrows[this.#drawn.arrows.indexOf(arrow) + 1]?.drawn.text ?? '';
      const isUnexpected =
        reply !== undefined && isUnsuccessful(reply) && !isInLoop(arrow) && !suggestsError(next) && !isRetryLabel(next);
      return (
        (kind === 'page' ? WEIGHTS.page : WEIGHTS.message) +
        WEIGHTS.exactLabel * Number(isExact) +
        WEIGHTS.labelWord * (Number(sharesWord) / 2 + words) +
        WEIGHTS.contentWord * Math.min(shared, 4) +
        WEIGHTS.followsRedirect * Number(kind === 'request' && redirectedBy !== undefined && !sharesWord) +
        WEIGHTS.unexpectedFailure * Number(isUnexpected)
      );
    });
  }
}

/**
 * Whether the drawn path is another spelling of the node's path, such as `/sendMessage` for `/message:send`, or the
 * same path without an extension.
 */
function isRespelled({ template }: Arrow, { shape: { method, tokens } }: CallNode): boolean {
  const segments = tokens.filter(({ text }) => text !== '/');
  if (template?.method !== method || template.segments.length !== segments.length) return false;
  return template.segments.every((segment, at) => {
    if (segment.kind !== 'text') return true;
    const [drawn = [], traced = []] = [segment.text, segments[at]?.text ?? ''].map((text) =>
      wordsOf(text.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')),
    );
    const common = drawn.filter((word) => traced.includes(word)).length;
    return segment.text === segments[at]?.text || common >= Math.max(2, drawn.length - 1, traced.length - 1);
  });
}

const extended = (alignment: Alignment, choice: Choice, gain: number): Alignment => ({
  ...alignment,
  choices: [...alignment.choices, choice],
  score: alignment.score + gain,
});
