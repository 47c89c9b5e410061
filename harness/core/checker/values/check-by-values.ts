/**
 * Checks a trace whose events have the fields that a diagram names. There are two ways to read it: values find the
 * runs, or the runs follow each other. A name such as `term` may change within a run, so a violation of the first
 * reading counts only if the second does not conform.
 */
import {
  drawnValuesOf,
  EXPRESSION_CHARS_MAX,
  isConditionTooLong,
  placeName,
  type Contract,
  type ValuePlan,
  type ValueRules,
} from '../../contract/index.ts';
import { eventPlace } from '../../trace/index.ts';
import { limitExceeded, type Finding, type InstanceVerdict } from '../../verdict/index.ts';
import { violates } from '../correlation/trial.ts';
import { withMembers } from '../matching/members.ts';
import { scopeOf } from '../monitor/members/layout.ts';
import { nameMessage } from '../monitor/members/texts.ts';
import { Warnings, type Counted } from '../summary/counted.ts';
import { LIST_MAX } from '../matching/field-values.ts';
import { EventMarker, type Omissions, type Take } from './marked-events.ts';
import { withoutHeartbeatAnswers } from './heartbeat-answers.ts';
import { isServed, keyDefinitions } from './run-clues.ts';
import { placeByValues, type Placement } from './run-finder.ts';
import { surveyOf, type Survey, type ValueTrace } from './survey.ts';
import { keepsKey, memberPlaceholders, withValues } from './value-plan.ts';

/** One way to read a trace. */
export interface ValueReading {
  readonly plan: ValuePlan;
  readonly contract: Contract;
  /** Passes on the events for `contract`, in order. */
  readonly forEach: (take: Take) => void;
}

/** The result of checking one reading. `isLenient`: it had to share or ignore events without a key. */
export interface Checked<Result> {
  readonly result: Result;
  readonly instances: readonly InstanceVerdict[];
  readonly isLenient: boolean;
}

/** The result that counts, and what the caller must add to it. */
export interface ValueResult<Result> extends Checked<Result> {
  readonly plan: ValuePlan;
  readonly warnings: readonly Counted[];
  readonly limit: Finding | undefined;
}

type Check<Result> = (reading: ValueReading) => Checked<Result>;

/** Undefined if no value applies, so that the trace is checked by its labels alone. */
export function checkByValues<Result>(
  drawn: Contract,
  trace: () => ValueTrace,
  check: Check<Result>,
): ValueResult<Result> | undefined {
  const survey = mayUseValues(drawn) ? surveyOf(drawn, trace()) : undefined;
  if (survey === undefined) return undefined;
  const { found, rules } = survey;
  const placement = placementOf(survey);
  const inSequence = (comparesAll: boolean): ValueResult<Result> =>
    checkReading(survey, { found, runsBy: 'sequence', comparesAll }, undefined, check);
  if (placement !== undefined) return checkPlaced(survey, placement, check, () => inSequence(false));
  const strict = inSequence(true);
  const [all, ids] = [true, false].map((comparesAll) => memberPlaceholders(drawn, rules, { comparesAll }).length);
  return all !== ids && strict.instances.some(violates) ? excused(strict, inSequence(false)) : strict;
}

/** Whether the diagram or its binding says anything about values. */
export const mayUseValues = (contract: Contract): boolean =>
  drawnValuesOf(contract).fields.length > 0 ||
  (contract.valueSettings?.allowsDuplicates === true && contract.values === undefined);

/** Trace IDs and declared keys win. A value that differs for each member of a fan-out says nothing about the run. */
function placementOf({ drawn, contract, rules, reader, events, hasTraceIds }: Survey): Placement | undefined {
  const keys = keyDefinitions(drawn, rules);
  if (keys.length === 0 || hasTraceIds || keepsKey(drawn, rules) || drawn.runs === 'once') return undefined;
  const placement = placeByValues(contract, rules, reader, events);
  const isPerMember = keys.some(({ message }) => scopeOf(contract, message).length > 0) && !placement.hasMergedRuns;
  return isPerMember ? undefined : placement;
}

