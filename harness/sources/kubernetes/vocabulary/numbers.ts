/** Reads the numbers in a label: a desired count, a number of objects, and a number of running pods. */
import type { ReplicaCounts } from '../../../core/contract/flow-types.ts';
import { normalizeLabel, readLoopLabel } from '../../../core/contract/patterns/loop-label.ts';
import { inEnglish } from './languages.ts';

/** The number of a step or a node counts nothing: `Step 3 create Pods`, `4 Pod stored`. */
const ORDINALS = /\b(step|phase|node|worker) \d+|^\d+ (?=(\w+ )?pod\b)/g;

/** In lower-case English, with numbers as digits. */
export const normalized = (text: string): string =>
  normalizeLabel(inEnglish(text))
    .replace(ORDINALS, '')
    .trim()
    .replace(/\breplica sets?\b/g, 'replicaset')
    .replace(/(?<=^\w+ )no\b/, '0')
    .replace(/\bboth(?= (pod|replica)s)/, '2')
    .replace(/\b(a )?single\b/g, '1');

/** A whole number that is no part of a name or a version. */
const NUMBER = String.raw`(?<![\w.]|\w-)(\d{1,3})(?![\w]|\.\d)`;

/** Matches any of these patterns, in which `#` captures a number. */
export const anyPattern = (...patterns: string[]): RegExp => new RegExp(patterns.join('|').replaceAll('#', NUMBER));

const FROM_TO = anyPattern('# ?(?:replicas? )?(?:→|-+>|=>|to) ?#');
const DESIRED = anyPattern(
  String.raw`(?<!ready|available|current|updated|status\.)(?:replicas|replica count|desired)(?: ?[=:] ?| to | of | )#`,
  String.raw`# replicas?\b`,
  String.raw`\b(?:scal|resiz|increas|decreas|reduc).* to #`,
);
const BEFORE = anyPattern(String.raw`\b(?:from|was|actual|current)(?: replicas)?(?: ?[=:] ?| )#`);
const PODS = String.raw`(?:(?:more|new|additional|extra|old|surplus|excess|replacement|identical|\w+ing|un\w+) )*(?:pod|replica|container)`;
const OBJECTS = anyPattern(
  String.raw`# ?(?:times |of (?:the |its )?(?:\d+ )?)?${PODS}`,
  String.raw`(?<=^[a-z]+ )# [a-z][\w-]* pods?\b`,
  String.raw`\((?:only|exactly) #\)`,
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

/** Diagrams of Kubernetes call the number of replicas `N`. */
const REPLICAS_TIMES = /^(?:repeat(?:ed)? )?(?:n|replicas)(?: replicas)? times$/;

/** Whether a loop's body happens once for each pod. */
export const isForEachPod = (label: string): boolean =>
  REPLICAS_TIMES.test(normalized(label)) ||
  /\b(each|every|all|per|foreach)\b( [\w-]+){0,3} (pod|replica|container)s?\b/.test(normalized(label)) ||
  /^(\w+ )?(the )?(missing|excess|surplus|extra) (pod|replica)s$/.test(normalized(label).trim());

/** The number of iterations that a loop's label states. */
export function timesOf(label: string): number | undefined {
  const { min, max } = readLoopLabel(label);
  if (max !== null) return min === max ? min : undefined;
  return numbersIn(OBJECTS, label).find(() => !/\b(until|while|than|least)\b|[<>=]/.test(label));
}

/** The least and the most objects that a label allows. */
export type Bounds = readonly [min: number, max: number];

/** Each wording with the bounds that it gives its numbers. A bare number is exact. */
const BOUNDS: readonly (readonly [RegExp, (first: number, second: number) => Bounds])[] = [
  [
    anyPattern(`at least # ${PODS}`, String.raw`#(?:\+| or more) ${PODS}`, `${PODS} # or more`),
    (count) => [count, Infinity],
  ],
  [anyPattern(`(?:more than|over) # ${PODS}`), (count) => [count + 1, Infinity]],
  [anyPattern(`up to # ${PODS}`, `# or (?:fewer|less) ${PODS}`), (count) => [0, count]],
  [anyPattern(`(?:fewer|less) than # ${PODS}`), (count) => [0, count - 1]],
  [anyPattern(String.raw`(?<!from )#(?: to | or | and |[-–]|\.\.)(\d+) ${PODS}`), (min, max) => [min, max]],
];

const TARGET = anyPattern(
  String.raw`\b(?:until(?: there (?:are|is))?|reach|match|maintain|restore|leaving|keep|keeping|back to) (?:only )?#`,
);

/** The count that pods are created or deleted for, as in `create Pods to reach 5 replicas`. */
export const targetIn = (text: string): number | undefined => numbersIn(TARGET, text)[0];

const DIFFERENCE = anyPattern(String.raw`\bby #`);

/** The number in `scale up by 2`. */
export const differenceIn = (text: string): number | undefined => numbersIn(DIFFERENCE, text)[0];

const OTHER_AMOUNT = anyPattern(
  String.raw`\b(?:half|most|majority|dozen|eleven|twelve|\w+teen|twenty|thirty|fifty|hundred|\d{4,}|\d+ ?%) (?:of )?(?:the )?${PODS}`,
  String.raw`pods \(#\)`,
  '^(?:repeat(?:ed)? )?[a-mo-z] times$',
);

/** Whether a label says how many pods in a way that gives no bounds. */
export const hasUnreadAmount = (text: string): boolean => OTHER_AMOUNT.test(normalized(text));

/** Japanese and Korean count with a word that is translated as `times`. */
const COUNTER_WORD = /(?<=\d) times(?= or more| pod)/;

/** The number of objects in `create 2 Pods` or `create at least 2 Pods`. */
export function boundsIn(label: string): Bounds | undefined {
  const text = normalized(label).replace(TARGET, '').replace(COUNTER_WORD, '');
  const [pattern, toBounds] = BOUNDS.find(([one]) => one.test(text)) ?? [OBJECTS];
  const [first, second = 0] = numbersIn(pattern, text);
  return first === undefined ? undefined : (toBounds?.(first, second) ?? [first, first]);
}

const RUNNING = anyPattern(
  '(?:ready|available) ?replicas ?[=:] ?#',
  String.raw`#(?:(?:/| of )\d+)? (?:(?:pod|replica)s? )?(?:are )?(?:ready|running|available)`,
);

/** The number in `3 Pods Running`, `2/3 ready` or `readyReplicas=3`. That in `Pod 3 ready` is a name. */
export const runningIn = (text: string): number | undefined =>
  numbersIn(RUNNING, text.replace(/\b(pod|replica|node) #?\d+/gi, '$1'))[0];
