/** Says how a rule is read, and which fields it needs. */
import type { Contract } from '../types.ts';
import { placeName } from '../walk-term.ts';
import type { Rule, Stretch } from './types.ts';

/** A sentence for `explain`. */
export function describeRule(contract: Contract, rule: Rule): string {
  const lines = (...arrows: readonly number[]): string =>
    arrows.map((arrow) => placeName(contract, contract.drawn[arrow])).join(' or ');
  const per = rule.per.length === 0 ? '' : ` with the same ${rule.per.join(' and ')}`;
  switch (rule.kind) {
    case 'one-at-a-time':
      return `${mostRuns(rule.most)} runs${per} are between ${lines(...rule.arrows.slice(0, 1))} and ${lines(...rule.arrows.slice(-1))} at once`;
    case 'passes-at-a-time':
      return `in a run, at most ${rule.most} of the passes from ${lines(...rule.firsts)} to ${lines(...rule.lasts)} may be open at once`;
    case 'once':
      return `${lines(rule.arrow)} happens at most once in all runs${per}`;
    case 'never-decreases':
      return `at ${lines(rule.arrow)}, ${rule.field} is ${rule.isStrict ? 'greater than' : 'at least'} its earlier values in ${rule.scope ?? 'all runs'}${per}`;
    case 'within':
      return `${lines(rule.arrow)} comes within ${rule.maxMs} ms after ${lines(...rule.from)}${untilExit(rule.exits)}`;
    case 'at-least':
      return `${lines(rule.arrow)} comes at least ${rule.minMs} ms after ${lines(...rule.from)}`;
    case 'none-after':
      return `after ${lines(rule.arrow)}, no run${per} sends ${lines(...rule.others)}`;
    case 'fewer-than':
      return `the branch is taken only if fewer than ${rule.limit} members have sent ${lines(...rule.answers)}`;
  }
}

const mostRuns = (most: number | undefined): string => (most === undefined ? 'no two' : `at most ${most}`);

const untilExit = (exits: Stretch['exits']): string => (exits === undefined ? '' : ', until its loop ends');

/** The names under which events may have a value. `document` may be `documentId`. */
export const spellingsOf = (name: string): readonly string[] => [name, `${name} id`];

/** The names of the fields that a rule reads. */
export function namesOfRule(rule: Rule): readonly string[] {
  const own = rule.kind === 'never-decreases' ? rule.field : rule.kind === 'fewer-than' ? rule.field?.name : undefined;
  return [...rule.per, ...(own === undefined ? [] : [own])];
}

/** Whether a rule measures the time between two arrows. */
export const measuresTime = ({ kind }: Rule): boolean => kind === 'within' || kind === 'at-least';

const OF_ONE_RUN: ReadonlySet<Rule['kind']> = new Set(['within', 'at-least', 'fewer-than']);

/** Whether some rule compares one run with another, so that they must be checked together. */
export const comparesRuns = ({ rules = [] }: Pick<Contract, 'rules'>): boolean =>
  rules.some((rule) => {
    if (rule.kind === 'passes-at-a-time') return rule.isWholeDiagram;
    return rule.kind === 'never-decreases' ? rule.scope !== 'each run' : !OF_ONE_RUN.has(rule.kind);
  });
