/** Ranks the recorded operations that an arrow may mean. */
import { wordsOfName, type CallArrow } from '../../extras/calls/checker/index.ts';
import { storeNamed, storesOf } from '../../extras/spans/conventions/index.ts';
import {
  contradicts,
  isAdapterOf,
  labelLikeness,
  memoized,
  placeLikeness,
  SURE_LIKENESS,
  testLikeness,
  type Operation,
  type Proposal,
} from '../bind/index.ts';

/** The score of an operation is the sum of the weights that apply. */
const WEIGHTS = {
  /** The search chose it for this arrow, or for another one. */
  chosen: 4,
  taken: -1.5,
  /** Times the likeness of the label to its name, of the receiver to its code, and of the sender to its caller. */
  words: 5,
  receiver: 3,
  sender: 2,
  /** The label is a call of its very name, which outweighs where it was recorded. */
  named: 12,
  /** The label is a route that ends with its name. A unit test calls such a handler directly. */
  handler: 5,
  /** Its whole name is the label's first word, as `emit` is for "emit run-start". */
  verb: 3,
  /** It is called inside the outer arrow's operation, less for each piece of code in between. */
  inside: 3,
  detour: -0.6,
  /** It is called beside the outer arrow's operation. People often draw a step one layer too deep. */
  beside: 2.4,
  /** For an arrow to a database, cache or file system: the operation reaches it, or nothing ties the two. */
  store: 1.5,
  noStore: -1.5,
  /** It comes between the operations of the arrows above and below. */
  inOrder: 1,
  /** For an outermost arrow: times the share of the arrows inside that it seems to make, and the likeness of its tests' names. */
  contains: 4,
  tests: 2,
  opposed: -2.5,
  /** For a constructor, unless the label speaks of making an object, and if it does. */
  constructor: -2,
  created: 3,
};

/** An operation with a lower score has nothing in common with the arrow. */
const SCORE_MIN = 1.2;
/** How many of an inner arrow's best operations count as evidence for the operation around them. */
const INNER_MAX = 3;
const CONSIDERED_MAX = 40;
/** Requests to many paths must not crowd out the functions. */
const REQUESTS_MAX = 2;

const CREATES = /^(?:new|opens?|creates?|constructs?|init\w*|instantiates?)\b/iu;

export const isConstructor = ({ pattern, first }: Operation): boolean =>
  first.call.owners?.includes(pattern) === true && /^\p{Lu}/u.test(pattern);

const isNamedBy = (verb: string, { pattern }: Operation): boolean => pattern.split('.').at(-1) === verb.toLowerCase();

const hasDrawnName = ({ kind, drawnName }: CallArrow, { first }: Operation): boolean =>
  kind !== 'prose' && kind !== 'request' && first.call.name === drawnName;

/** Whether a function has the name of the last segment of the label's route, as `callback` for `GET /auth/callback?x`. */
export function isHandlerOf(label: string, { kind, pattern }: Operation): boolean {
  const [, segment] = /\b[A-Z]+ (?:\/[^\s?]*)?\/([\w-]+)\/?(?:[\s?]|$)/u.exec(label) ?? [];
  return kind === 'code' && segment !== undefined && wordsOfName(segment).join() === wordsOfName(pattern).join();
}

const isRequest = ({ kind }: Operation): boolean => kind === 'request' || kind === 'outgoing';

/** The operations of each arrow, the best first. */
export class CallRanking {
  readonly #proposal: Proposal;
  readonly #all: readonly Operation[];
  readonly #arrows: readonly CallArrow[];

