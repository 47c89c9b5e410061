/** Reads a trace whose events have the fields that a diagram names. Values find the runs, unless something else does. */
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
import { limitExceeded, type Finding } from '../../verdict/index.ts';
import { withMembers } from '../matching/members.ts';
import { scopeOf } from '../monitor/members/layout.ts';
import { nameMessage } from '../monitor/members/texts.ts';
import { Warnings, type Counted } from '../summary/counted.ts';
import { LIST_MAX } from '../matching/field-values.ts';
import { EventMarker, type MarkedSink, type Omissions } from './marked-events.ts';
import { keyDefinitions } from './run-clues.ts';
import { placeByValues, type Placement } from './run-finder.ts';
import { surveyOf, type Survey, type ValueTrace } from './survey.ts';
import { keepsRuns, overlapDoubt, rulesWith, withValues } from './value-plan.ts';
import { carriedIds } from './carried-ids.ts';
import { settlePlacement } from './unplaced-events.ts';
import { restartNotes, watchedKeysOf, watchingIds } from './reused-ids.ts';
import { earlierRunsOf } from './earlier-runs.ts';
import { showDrawn } from '../matching/value-marks.ts';
import { messageSubjects } from '../summary/arrow-names.ts';

/** A trace as its values read it. */
export interface ValueReading {
  readonly plan: ValuePlan;
  readonly contract: Contract;
  /** Passes on the events for `contract`, in order. */
  readonly forEach: (sink: MarkedSink) => void;
  /** What the caller must add to its result. It is complete once `forEach` has run. */
  readonly leftOut: () => LeftOut;
}

/** What a reading could not compare. */
interface LeftOut {
  readonly warnings: readonly Counted[];
  /** Why some value could not be checked. */
  readonly limit: Finding | undefined;
}

/** Undefined if no value applies, so that the trace is checked by its labels alone. */
export function readByValues(drawn: Contract, trace: () => ValueTrace): ValueReading | undefined {
  const survey = mayUseValues(drawn) ? surveyOf(drawn, trace()) : undefined;
  return survey && readingOf(withCarriedIds(survey));
}

function withCarriedIds(survey: Survey): Survey {
  const { drawn, rules, reader, events } = survey;
  const carried = isSeparated(survey) ? [] : carriedIds(drawn, rules, reader, events);
  const found = [...survey.found, ...carried];
  return carried.length === 0 ? survey : { ...survey, found, rules: rulesWith(drawn, found) };
}

/** Trace IDs and declared keys win. */
const isSeparated = ({ drawn, rules, hasTraceIds }: Survey): boolean =>
  hasTraceIds || keepsRuns(drawn, rules) || drawn.runs === 'once';

/** Whether the diagram or its binding says anything about values. */
export const mayUseValues = (contract: Contract): boolean =>
  drawnValuesOf(contract).fields.length > 0 ||
  (contract.valueSettings?.allowsDuplicates === true && contract.values === undefined);

/** A value that differs for each member of a fan-out says nothing about the run. */
function placementOf(survey: Survey): Placement | undefined {
  const { drawn, contract, rules, reader, events } = survey;
  const keys = keyDefinitions(drawn, rules);
  if (keys.length === 0 || isSeparated(survey)) return undefined;
  const placement = placeByValues(contract, rules, reader, events);
  const isPerMember = keys.some(({ message }) => scopeOf(contract, message).length > 0) && !placement.hasMergedRuns;
  return isPerMember ? undefined : placement;
}

function planOf({ found, contract }: Survey, placement: Placement | undefined): ValuePlan {
  if (placement === undefined) return { found, runsBy: 'sequence' };
  const { hasMergedRuns, guessed } = placement;
  const plan = {
    found,
    runsBy: hasMergedRuns ? 'repeated-values' : 'values',
    hasAllKeys: placement.unplaced.size === 0,
  } as const;
  return guessed === undefined ? plan : { ...plan, doubt: overlapDoubt(contract, guessed) };
}

