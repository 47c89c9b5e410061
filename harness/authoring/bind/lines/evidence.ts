/** How well the words, the counts and the order of some lines fit a step. The numbers are points. */
import { meanOf } from './runs.ts';
import type { Statement } from './statements.ts';
import { likenessIn, SAME_WORD, termsOf } from './step-words.ts';
import { areApart, type Step } from './steps.ts';

/** The lines of a statement in the runs of one split, or only those with one status. */
export interface Occurrences {
  readonly statement: Statement;
  readonly status: number | undefined;
  /** By run: the indexes of the lines. */
  readonly places: ReadonlyMap<number, readonly number[]>;
  /** The share of the runs that have one, and of those the share that have several. */
  readonly share: number;
  readonly repeats: number;
  /** From 0 to 1. The counts of one run say nothing in favor of a line. */
  readonly certainty: number;
  /** The runs have an ID, and these lines lack it. */
  readonly lacksId: boolean;
}

/** A step with some lines. */
export interface Placed {
  readonly step: Step;
  readonly occurrences: Occurrences;
}

/** No words make up for it. */
export const IMPOSSIBLE = 20;
/** For lines that each run repeats, although their step is drawn once. */
const REPEAT_POINTS = -1.2;

/** Rates the statements of a log by their words. */
export class WordEvidence {
  readonly #statements: readonly Statement[];
  readonly #rarities = new Map<string, number>();
  readonly #scores = new Map<Step, Map<Statement, number>>();

  constructor(statements: readonly Statement[]) {
    this.#statements = statements;
  }

  scoreOf(step: Step, statement: Statement): number {
    const known = this.#scores.getOrInsertComputed(step, () => new Map<Statement, number>());
    return known.getOrInsertComputed(
      statement,
      () => this.#ofLabel(step, statement) + this.#ofContext(step, statement),
    );
  }

  /** Whether the lines have anything of the step's label. */
  hasWordOf(step: Step, statement: Statement): boolean {
    return this.#ofLabel(step, statement) > 0;
  }

  #ofLabel(step: Step, statement: Statement): number {
    const { words, remarks } = step;
    // A short message that has the label is about it.
    const weight = 3 + 2 / Math.max(1, statement.words.length);
    const ofWhole = hasLabel(step, statement) ? Math.min(1, words.length / 2) : 0;
    return weight * this.#found(words, statement) + 0.6 * this.#found(remarks, statement) + ofWhole;
  }

  #ofContext({ context, call }: Step, statement: Statement): number {
    const ofCall = call === undefined ? 0 : this.#found(termsOf(call.label), statement);
    return 0.6 * this.#found(context, statement) + (statement.isCompletion ? 1.5 : 0.5) * ofCall;
  }

  #found(wanted: readonly string[], { words, fields }: Statement): number {
    const worthOf = (word: string): number =>
      this.#rarityOf(word) * Math.max(likenessIn(words, word), likenessIn(fields, word) / 2);
    return wanted.reduce((sum, word) => sum + worthOf(word), 0) / Math.max(1, wanted.length) ** 0.7;
  }

  #rarityOf(word: string): number {
    return this.#rarities.getOrInsertComputed(word, () => {
      const count = this.#statements.filter(({ words }) => likenessIn(words, word) >= SAME_WORD).length;
      return Math.max(1, count) ** -0.25;
    });
  }
}

/** Whether `check` would find the step's label in these lines. */
export const hasLabel = ({ find }: Step, { example }: Statement): boolean => find(example.record.text) !== undefined;

/** The points for all but the words. Below zero, some words must speak for the lines. */
export function fitOf(placed: Placed): number {
  if (!mayHaveStatus(placed)) return -IMPOSSIBLE;
  const { step, occurrences } = placed;
  const { statement, status, lacksId, certainty } = occurrences;
  const ofStatus = status === undefined ? 0 : 1.5;
  const counts = fitOfCounts(placed);
  const ofCounts = Math.min(counts, counts * certainty);
  return (
    ofStatus + ofCounts + fitOfOutcome(step, statement) + fitOfStage(step, statement) - 0.3 * Number(lacksId) - 0.4
  );
}

/** A drawn status takes the lines with that status, and a drawn request or its reply no line of another request. */
function mayHaveStatus({ step, occurrences: { statement, status } }: Placed): boolean {
  if (!statement.hasStatus) return true;
  const { template, finders } = step.call ?? step.target;
  const isOtherRequest = template !== undefined && finders[0]?.find(statement.example.record.text) === undefined;
  return status === step.status && !isOtherRequest;
}

function fitOfCounts({
  step: { branch, isInLoop, mayRepeat },
  occurrences: { share, repeats, status },
}: Placed): number {
  const ofRepeats = (mayRepeat ? 0.6 : REPEAT_POINTS) * repeats;
  if (branch === undefined) return ofRepeats + 0.6 - (isInLoop ? 0.6 : 3) * (1 - share);
  // The status of a branch that no run takes still has a place in its statement.
  if (share === 0) return status === undefined ? -4 : -1;
  return ofRepeats + (share < 1 ? 0.6 : -0.2);
}