  constructor(proposal: Proposal) {
    [this.#proposal, this.#all] = [proposal, proposal.operations.all];
    this.#arrows = [...proposal.calls.arrows.values()];
  }

  readonly of = memoized((arrow: CallArrow): readonly Operation[] => {
    const { draft } = this.#proposal;
    const taken = new Set([...draft.values()].map(({ operation }) => operation));
    const inContext = this.#contextOf(arrow);
    const scored = [...this.#scoresAlone(arrow)].map(([operation, score]): [Operation, number] => {
      const search =
        draft.get(arrow)?.operation === operation ? WEIGHTS.chosen : Number(taken.has(operation)) * WEIGHTS.taken;
      return [operation, score + search + inContext(operation)];
    });
    const isPlausible = (operation: Operation): boolean =>
      draft.get(arrow)?.operation === operation ||
      (this.#isInReach(arrow, operation) && !this.#isSpokenFor(arrow, operation));
    return best(scored)
      .slice(0, CONSIDERED_MAX)
      .filter(isPlausible)
      .filter(
        (operation, at, all) =>
          !isRequest(operation) || all.slice(0, at).filter(isRequest).length < REQUESTS_MAX || arrow.kind === 'request',
      );
  });

  /** The operation that the arrow is known to mean, or else its best candidate. */
  likeliest(arrow: CallArrow): Operation | undefined {
    const entry = this.#proposal.draft.get(arrow);
    return entry?.isNamed === true ? entry.operation : this.of(arrow)[0];
  }

  /** Without a word in common, an operation must occur where the arrow is drawn: inside the outer call, if that is known. */
  #isInReach(arrow: CallArrow, operation: Operation): boolean {
    const { calls, operations, draft } = this.#proposal;
    const { from, to, drawn } = arrow.message;
    const outer = calls.arrows.get(arrow.parent ?? -1);
    const entry = outer && draft.get(outer);
    const likeness = labelLikeness(calls.contract.drawn[drawn]?.text ?? '', operation);
    const occurrences = entry && operations.inside(entry.operation).occurrences.get(operation);
    if (operation.kind === 'request' && entry !== undefined && occurrences === undefined) return false;
    const hasInner = this.#arrows.some(({ parent }) => parent === arrow.message.index);
    if (outer === undefined && hasInner && operation.bodies.length === 0) return false;
    if (likeness >= SURE_LIKENESS || (isConstructor(operation) && this.#fit(to, operation) === 1)) return true;
    if (entry?.isNamed === true && occurrences === undefined) return false;
    // Most self-arrows are no calls.
    return from !== to || likeness > 0 || operation.bodies.length > 0;
  }

  /** Whether known arrows inside the same call account for all of the operation's calls there. */
  #isSpokenFor(arrow: CallArrow, operation: Operation): boolean {
    const { calls, operations, draft } = this.#proposal;
    const known = [...draft].filter(
      ([other, entry]) =>
        other !== arrow && other.parent === arrow.parent && entry.isNamed && entry.operation === operation,
    );
    const parent = calls.arrows.get(arrow.parent ?? -1);
    const around = known.length > 0 && parent ? this.likeliest(parent) : undefined;
    const bodies = (around && operations.inside(around).occurrences.get(operation))?.map(({ body }) => body) ?? [];
    // Two branches may draw the same call.
    const isExclusive =
      known.some(([{ message }]) => message.to === arrow.message.to) &&
      calls.contract.fragments?.some(({ kind }) => kind === 'alt') === true;
    return (
      !isExclusive &&
      known.length > 0 &&
      bodies.every((body) => bodies.filter((one) => one === body).length <= known.length)
    );
  }

  /** The evidence from the arrows around, beside and inside this one. */
  #contextOf(arrow: CallArrow): (operation: Operation) => number {
    const { calls, operations, draft } = this.#proposal;
    const parent = calls.arrows.get(arrow.parent ?? -1);
    const around = (parent && this.likeliest(parent)) ?? draft.get(arrow)?.caller;
    const inside = around && operations.inside(around).occurrences;
    const beside = (around === undefined ? [] : this.#callersOf(around)).map(
      (one) => operations.inside(one).occurrences,
    );
    const positionOf = (operation: Operation | undefined): number | undefined =>
      operation && inside?.get(operation)?.[0]?.position;
    const placed = (isAbove: boolean): number[] =>
      this.#arrows
        .filter((one) => one !== arrow && one.parent === arrow.parent)
        .filter(({ message }) => message.index < arrow.message.index === isAbove)
        .flatMap((one) => positionOf(draft.get(one)?.operation) ?? []);
    const [after = -1, before = Infinity] = [placed(true).at(-1), placed(false)[0]];
    const inner = this.#arrows
      .filter((one) => one.parent === arrow.message.index)
      .map((one) => [draft.get(one)?.operation ?? [], best([...this.#scoresAlone(one)]).slice(0, INNER_MAX)].flat());
    return (operation) => {
      const nearby = beside.flatMap((occurrences) => occurrences.get(operation) ?? []);
      const position = positionOf(operation) ?? NaN;
      const made =
        inner.length > 0 && operation.bodies.length > 0 ? operations.inside(operation).occurrences : undefined;
      const share = inner.filter((some) => some.some((one) => made?.has(one))).length / Math.max(1, inner.length);
      return (
        Math.max(nearness(WEIGHTS.inside, inside?.get(operation) ?? []), nearness(WEIGHTS.beside, nearby)) +
        WEIGHTS.inOrder * Number(after < position && position < before) +
        WEIGHTS.contains * share * (parent === undefined ? 1 : 0.5) +
        (operation === around ? WEIGHTS.taken : 0)
      );
    };
  }

  /** The evidence from the arrow's own label and ends. */
  readonly #scoresAlone = memoized((arrow: CallArrow): ReadonlyMap<Operation, number> => {
    const { contract } = this.#proposal.calls;
    const { from, to, drawn } = arrow.message;
    const text = contract.drawn[drawn]?.text ?? '';
    const scoreOf = (operation: Operation): number =>
      WEIGHTS.words * labelLikeness(text, operation) +
      WEIGHTS.receiver * this.#fit(to, operation) * (from === to ? 0.5 : 1) +
      WEIGHTS.sender * Math.max(0, ...this.#callersOf(operation).map((caller) => this.#fit(from, caller))) +
      (arrow.parent === undefined ? WEIGHTS.tests * testLikeness(`${text} ${contract.spec.name}`, operation) : 0) +
      WEIGHTS.named * Number(hasDrawnName(arrow, operation)) +
      WEIGHTS.handler * Number(isHandlerOf(text, operation)) +
      WEIGHTS.verb * Number(isNamedBy(arrow.verb, operation)) +
      this.#storeScore(to, text, operation) +
      (contradicts(arrow.verb, operation) ? WEIGHTS.opposed : 0) +
      (isConstructor(operation) ? (CREATES.test(text) ? WEIGHTS.created : WEIGHTS.constructor) : 0);
    return new Map(this.#all.map((operation) => [operation, scoreOf(operation)]));
  });

  #storeScore(lifeline: number | null, text: string, operation: Operation): number {
    const { lifelines } = this.#proposal.calls.contract;
    const { id = '', label = '' } = lifelines[lifeline ?? -1] ?? {};
    const drawn = wordsOfName(`${id} ${label}`).flatMap((word) => storeNamed(word) ?? []);
    const reached = operation.kind === 'statement' ? ['database'] : storesOf(operation.first.call);
    if (drawn.some((store) => reached.includes(store))) return WEIGHTS.store;
    const isAdapter = isAdapterOf(lifelines, lifeline, operation) || placeLikeness([label, id], operation) > 0;
    return drawn.length > 0 && !isAdapter && labelLikeness(text, operation) === 0 ? WEIGHTS.noStore : 0;
  }

  readonly #callersOf = memoized(({ uses }: Operation): readonly Operation[] => [
    ...new Set(uses.flatMap(({ outer }) => (outer && this.#proposal.operations.of(outer)) ?? [])),
  ]);

  /** From 0 to 1: how likely the operation is the participant's. */
  readonly #fit = memoized((lifeline: number | null, operation: Operation): number => {
    const { contract, participants, calleeOf } = this.#proposal.calls;
    const { id = '', label = '' } = contract.lifelines[lifeline ?? -1] ?? {};
    const { owner, standsFor } = calleeOf(operation.first);
    const isRemote = isRequest(operation) && participants.mayBeRemote(lifeline);
    const isOwn = owner === lifeline || standsFor.includes(lifeline ?? -1);
    return Math.max(
      placeLikeness([label, id], operation),
      isOwn ? (participants.unitsOf(lifeline).length > 1 && !participants.isCertain(lifeline) ? 0.4 : 1) : 0,
      isAdapterOf(contract.lifelines, lifeline, operation) ? 0.8 : 0,
      isRemote ? 0.4 : 0,
    );
  });
}

/** The weight of the most direct of these calls, or 0 if there is none. */
const nearness = (weight: number, calls: readonly { readonly path: readonly string[] }[]): number =>
  Math.max(0, ...calls.map(({ path }) => weight + WEIGHTS.detour * path.length));

const best = (scored: readonly (readonly [Operation, number])[]): Operation[] =>
  scored
    .filter(([, score]) => score >= SCORE_MIN)
    .sort(([, one], [, other]) => other - one)
    .map(([operation]) => operation);
