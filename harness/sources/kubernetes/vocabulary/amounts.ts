/** Reads what labels say about replicas: a desired count, a number of objects, and a guard that compares two counts. */
import type { PlacedOperand } from '../../../core/contract/drawn-operands.ts';
import type { Balance, FlowStep, ReplicaCounts } from '../../../core/contract/flow-types.ts';
import { normalizeLabel, readLoopLabel } from '../../../core/contract/patterns/loop-label.ts';
import { kindOf } from './actions.ts';
import { inEnglish } from './languages.ts';
import { has, isLike, type Meaning } from './meanings.ts';

const normalized = (text: string): string =>
  normalizeLabel(inEnglish(text))
    .replace(/\breplica sets?\b/g, 'replicaset')
    .replace(/\b(a )?single\b/g, '1');

/** A whole number that is no part of a name or a version. */
const NUMBER = String.raw`(?<![\w.]|\w-)(\d{1,3})(?![\w]|\.\d)`;
const anyPattern = (...patterns: string[]): RegExp => new RegExp(patterns.join('|').replaceAll('#', NUMBER));

const FROM_TO = anyPattern('# ?(?:replicas? )?(?:→|-+>|=>|to) ?#');
const DESIRED = anyPattern(
  String.raw`(?<!ready|available|current|updated|status\.)(?:replicas|replica count|desired)(?: ?[=:] ?| to | of | )#`,
  String.raw`# replicas?\b`,
  String.raw`\b(?:scal|resiz|increas|decreas|reduc).* to #`,
);
const BEFORE = anyPattern(String.raw`\b(?:from|was|actual|current)(?: replicas)?(?: ?[=:] ?| )#`);
const OBJECTS = anyPattern(
  '# ?(?:times )?(?:(?:more|new|additional|extra|old|surplus|excess|missing|remaining|replacement|identical) )*(?:pod|replica|container)',
  String.raw`(?<![a-z])[x×] ?(\d{1,3})\b`,
  String.raw`\(?# times`,
);

const numbersIn = (pattern: RegExp, text: string): readonly number[] =>
  (pattern.exec(normalized(text)) ?? []).slice(1).filter(Boolean).map(Number);

/** The desired count that a label names, and the one before it. */
export function replicasIn(text: string): ReplicaCounts | undefined {
  const [from, to] = numbersIn(FROM_TO, text);
  const desired = to ?? numbersIn(DESIRED, text)[0];
  return desired === undefined ? undefined : { desired, before: from ?? numbersIn(BEFORE, text)[0] };
}

/** The count that an arrow gives a workload. */
const replicasOf = (meaning: Meaning): ReplicaCounts | undefined =>
  meaning.noun !== 'pods' && has([meaning], 'create', 'scale', 'set image', 'update', 'delete', 'persist')
    ? replicasIn(meaning.text)
    : undefined;

/** The counts that a diagram is about. The steps of a rollout have counts of their own, so only its first arrow tells. */
export function replicasOfDiagram(
  first: Meaning,
  all: readonly Meaning[],
  steps: readonly FlowStep[],
): ReplicaCounts | undefined {
  const [named] = (first.change === 'image' ? [first] : all).flatMap((one) => replicasOf(one) ?? []);
  if (named === undefined || first.action !== 'scale') return named && { desired: named.desired };
  const [before] = [
    ...all.flatMap(({ text }) => replicasIn(text)?.before ?? []),
    ...steps.flatMap((step) => impliedBefore(step, named.desired)),
  ];
  return { desired: named.desired, before };
}

const SIGNS: Readonly<Partial<Record<string, number>>> = { 'create pods': -1, 'delete pods': 1 };

/** `scale to 5` above `create 2 Pods` began with 3. */
function impliedBefore({ action, resource, count }: FlowStep, desired: number): readonly number[] {
  const before =
    desired + Number(SIGNS[`${action} ${resource}`]) * Number(count?.isPerReplica === false ? count.times : undefined);
  return before >= 0 ? [before] : [];
}

/** Whether a loop's body happens once for each pod. */
export const isForEachPod = (label: string): boolean =>
  /\b(each|every|all|per|foreach)\b( [\w-]+){0,3} (pod|replica|container)s?\b/.test(normalized(label));

/** The number of iterations that a loop's label states. */
export function timesOf(label: string): number | undefined {
  const { min, max } = readLoopLabel(label);
  if (max !== null) return min === max ? min : undefined;
  return numbersIn(OBJECTS, label).find(() => !/\b(until|while|than|least)\b|[<>=]/.test(label));
}

