/** Moves the rules that all new bindings share into the config. */
import { RULES_PENDING } from '../../bind/index.ts';
import type { CompileOptions } from '../../../core/contract/index.ts';
import type { NewEntry } from '../../../extras/calls/cli/write-lock.ts';
import type { LoadedSpec } from '../../../cli/input/specs.ts';

/** What `init` has decided for a diagram. */
export interface Planned extends LoadedSpec {
  /** The binding to write, if the diagram needs one. */
  readonly binding?: string | undefined;
  /** No test runs it. A diagram that only could not be mapped is not untested. */
  readonly isUntested: boolean;
  /** With recorded calls: its first entry in the lock. */
  readonly locked?: NewEntry;
}

/** The rules that a config sets for all diagrams. */
export type Rules = NonNullable<CompileOptions['rules']>;

const RULES = [
  { key: 'unawaited', value: 'violate', meaning: 'a drawn call must be awaited before its caller goes on' },
  { key: 'errors', value: 'violate', meaning: 'a run may not go on after an error that is not drawn' },
  { key: 'closed', value: 'writes', meaning: 'every write must be drawn' },
] as const;

type Rule = (typeof RULES)[number];

/** The rule in a generated binding, whose comment is above it or beside it. */
const patternOf = ({ key, value }: Rule): RegExp =>
  new RegExp(`^(?:# REVIEW: .*\\n)?${key}: ${value}(?: #.*)?\\n`, 'mu');

const setIn = (rules: Rules): readonly Rule[] => RULES.filter(({ key, value }) => rules[key] === value);

/** The rules for a new config: those that the binding of every diagram would have. */
export function sharedRules(plans: readonly Planned[]): Rules {
  // A diagram of calls that no test runs contradicts no rule. For spans, a rule also depends on the binding's entries.
  const deciding = plans.filter(({ isUntested, locked }) => !isUntested || locked === undefined);
  // One diagram of spans needs its binding anyway.
  if (deciding.length < 2 && deciding[0]?.locked === undefined) return {};
  // `review` replaces provisional rules in their binding.
  const has = ({ binding = '' }: Planned, rule: Rule): boolean =>
    patternOf(rule).test(binding) && !binding.includes(RULES_PENDING);
  const shared = RULES.filter((rule) => deciding.every((plan) => has(plan, rule)));
  return Object.fromEntries(shared.map(({ key, value }) => [key, value]));
}

/** The plan without the rules of the config, and without its binding if that has nothing else to say. */
export function withoutRules(plan: Planned, rules: Rules): Planned {
  if (plan.binding === undefined) return plan;
  const binding = setIn(rules).reduce((text, rule) => text.replace(patternOf(rule), ''), plan.binding);
  const isEmpty = /^(?:(?:#|diagram: ).*\n)*$/u.test(binding);
  // Even an empty binding makes an optional diagram required, and changes the instance key of spans.
  const isNeeded = !isEmpty || plan.isOptional === true || plan.locked === undefined;
  return { ...plan, binding: isNeeded ? binding : undefined };
}

/** The rules as lines of a config or binding. */
export const rulesText = (rules: Rules): string =>
  setIn(rules)
    .map(({ key, value, meaning }) => `# REVIEW: ${meaning}\n${key}: ${value}\n`)
    .join('');
