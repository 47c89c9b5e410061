/** Reads the label of a branch that compares the desired and the current replicas. */
import type { Balance } from '../../../core/contract/flow-types.ts';
import { anyPattern, normalized } from './numbers.ts';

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
      '(?<!not )enough (pod|replica)',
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
  balanceIn(label) !== undefined ||
  /\b(replicas|desired)\b.*([<>]|= ?\d)|[<>].*\b(replicas|desired)\b/.test(normalized(label));