function fitOfOutcome({ isFailure, isNearFailure }: Step, { isAlarmed, hasStatus }: Statement): number {
  if (hasStatus) return 0;
  if (isFailure) return isAlarmed ? 0.8 : -0.4;
  if (isAlarmed) return isNearFailure ? 0.2 : -3;
  return 0;
}

/** A reply is the end of its call. Of a send and its receipt, the send keeps the drawn order. */
function fitOfStage({ target }: Step, { isStart, isCompletion, isSend, isReceipt }: Statement): number {
  const progress = Number(isCompletion) - Number(isStart);
  const ofProgress = target.isDashed ? 0.4 * progress - 0.4 * Number(progress < 0) : -0.2 * progress;
  return ofProgress + 0.3 * Number(isSend) - 0.2 * Number(isReceipt);
}

/** How the lines of two steps stand to each other, as shares of the runs. */
interface Relation {
  /** Of the runs with both: the first one's lines all come after the other's. */
  readonly late: number;
  /** The runs with both, of those with the rarer one, and of those with the more frequent one. */
  readonly meet: number;
  readonly same: number;
}

const COMPARED_RUNS = 40;
const relations = new WeakMap<Occurrences, Map<Occurrences, Relation>>();

function relationOf(one: Occurrences, other: Occurrences): Relation {
  const known = relations.getOrInsertComputed(one, () => new Map<Occurrences, Relation>());
  return known.getOrInsertComputed(other, () => {
    const [rare, frequent] = one.places.size < other.places.size ? [one, other] : [other, one];
    const runs: number[] = [];
    for (const run of rare.places.keys()) if (runs.push(run) >= COMPARED_RUNS) break;
    const both = runs.filter((run) => frequent.places.has(run));
    const isLate = (run: number): boolean => Number(one.places.get(run)?.[0]) > Number(other.places.get(run)?.at(-1));
    const meet = both.length / Math.max(1, runs.length);
    return { late: meanOf(both.map(isLate).map(Number)), meet, same: (meet * rare.share) / (frequent.share || 1) };
  });
}

/** The points that two choices cost together. The step of `one` is drawn first. */
export function clashOf(one: Placed, other: Placed): number {
  if (one.occurrences.statement === other.occurrences.statement) return clashOfSharing(one, other);
  const haveStatuses = [one, other].every(({ occurrences }) => occurrences.statement.hasStatus);
  if (haveStatuses && other.step.call === one.step.target) return 2;
  return clashOfDirections(one, other) + clashOfPlaces(one, other);
}

/** `Booting worker` twice in each run may be `boot worker` and `boot replacement`. Neither is then a repeat. */
function clashOfSharing(one: Placed, other: Placed): number {
  if (mayShare(one, other)) return 0.1;
  const [first, second] = [one.step.target, other.step.target];
  const { places, statement } = one.occurrences;
  const hasWord = ({ step }: Placed): boolean =>
    step.words.some((word) => likenessIn(statement.words, word) >= SAME_WORD);
  const isTwice = [...places.values()].every(({ length }) => length === 2);
  const haveSameEnds = first.from.name === second.from.name && first.to.name === second.to.name;
  return isTwice && haveSameEnds && [one, other].every(hasWord) ? REPEAT_POINTS : IMPOSSIBLE;
}

/** In `<- USER` and `-> 331`, the sign says who sends. */
function clashOfDirections(one: Placed, other: Placed): number {
  const [first, second] = [one, other].map(({ step: { target }, occurrences }) => ({
    route: `${target.from.name} ${target.to.name}`,
    back: `${target.to.name} ${target.from.name}`,
    sign: occurrences.statement.direction,
  }));
  if (!first?.sign || !second?.sign) return 0;
  return first.route === (first.sign === second.sign ? second.back : second.route) ? 0.8 : 0;
}

function clashOfPlaces(one: Placed, other: Placed): number {
  const [first, second] = [one.step, other.step];
  const { late, meet, same } = relationOf(one.occurrences, other.occurrences);
  if (areApart(first.operands, second.operands, 'alt')) return first.isInLoop ? 0 : 1.5 * meet;
  const isOrdered = !areApart(first.operands, second.operands, 'par') && !isWrittenWithReply(one);
  const ofOrder = (first.target.messages[0]?.oneWay === true ? 0.5 : 2) * late * Number(isOrdered);
  return ofOrder + (first.branch !== undefined && first.branch === second.branch ? 1 - same : 0);
}

/** The line of an access log is written when its request is answered. */
export const isWrittenWithReply = ({ step, occurrences }: Placed): boolean =>
  occurrences.statement.hasStatus && !step.target.isDashed;

/** Replies with one label may have one line. A line with a status is a request and any of its replies. */
function mayShare({ step: first, occurrences }: Placed, { step: second }: Placed): boolean {
  const isOneExchange = second.call !== undefined && [first.target, first.call].includes(second.call);
  return first.target === second.target || (occurrences.statement.hasStatus && isOneExchange);
}
