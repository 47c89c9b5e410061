import { suggestsError } from '../../../core/base/words/index.ts';
import { isInLoop, type Arrow, type Relation } from './arrows.ts';
import { asParent, type CallNode } from './call-tree.ts';
import { isFrontTier } from './name-similarity.ts';
import { isErrorStatus, type Choice, type Mapping, type MappingProblem } from './problem.ts';

/**
 * What each kind of evidence adds to the score of a mapping. Similar words only break ties, but two distinctive words
 * outweigh a reversed order. So if the sample has "refund" before "charge", the arrows are mapped by their words and
 * the order is reported as a bug.
 */
export const WEIGHTS = {
  message: 2.5,
  reply: 1.5,
  sharedEvents: -0.1,
  name: 1.5,
  sharedName: -1.2,
  namedLayer: 0.1,
  /** A layer that only its position suggests. It is slightly worse than leaving a required arrow unmapped. */
  unnamedLayer: -1.1,
  /** A name such as `Validator` is mapped to another process that it does not resemble. */
  remoteComponent: -3,
  /**
   * A proxy is mapped to a lifeline that is not named like a proxy. The penalty must exceed what such a mapping gains
   * by also matching the proxy's call and replies.
   */
  undrawnProxy: -8,
  /** A person's first arrow is the entry request, unless it goes to a user interface or a proxy. */
  actorEntry: 1,
  exactLabel: 3,
  distinctiveWord: 1,
  similarWords: 0.5,
  sameAccess: 0.2,
  otherAccess: -1,
  /** The node is not an entry point, and no arrow above stands for any of its callers. */
  foreignParent: -3,
  startsMidRequest: -0.6,
  /** The node's caller is drawn, but is not the call that the sender is handling at this point. */
  distantParent: -0.8,
  newRequest: -0.5,
  /** No trace ID or key links the request to the arrows above. */
  unlinkedRequest: -0.8,
  reversedOrder: -1.5,
  bothBranches: -5,
  missingCompanion: -1.2,
  requiredButUnmapped: -1,
  wrongRepetition: -0.5,
  /** A dashed arrow is read as a message, although the call above it has a reply. */
  ignoredReply: -1.5,
  wrongArrowStyle: -0.3,
  branchOutcome: 0.4,
  healthCheck: -1.5,
  brokenPin: -100,
  undrawnChild: -0.1,
  /** The rest applies to flows. This is for each word that the label shares with the query or the body. */
  contentWord: 0.4,
  /** The arrow is read as the page that a request returned, which is less likely than a request or a redirect. */
  page: -0.5,
  /** A request of unknown origin is attributed to the server that was handling another request at that time. */
  enclosingServer: 1,
  guessedServer: -0.1,
  /** The browser sent the request automatically, so a label is unlikely to describe it. */
  followsRedirect: -1,
  unexpectedFailure: -0.4,
  /** Two participants would have the same user agent. */
  sharedClient: -2,
  skippedRequest: -0.02,
} as const;

/** One step of the search: the next arrow, after the choices made so far. */
export interface Step {
  readonly problem: MappingProblem;
  readonly mapping: Mapping;
  readonly arrow: Arrow;
  readonly relations: readonly Relation[];
}

const HEALTH_CHECK =
  /^(?:GET|HEAD) (?:\/[\w-]+){0,2}\/_?(?:health(?:z|y|-?check)?|readyz?|readiness|livez|liveness|metrics|ping|favicon\.ico)(?:\/live)?\/?$|^grpc\.health\./iu;

export const isHealthCheck = (label: string): boolean => HEALTH_CHECK.test(label);

/** The part of the score that depends only on the arrow and the node. */
export function ownScore(problem: MappingProblem, arrow: Arrow, node: CallNode): number {
  const { isExact, isDistinctive, access, sharesWord, words } = problem.labelSimilarity(arrow, node);
  const repeats = node.parent !== null && problem.statistics.repetitionsOf(node).length > 1;
  const isOneWay = arrow.isOneWay || arrow.drawn.style === 'dashed';
  return (
    WEIGHTS.message +
    WEIGHTS.exactLabel * Number(isExact) +
    WEIGHTS.distinctiveWord * Number(isDistinctive) +
    WEIGHTS.similarWords * words +
    WEIGHTS.sameAccess * Number(access > 0) +
    WEIGHTS.otherAccess * Number(access < 0 && !isExact) +
    WEIGHTS.actorEntry * Number(isActorEntry(problem, arrow, node)) +
    WEIGHTS.wrongRepetition * Number(repeats !== isInLoop(arrow)) +
    WEIGHTS.wrongArrowStyle * Number(isOneWay && node.kind === 'call') +
    WEIGHTS.healthCheck * Number(!sharesWord && isHealthCheck(node.text)) +
    WEIGHTS.branchOutcome * outcomeAgreement(problem, arrow, node)
  );
}

const isActorEntry = (problem: MappingProblem, arrow: Arrow, { parent, kind }: CallNode): boolean =>
  arrow === problem.arrows[0] &&
  problem.people.has(arrow.from) &&
  parent === null &&
  kind === 'call' &&
  !isFrontTier(problem.labelOf(arrow.to));

/** From -1 to 1: a branch named after a failure should map to events of requests that failed, and others should not. */
function outcomeAgreement({ tree }: MappingProblem, { scopes }: Arrow, { events }: CallNode): number {
  if (!scopes.some(({ kind }) => kind === 'alt' || kind === 'break')) return 0;
  const failed = events.filter((event) =>
    isErrorStatus(tree.events[tree.replies.get(tree.roots[event] ?? -1) ?? -1]?.status ?? 0),
  );
  return ((scopes.some(({ guard }) => suggestsError(guard)) ? 1 : -1) * failed.length) / events.length;
}