function checkPlaced<Result>(
  survey: Survey,
  placement: Placement,
  check: Check<Result>,
  inSequence: () => ValueResult<Result>,
): ValueResult<Result> {
  const needsPlacement = survey.rules.constraints.some(isServed);
  const byValues = checkBestPlacement(survey, placement, (own) =>
    checkReading(survey, planOf(survey, own, !needsPlacement), own, check),
  );
  if (needsPlacement || isClean(byValues)) return byValues;
  if (byValues.instances.some(violates)) {
    return placement.isLoose ? excused(byValues, inSequence()) : byValues;
  }
  const other = inSequence();
  if (isClean(other)) return other;
  return other.instances.some(violates) && hasStrayEvents(byValues) ? other : byValues;
}

/** The reading without the answers to heartbeats counts only if it removes every violation. */
function checkBestPlacement<Result>(
  survey: Survey,
  placement: Placement,
  check: (placement: Placement) => ValueResult<Result>,
): ValueResult<Result> {
  const first = check(placement);
  const other = isClean(first) ? undefined : withoutHeartbeatAnswers(survey, placement);
  const second = other && check(other);
  return second === undefined || second.instances.some(violates) ? first : second;
}

/** Whether values left some event without a certain run. Otherwise runs may overlap, and so violate only in sequence. */
const hasStrayEvents = ({ isLenient, plan, instances }: ValueResult<unknown>): boolean =>
  isLenient || plan.doubt !== undefined || instances.some(({ finding }) => finding?.kind === 'begun-before');

function planOf({ found, contract }: Survey, { hasMergedRuns, guessed }: Placement, comparesAll: boolean): ValuePlan {
  const plan = { found, runsBy: hasMergedRuns ? 'repeated-values' : 'values', comparesAll } as const;
  if (guessed === undefined) return plan;
  const doubt = `runs overlap, and ${nameMessage(contract, guessed)} has no value that tells them apart; record one on it`;
  return { ...plan, doubt };
}

const isClean = ({ instances, isLenient }: Checked<unknown>): boolean =>
  !isLenient && instances.every(({ outcome }) => outcome === 'conforms' || outcome === 'incomplete');

/** The lenient result if it conforms, with a note that `--sure` counts. */
function excused<Result>(strict: ValueResult<Result>, lenient: ValueResult<Result>): ValueResult<Result> {
  if (!isClean(lenient)) return strict;
  const [violation] = strict.instances.flatMap(({ violations }) => violations);
  const key = `the runs conform one after another, but not if their values tell them apart: ${violation?.text ?? ''}`;
  const fix = 'if a name identifies the run, write it in braces and record it on each event';
  return { ...lenient, warnings: [...lenient.warnings, { key, fix, count: 1, isUnchecked: true }] };
}

function checkReading<Result>(
  survey: Survey,
  plan: ValuePlan,
  placement: Placement | undefined,
  check: Check<Result>,
): ValueResult<Result> {
  const { drawn, rules, events, examples } = survey;
  const warnings = new Warnings();
  for (const key of survey.unknownWords) warnings.add({ key, isUnchecked: true });
  let limit = tooLongText(drawn, rules);
  let hasUnknown = false;
  const omissions: Omissions = {
    leftOut(why, sourced) {
      hasUnknown ||= why === 'unknown';
      warnings.add(LEFT_OUT[why], sourced);
    },
    tooLong(field, sourced) {
      limit ??= limitExceeded(
        `"${field}" has more than ${LIST_MAX} elements in ${eventPlace(sourced)}; record smaller batches`,
      );
    },
  };
  const marker = new EventMarker(survey, placement, omissions);
  const checked = check({
    plan,
    contract: withMembers(withValues(drawn, plan), examples),
    forEach: (take) => {
      marker.markAll(events, take);
    },
  });
  return { ...checked, isLenient: checked.isLenient || hasUnknown, plan, warnings: warnings.list, limit };
}

const LEFT_OUT = {
  other: { key: 'an event that no run needed, such as a resend, was left out', isUnchecked: false, isBackground: true },
  unknown: { key: 'an event has values that no run has, so it was not checked', isUnchecked: true },
};

function tooLongText(contract: Contract, { calls }: ValueRules): Finding | undefined {
  const arrows = calls.filter(([, call]) => call.arguments.some(({ kind }) => kind === 'too-long'));
  const [place] = [
    ...arrows.map(([message]) => contract.drawn[contract.messages[message]?.drawn ?? -1]),
    ...(contract.fragments ?? []).flatMap(({ operands }) => operands).filter(({ text }) => isConditionTooLong(text)),
  ];
  return (
    place &&
    limitExceeded(
      `an expression on ${placeName(contract, place)} has more than ${EXPRESSION_CHARS_MAX} characters; shorten it`,
    )
  );
}
