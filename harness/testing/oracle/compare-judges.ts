import { check } from '../../checking/driver/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { TraceEvent } from '../../core/trace/index.ts';
import type { Outcome, SpecVerdict } from '../../core/verdict/index.ts';
import { describeCase } from './describe-case.ts';
import type { JudgedCase } from './judged-case.ts';
import { asLinkedRuns, withOtherCalls, type Reading } from './oracle-readings.ts';
import { OracleLimitError } from './oracle-search.ts';
import {
  areConcurrentLoopsSupported,
  hasEarlierReplyInLoop,
  isAllUnmatched,
  judgeNaively,
  repliesBeforeRepeats,
  type NaiveVerdict,
} from './oracle.ts';
import { traitsOf } from './case-traits.ts';
import { withRemarks } from '../transcripts/verdict-remarks.ts';

type Class = 'conforms' | 'viable' | 'violates';

/** The result of comparing the checker with the oracle on one case. */
export interface Compared {
  /** The features and outcome of the case, for statistics. */
  readonly traits: readonly string[];
  /** Describes the disagreement and the case. Null if there is no disagreement. */
  readonly difference: string | null;
}

/** Only outcomes are compared. */
const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };

/** Runs the checker and the oracle on a case, as both a complete and a partial trace. */
export function compareJudges(testCase: JudgedCase): Compared {
  const { contract, events, conformsByConstruction } = testCase;
  const plain = events.map(({ event }) => event);
  // The trace reader rejects such a trace (TRC114).
  if (plain.some(precedesItsCall)) return { traits: ['reply before its call'], difference: null };
  // A loop can lose its only keyed message, if that is the reply to an unobservable call.
  if (!areConcurrentLoopsSupported(contract)) return { traits: ['unsupported by the oracle'], difference: null };
  if (hasEarlierReplyInLoop(contract, plain)) return { traits: ['earlier reply in a loop'], difference: null };
  const complete = check(contract, { events, begun: true, ended: true }, { complete: true, alignment: NO_ALIGNMENT });
  if (complete.outcome === 'vacuous' && isAllUnmatched(contract, plain))
    return { traits: ['no matching event'], difference: null };
  // The checker exceeded a limit, so there is no outcome to compare.
  if (complete.outcome === 'inconclusive') return { traits: [doubtOf(complete, 'inconclusive')], difference: null };
  const verdict = tryOracle(contract, plain);
  if (verdict === null) return { traits: ['oracle limit exceeded'], difference: null };
  const partial = check(contract, { events, begun: true, ended: false }, { complete: false, alignment: NO_ALIGNMENT });
  const oracleClass = classOf(verdict);
  const traits = [
    oracleClass,
    contract.order,
    `${contract.order} ${oracleClass}`,
    ...traitsOf(testCase),
    ...runTraits(complete),
  ];
  const actual = formatOutcomes({ complete: complete.outcome, partial: partial.outcome });
  const expected = formatOutcomes(EXPECTED[oracleClass]);
  if (conformsByConstruction && oracleClass !== 'conforms')
    return { traits, difference: `The oracle says ${oracleClass} of a whole execution:\n${describeCase(testCase)}` };
  if (actual === expected) return { traits, difference: null };
  if (isUndecided(partial) && complete.outcome === EXPECTED[oracleClass].complete)
    return { traits: [...traits, doubtOf(partial, 'inconclusive as a partial trace')], difference: null };
  // An uncorrelated event after all instances have finished is only a warning (checker/correlation/README.md).
  const agrees = (which: keyof Outcomes, verdict: SpecVerdict): boolean => {
    const { outcome, remarks } = withRemarks(verdict);
    return (
      outcome === EXPECTED[oracleClass][which] ||
      (remarks.some(isUnassignedWarning) &&
        verdictsWithoutUncorrelated(contract, plain).some((one) => outcome === EXPECTED[classOf(one)][which]))
    );
  };
  if (agrees('complete', complete) && agrees('partial', partial))
    return { traits: [...traits, 'unassigned event with a warning'], difference: null };
  const reading = otherReading(contract, plain, oracleClass, { complete: complete.outcome, partial: partial.outcome });
  if (reading !== undefined) return { traits: [...traits, reading], difference: null };
  return { traits, difference: `The oracle says ${expected}; the checker says ${actual}:\n${describeCase(testCase)}` };
}

/** Names the choice with which the oracle gets the checker's outcomes, if there is one. */
function otherReading(
  contract: Contract,
  events: readonly TraceEvent[],
  first: Class,
  actual: Outcomes,
): string | undefined {
  if (excusingOutcomes(contract, events, first).includes(formatOutcomes(actual))) return 'another reading of a reply';
  if (outcomesWithRepeats(contract, events) === formatOutcomes(actual)) return 'a repeated reply';
  return fitsLaterRuns(contract, events, actual) ? 'an earlier start of the next run' : undefined;
}