/** Scores nodes by their position in the call tree. `handled` is the open call or latest message to the sender. */
export function positionScorer(
  { problem, mapping, relations }: Step,
  handled: CallNode | undefined,
): (node: CallNode) => number {
  const above = new Set(
    mapping.choices.flatMap((choice, at) =>
      choice.kind === 'message' && relations[at]?.kind !== 'exclusive' ? [asParent(choice.node)] : [],
    ),
  );
  const parents = new Set([...above].map(({ parent }) => parent));
  return ({ parent }) => {
    if (!problem.hasParents || parent === handled || problem.hasOnlyExchanges) return 0;
    if (parent === null && problem.tree.flow !== undefined) return 0;
    if (parent === null) return above.size === 0 ? 0 : WEIGHTS.newRequest + (handled ? WEIGHTS.distantParent : 0);
    if (above.size === 0) return WEIGHTS.startsMidRequest;
    if (handled === undefined && parents.has(parent)) return 0;
    for (let caller: CallNode | null = parent; caller !== null; caller = caller.parent)
      if (above.has(caller)) return WEIGHTS.distantParent;
    return WEIGHTS.foreignParent * (handled === undefined ? 1 : 3);
  };
}

/** How far the sample disagrees with what the diagram says about this arrow and those above it. Never positive. */
export function consistencyScore(step: Step, choice: Choice): number {
  const { problem, mapping, arrow, relations } = step;
  const unmapped = WEIGHTS.requiredButUnmapped * unmappedCount(step, choice);
  if (choice.seen === null) return unmapped;
  let [reversed, together, alone, unlinked] = [0, 0, 0, 0];
  for (const [at, earlier] of mapping.choices.entries()) {
    const relation = relations[at];
    if (earlier.seen === null || earlier.seen === choice.seen || relation === undefined) continue;
    const found = problem.statistics.compare(earlier.seen, choice.seen);
    const areMessages = earlier.kind === 'message' && choice.kind === 'message';
    // Inside a loop, compare the order only if the earlier arrow is required. An optional arrow may first occur in a
    // later iteration than the arrow below it.
    const isOrdered = relation.kind === 'sequential' && (!relation.sharesLoop || relation.needsEarlier);
    // Compare a reply's order only with the messages that its sender sent while handling the call. Otherwise a call in
    // the wrong order would be penalized twice: for itself and for its reply.
    const isOwnWork = choice.kind === 'reply' && problem.arrows[at]?.from === arrow.from && at > choice.call;
    if (isOrdered && (areMessages || isOwnWork)) reversed = Math.max(reversed, found.reversed);
    if (!found.areCorrelated) {
      unlinked = Number(choice.kind === 'message' && choice.node.parent === null);
      continue;
    }
    if (relation.kind === 'exclusive') {
      if (isOwn(earlier) && isOwn(choice) && !relation.sharesLoop)
        together = Math.max(together, 1 - Math.max(found.firstAlone, found.secondAlone));
      continue;
    }
    if (relation.needsLater && isOwn(earlier)) alone = Math.max(alone, found.firstAlone);
    if (relation.needsEarlier && isOwn(choice)) alone = Math.max(alone, found.secondAlone);
  }
  return (
    unmapped +
    WEIGHTS.unlinkedRequest * unlinked +
    WEIGHTS.reversedOrder * reversed +
    WEIGHTS.bothBranches * together ** 2 +
    WEIGHTS.missingCompanion * Math.sqrt(alone)
  );
}

const isOwn = (choice: Choice): boolean => choice.kind === 'message' && !choice.isShared;

/** Whether the choice shows that the arrow's branch was taken. A reply without a status fits every branch. */
function provesBranch(arrow: Arrow | undefined, choice: Choice): boolean {
  return choice.kind === 'message' ? !choice.isShared : choice.seen !== null && arrow?.status !== undefined;
}

/**
 * Counts the arrows that have no events although their branch was taken. Each is counted once, at the step of the
 * search that shows both facts.
 */
function unmappedCount(
  { problem: { arrows, relations: all }, mapping: { choices }, arrow, relations }: Step,
  choice: Choice,
): number {
  const isMissing = (one: Arrow | undefined, { kind }: Choice): boolean => kind === 'none' && one?.from !== one?.to;
  const isRequired = (at: number): boolean =>
    choices.some(
      (other, by) =>
        provesBranch(arrows[by], other) && (by < at ? all[at]?.[by]?.needsLater : all[by]?.[at]?.needsEarlier),
    );
  if (isMissing(arrow, choice)) return Number(isRequired(choices.length));
  if (!provesBranch(arrow, choice)) return 0;
  return choices.filter((other, at) => isMissing(arrows[at], other) && relations[at]?.needsEarlier && !isRequired(at))
    .length;
}

/** Counts the calls that a mapped call makes in the sample, but that no arrow stands for. */
export function undrawnCalls({ nodes }: MappingProblem, { choices }: Mapping): number {
  const mapped = new Set<CallNode | null>(
    choices.flatMap((choice) => (choice.kind === 'message' ? [asParent(choice.node)] : [])),
  );
  return nodes.filter((node) => node.kind === 'call' && mapped.has(node.parent) && !mapped.has(node)).length;
}

/** Prefers the endpoint that the diagram describes most completely. */
export const coverageScore = (problem: MappingProblem, mapping: Mapping): number =>
  WEIGHTS.undrawnChild * Math.sqrt(undrawnCalls(problem, mapping));
