/** Says how a rule is read, and which fields it needs. */
import type { Contract } from '../types.ts';
import { placeName } from '../walk-term.ts';
import type { Rule } from './types.ts';

/** A sentence for `explain`. */
export function describeRule(contract: Contract, rule: Rule): string {
  const lines = (...arrows: readonly number[]): string =>
    arrows.map((arrow) => placeName(contract, contract.drawn[arrow])).join(' or ');
  const per = rule.per.length === 0 ? '' : ` with the same ${rule.per.join(' and ')}`;
  switch (rule.kind) {
    case 'one-at-a-time':
      return `no two runs${per} are between ${lines(...rule.arrows.slice(0, 1))} and ${lines(...rule.arrows.slice(-1))} at once`;
    case 'once':
      return `${lines(rule.arrow)} happens at most once in all runs${per}`;
    case 'never-decreases':
      return `at ${lines(rule.arrow)}, ${rule.field} is ${rule.isStrict ? 'greater than' : 'at least'} its earlier values in all runs${per}`;
    case 'within':
      return `${lines(rule.arrow)} comes within ${rule.maxMs} ms after ${lines(...rule.from)}`;
    case 'none-after':
      return `after ${lines(rule.arrow)}, no run${per} sends ${lines(...rule.others)}`;
    case 'fewer-than':
      return `the branch is taken only if fewer than ${rule.limit} members have sent ${lines(...rule.answers)}`;
  }
}

/** The names under which events may have a value. `document` may be `documentId`. */
export const spellingsOf = (name: string): readonly string[] => [name, `${name} id`];

/** The names of the fields that a rule reads. */
export function namesOfRule(rule: Rule): readonly string[] {
  const own = rule.kind === 'never-decreases' ? rule.field : rule.kind === 'fewer-than' ? rule.field?.name : undefined;
  return [...rule.per, ...(own === undefined ? [] : [own])];
}