const DESIRED_WORDS = String.raw`(?:desired|spec|target|wanted|expected)`;
const CURRENT_WORDS = String.raw`(?:current|actual|existing|running|observed|status|pods?|count)`;
const [MORE, LESS] = [String.raw`(?:>(?!=)|more|greater|above|exceeds?)`, String.raw`(?:<(?!=)|less|fewer|below)`];
const compares = (left: string, relation: string, right: string): string => `${left}.*${relation}.*${right}`;

const BALANCES: readonly (readonly [Balance, RegExp])[] = [
  [
    'too few',
    anyPattern(
      'too few|not enough|(pod|replica)s? (are |is )?missing|missing (pod|replica)|scal\\w+[ -](up|out)|need\\w* more|more \\w+ needed',
      compares(DESIRED_WORDS, MORE, CURRENT_WORDS),
      compares(CURRENT_WORDS, LESS, DESIRED_WORDS),
      '(fewer|less) .*than',
    ),
  ],
  [
    'too many',
    anyPattern(
      'too many(?! requests)|surplus|excess|scal\\w+[ -](down|in)\\b',
      compares(DESIRED_WORDS, LESS, CURRENT_WORDS),
      compares(CURRENT_WORDS, MORE, DESIRED_WORDS),
      'more .*than',
    ),
  ],
  [
    'as desired',
    anyPattern(
      compares(DESIRED_WORDS, '(?<![<>!])(=|equal|match)', CURRENT_WORDS),
      compares(CURRENT_WORDS, '(?<![<>!])(=|equal|match)', DESIRED_WORDS),
    ),
  ],
];

/** What a branch's label says about the pods of a workload. */
export function balanceIn(label: string): Balance | undefined {
  const text = normalized(label.replace(/&lt;|#lt;|#60;/g, '<').replace(/&gt;|#gt;|#62;/g, '>'));
  const found = BALANCES.filter(([, pattern]) => pattern.test(text));
  return found.length === 1 && !/\buntil\b|\bnot? (?!enough)/.test(text) ? found[0]?.[0] : undefined;
}

/** Whether a label makes a condition of the number of replicas, read or not. */
export const isGuardOnReplicas = (label: string): boolean =>
  balanceIn(label) !== undefined || /\b(replicas|desired)\b.*[<>]|[<>].*\b(replicas|desired)\b/.test(normalized(label));

/** Where an arrow stands in its diagram. */
export interface Surroundings {
  readonly first: Meaning | undefined;
  readonly all: readonly Meaning[];
  readonly operands: readonly PlacedOperand[];
}

/** What an arrow and the fragments around it claim about the number of replicas. */
export function claimsOf(meaning: Meaning, around: Surroundings): Pick<FlowStep, 'count' | 'desired' | 'guard'> {
  if (meaning.from.role === 'user') return {};
  const labels = around.operands.filter(({ fragment }) => fragment.kind !== 'rect').map(({ operand }) => operand.text);
  const changesCount = meaning.noun === 'pods' && has([meaning], 'create', 'delete');
  return {
    count: countOf(meaning, around),
    desired: replicasOf(meaning)?.desired,
    guard: changesCount ? labels.flatMap((label) => balanceIn(label) ?? [])[0] : undefined,
  };
}

function countOf(meaning: Meaning, { first, all, operands }: Surroundings): FlowStep['count'] {
  if (kindOf(meaning) !== 'runtime' && !has([meaning], 'create', 'delete', 'evict', 'bind')) return undefined;
  const loops = operands.filter(({ fragment }) => fragment.kind === 'loop').map(({ operand }) => operand.text);
  // The `3 replicas` of a new ReplicaSet are its desired count.
  const own = numbersIn(
    OBJECTS,
    meaning.noun === 'pods' ? meaning.text : meaning.text.replace(/(replica|pod)s?\b(?! ?set)/gi, '-'),
  );
  const factors = [...own, ...loops.flatMap((label) => timesOf(label) ?? [])];
  const isPerReplica =
    /\b(per|for (each|every)) (\w+ )?replica\b/.test(meaning.words) ||
    loops.some((label) => timesOf(label) === undefined && isForEachPod(label));
  if (factors.length === 0 && !isPerReplica) return undefined;
  // One step of a rollout, one iteration or one of several such arrows need not be all that happens.
  const isPart =
    (first?.change === 'image' && own.length > 0) ||
    loops.some((label) => timesOf(label) === undefined && !isForEachPod(label)) ||
    all.some((one) => one !== meaning && isLike(one, meaning));
  return { times: factors.reduce((product, factor) => product * factor, 1), isPerReplica, isExact: !isPart };
}
