/** Compiles the values of a diagram, for one trace, to conditions, a key and placeholders. */
import { otherThingOf } from '../../base/words/index.ts';
import {
  allConstraints,
  claimsOf,
  drawnValuesOf,
  foldValueName,
  readBranchStatus,
  valueReadings,
  valueRulesOf,
  type Contract,
  type ContractMessage,
  type DrawnCall,
  type Guard,
  type SharedPlaceholder,
  type ValuePlan,
  type ValueRules,
} from '../../contract/index.ts';
import { perContract } from '../matching/per-contract.ts';
import { withoutKey } from '../planning/plan.ts';
import { fieldsOf } from './event-values.ts';
import { allowsMessage, RUN_MARK } from '../matching/value-marks.ts';
import { isServed, keyDefinitions } from './run-clues.ts';
import { nameMessage } from '../monitor/members/texts.ts';

export const fieldName = (message: number, field: string): string => `${message} ${foldValueName(field)}`;

/** Whether the events of a message have a field. */
export function fieldTest(found: ValuePlan['found']): (message: number, field: string) => boolean {
  const names = new Set(found);
  const known = new Map<string, Map<number, boolean>>();
  return (message, field) =>
    known
      .getOrInsertComputed(field, () => new Map<number, boolean>())
      .getOrInsertComputed(message, () => names.has(fieldName(message, field)));
}

/** Says that the events of a first arrow carry an ID which only later arrows draw. */
export const carriedName = (message: number, field: string): string => `${fieldName(message, field)} carried`;

/** Says that some event has a field only as a part of a longer name. */
export const hiddenName = (field: string): string => `${foldValueName(field)} hidden`;

/** The rules for a trace with these fields. */
export const rulesWith = (drawn: Contract, found: ValuePlan['found']): ValueRules =>
  valueRulesOf(drawn, fieldTest(found), (message, field) => found.includes(carriedName(message, field)));

/** Why a violation may come from an event of this message in the wrong run. */
export const overlapDoubt = (contract: Contract, message: number): string =>
  `runs overlap, and ${nameMessage(contract, message)} has no value that tells them apart; record one on it`;

const VARIANTS_MAX = 64;
const variantsOf = perContract(() => new Map<string, Contract>());

/** The contract for events that `markedEvents` has prepared. */
export function withValues(contract: Contract, plan: ValuePlan): Contract {
  const variants = variantsOf(contract);
  if (variants.size >= VARIANTS_MAX) variants.clear();
  return variants.getOrInsertComputed(JSON.stringify(plan), () => variantOf(contract, plan));
}

/** The contract for merged results, whose traces may have had different fields. */
export function withValuePlans(contract: Contract, plans: readonly ValuePlan[]): Contract {
  const [first] = plans;
  const found = [...new Set(plans.flatMap((plan) => plan.found))];
  return first === undefined ? contract : withValues(contract, { ...first, found });
}

function variantOf(drawn: Contract, plan: ValuePlan): Contract {
  const hasField = fieldTest(plan.found);
  const rules = rulesWith(drawn, plan.found);
  const findsRuns = plan.runsBy !== 'sequence';
  const contract = keepsRuns(drawn, rules) ? drawn : withoutKey(drawn);
  const placeholders = otherPlaceholders(contract, rules);
  const { placeholders: replaced, ...rest } = contract;
  return {
    ...rest,
    ...(findsRuns && keyOf(contract, rules, plan)),
    ...(replaced !== undefined && { placeholders }),
    messages: contract.messages.map((message) => withFields(message, rules)),
    ...(contract.guards && { guards: contract.guards.map((guard) => withoutStatus(guard, contract, rules)) }),
    textReadings: valueReadings(drawn, rules, { hasField, keys: findsRuns ? keyDefinitions(drawn, rules) : [] }),
    values: {
      findsRuns,
      hasAllKeys: plan.hasAllKeys === true,
      needsOwnEvents: findsRuns && !rules.constraints.some(isServed),
      hasOneId:
        new Set(
          keyDefinitions(drawn, rules)
            .filter(({ isStrict }) => isStrict)
            .map(({ name }) => name),
        ).size === 1,
      earlierRuns: plan.earlierRuns,
      doubt: plan.doubt,
      fields: fieldsOf(drawn).names,
      hidden: fieldsOf(drawn)
        .names.map(foldValueName)
        .filter((field) => plan.found.includes(hiddenName(field))),
      claims: claimsOf(drawn),
      constraints: allConstraints(rules).filter((one) => !(findsRuns && isServed(one))),
      fragments: rules.fragments,
    },
  };
}