/** A reply in prose that comes twice is a repeat, even if the first could answer a call without a reply arrow. */
function outcomesWithRepeats(contract: Contract, events: readonly TraceEvent[]): string | undefined {
  const verdict = tryOracle(contract, events, repliesBeforeRepeats(contract, events));
  return verdict === null ? undefined : formatOutcomes(EXPECTED[classOf(verdict)]);
}

const isUndecided = ({ outcome, instances }: SpecVerdict): boolean =>
  outcome !== 'violates' && instances.some((one) => one.outcome === 'inconclusive');

/** The oracle knows only runs that follow each other. */
const doubtOf = ({ instances }: SpecVerdict, otherwise: string): string =>
  instances.some(({ reason }) => reason?.startsWith('runs overlap')) ? 'overlapping runs' : otherwise;

const precedesItsCall = ({ replyTo }: TraceEvent, position: number, all: readonly TraceEvent[]): boolean =>
  replyTo !== undefined && all.findIndex(({ id }) => id === replyTo) > position;

/** The oracle's verdicts for every way to drop one or two uncorrelated events. */
function verdictsWithoutUncorrelated(contract: Contract, events: readonly TraceEvent[]): readonly NaiveVerdict[] {
  const [key = ''] = contract.key;
  const uncorrelated = events.filter(({ attributes }) => attributes?.[key] === undefined);
  return uncorrelated.flatMap((one, index) =>
    uncorrelated.slice(index).flatMap((other) => {
      const others = events.filter((event) => event !== one && event !== other);
      return tryOracle(contract, others) ?? [];
    }),
  );
}

/** The oracle's outcomes for the other readings of a trace that does not conform in the first. */
function excusingOutcomes(contract: Contract, events: readonly TraceEvent[], first: Class): readonly string[] {
  const readings = first === 'conforms' ? [] : [...withOtherCalls(events), asLinkedRuns(events)];
  return readings.flatMap((reading) => outcomesOfReading(contract, reading) ?? []);
}

/** A partial trace may be read as one open run, although it is also several whole ones. */
function fitsLaterRuns(contract: Contract, events: readonly TraceEvent[], actual: Outcomes): boolean {
  const isOpenRun = actual.complete === 'conforms' && actual.partial === 'incomplete';
  const claimed = formatOutcomes(isOpenRun ? EXPECTED.conforms : actual);
  return contract.key.length === 0 && outcomesOfLaterRuns(contract, events).includes(claimed);
}

/**
 * The oracle continues a run as long as it can. Without a key, the next one may also start wherever the events so far
 * conform and have arrived. These are the outcomes of the remaining events.
 */
function outcomesOfLaterRuns(contract: Contract, events: readonly TraceEvent[]): readonly string[] {
  return events.slice(1).flatMap((next, last) => {
    const [earlier, later] = [events.slice(0, last + 1), events.slice(last + 1)];
    const haveArrived = earlier.every(
      ({ label, seq, receivedSeq = seq }) => label === 'noise' || receivedSeq < next.seq,
    );
    if (!haveArrived || tryOracle(contract, earlier)?.conforms !== true) return [];
    return [outcomesOfReading(contract, [later]) ?? [], outcomesOfLaterRuns(contract, later)].flat();
  });
}

/** The oracle's outcomes for all parts together. Null if it exceeds its limit. */
function outcomesOfReading(contract: Contract, parts: Reading): string | null {
  const verdicts = parts.flatMap((part) => tryOracle(contract, part) ?? []);
  if (verdicts.length < parts.length) return null;
  const whole = {
    conforms: verdicts.every(({ conforms }) => conforms),
    viable: verdicts.every(({ viable }) => viable),
  };
  // Another reading can only excuse a trace. It must not confirm a violation that the first reading lacks.
  return whole.viable ? formatOutcomes(EXPECTED[classOf(whole)]) : null;
}

const isUnassignedWarning = (remark: string): boolean => remark.includes(' not assigned to any instance');

/** Returns null if the oracle exceeds its search limit. */
function tryOracle(...input: Parameters<typeof judgeNaively>): NaiveVerdict | null {
  try {
    return judgeNaively(...input);
  } catch (error) {
    if (error instanceof OracleLimitError) return null;
    throw error;
  }
}

function runTraits({ instances }: SpecVerdict): string[] {
  return instances.some(({ run }) => run > 1) ? ['two runs'] : [];
}

/** The outcomes for the same events as a complete and as a partial trace. */
interface Outcomes {
  readonly complete: Outcome;
  readonly partial: Outcome;
}

function formatOutcomes({ complete, partial }: Outcomes): string {
  return `${complete} (${partial} as a partial trace)`;
}

const EXPECTED: Readonly<Record<Class, Outcomes>> = {
  conforms: { complete: 'conforms', partial: 'conforms' },
  viable: { complete: 'violates', partial: 'incomplete' },
  violates: { complete: 'violates', partial: 'violates' },
};

/** Classifies a verdict of the oracle. */
function classOf({ conforms, viable }: NaiveVerdict): Class {
  if (conforms) return 'conforms';
  return viable ? 'viable' : 'violates';
}