/** In a short log, the IDs that seem to be each hop's may be those of earlier runs. */
function doubtOfOwnIds({ contract }: Survey, { withOwnIds: [message], starts }: Placement): Pick<ValuePlan, 'doubt'> {
  if (message === undefined || starts.length > FEW_RUNS_MAX) return {};
  return {
    doubt: `${nameMessage(contract, message)} never has the ID of a run, so it may belong to one that began before the trace`,
  };
}

const FEW_RUNS_MAX = 10;

function readingOf(survey: Survey): ValueReading {
  const placed = placementOf(survey);
  const placement = placed && settlePlacement(survey, placed);
  const plan = {
    ...planOf(survey, placement),
    ...(placed && { ...doubtOfOwnIds(survey, placed), ...earlierRunsOf(survey, placed) }),
  };
  const { drawn, rules, events, examples } = survey;
  const contract = withValues(drawn, plan);
  const warnings = new Warnings();
  for (const note of survey.notes) warnings.add(note);
  for (const note of placementNotes(survey, placed)) warnings.add(note);
  let limit = tooLongText(drawn, rules);
  const omissions: Omissions = {
    leftOut(why, sourced) {
      warnings.add(LEFT_OUT[why], sourced);
    },
    inDoubt(field, value, sourced) {
      limit ??= {
        kind: 'unused-evidence',
        text: `"${field}" is ${showDrawn(contract, field, value)} in ${eventPlace(sourced)}, which has no certain size, so it was not compared; record a plain number such as 1250.5, a 0x number or a time, or read it with {${field}:hex} in a "line"`,
      };
    },
    tooLong(field, sourced) {
      limit ??= limitExceeded(
        `"${field}" has more than ${LIST_MAX} elements in ${eventPlace(sourced)}; record smaller batches`,
      );
    },
  };
  const watched = watchedKeysOf(survey).map(({ message }) => message);
  const marker = new EventMarker({ ...survey, shown: contract, watched }, placement, omissions);
  return {
    plan,
    contract: withMembers(
      contract,
      examples.map((one) => marker.markType(one)),
    ),
    forEach: (sink) => {
      marker.markAll(events, { ...sink, take: watchingIds(survey, warnings, sink.take) });
    },
    leftOut: () => ({ warnings: warnings.list, limit }),
  };
}

function placementNotes(survey: Survey, placement: Placement | undefined): Omit<Counted, 'count'>[] {
  if (placement === undefined) return [];
  const contract = survey.drawn;
  return [
    ...restartNotes(survey, placement),
    ...[...placement.withOwnIds].map((message) => ownIdNote(contract, message)),
    ...[...placement.assumedUndrawn].map((message) => undrawnAnswerNote(contract, message)),
  ];
}

const undrawnAnswerNote = (contract: Contract, message: number): Omit<Counted, 'count'> => ({
  key: `${nameMessage(contract, message)} came without the ID of a run, and may answer an undrawn or earlier call, so it was not checked`,
  fix: 'record the ID on each such reply, or `replyTo` on those that answer other calls',
  kind: 'spare-reply',
  subjects: messageSubjects(contract, message),
});

const ownIdNote = (contract: Contract, message: number): Omit<Counted, 'count'> => ({
  key: `${nameMessage(contract, message)} never has the ID of a run, so its ID was not compared`,
  fix: 'if that is a fault, draw the ID on this arrow, and otherwise give it another name, as in (requestId={other})',
  kind: 'unknown-value',
  subjects: messageSubjects(contract, message),
});

const LEFT_OUT: Readonly<Record<'other' | 'unknown', Omit<Counted, 'count'>>> = {
  other: { key: 'an event that no run needed, such as a resend, was left out', kind: 'advice', isBackground: true },
  unknown: { key: 'an event has values that no run has, so it was not checked', kind: 'unknown-value' },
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