/** If a field decides `code == 404`, the status of the reply does not, since that may well be 200. */
function withoutStatus(guard: Guard, { guards = [] }: Contract, { fragments }: ValueRules): Guard {
  const copy = { ...guard };
  const decided = fragments.find(({ fragment }) => fragment === guard.fragment)?.values ?? [];
  const naming = guards.filter(
    ({ fragment, text }) => fragment === guard.fragment && readBranchStatus(text) !== undefined,
  );
  const isDecided = ({ operand }: Guard): boolean => decided.some((one) => one.operand === operand);
  if (decided.length > 0 && naming.every(isDecided)) delete copy.status;
  return copy;
}

/** Whether something other than values finds the runs: the source of spans, or a key. */
export const keepsRuns = (contract: Contract, rules: ValueRules): boolean =>
  contract.valueSettings?.isOfOperations === true || keepsKey(contract, rules);

/**
 * Whether the contract has a key of its own. One that was guessed from a `{name}` is replaced, if that stands among the
 * arguments, or if the first arrow draws an ID that a later one repeats, as in `open (runId)`. Runs share a `userId`.
 */
export function keepsKey(contract: Contract, rules: ValueRules): boolean {
  const [{ key, instance, binding }, { calls, constraints }] = [contract, rules];
  const drawn = calls.length === 0 ? [] : [...drawnValuesOf(contract).calls.values()].flatMap((call) => call.arguments);
  const isArgument = (name: string): boolean => drawn.some((one) => one.kind === 'name' && one.name === name);
  const ids = new Set(
    keyDefinitions(contract, rules).filter((one) => one.isStrict && otherThingOf(one.name) === undefined),
  );
  const hasId = constraints.some(({ sources }) => sources.flat().some((one) => ids.has(one)));
  const isEverywhere = contract.messages.every(({ keyed, kind }) => keyed || kind === 'reply');
  const isBetter = isEverywhere || !hasId;
  return instance !== undefined || key.some((name) => binding !== null || (isBetter && !isArgument(name)));
}

function keyOf(contract: Contract, rules: ValueRules, { runsBy }: ValuePlan): Partial<Contract> {
  const name = [...new Set(keyDefinitions(contract, rules).map((one) => one.name))].join(', ');
  const others = contract.parameters.filter((one) => one.name !== name);
  return {
    key: [name],
    parameters: [...others, { name, from: RUN_MARK, guessed: true }],
    ...(runsBy === 'values' && { instance: 'key' }),
  };
}

/** The event's mark says whether its type and fields fit. So an empty `or` accepts its text, in any spelling. */
function withFields(message: ContractMessage, { calls }: ValueRules): ContractMessage {
  const base = message.entry?.of ?? message.index;
  const call = calls.find(([index]) => index === base)?.[1];
  if (call === undefined) return message;
  if (call.isOperation === true) return withCondition(message, call, allowsMessage(base));
  const { type } = call;
  const { inside, orReply } = message.match;
  const match = {
    label: type,
    when: allowsMessage(base),
    or: {},
    inside,
    ...(message.kind === 'reply' && { orMessage: type }),
    ...(orReply && { orReply: { calls: orReply.calls } }),
  };
  return { ...message, match };
}

/** A request or a status is matched as before. Only a constant or a relation can make its event another message. */
function withCondition(message: ContractMessage, call: DrawnCall, when: string): ContractMessage {
  const isTested = call.arguments.some(({ kind }) => kind === 'constant' || kind === 'relation');
  return isTested ? { ...message, match: { ...message.match, when } } : message;
}

/** The placeholders of the arrows that are still matched by their text. */
const otherPlaceholders = ({ placeholders = [] }: Contract, { calls }: ValueRules): SharedPlaceholder[] =>
  placeholders
    .map((one) => ({
      ...one,
      uses: one.uses.filter(({ message }) => calls.every(([index, call]) => index !== message || call.isOperation)),
    }))
    .filter(({ uses }) => uses.length > 1);
