import { check } from '../checker/index.ts';
import type { Contract } from '../contract/index.ts';
import type { TraceEvent } from '../trace/index.ts';
import type { Outcome, SpecVerdict } from '../verdict/index.ts';
import { describeCase } from './describe-case.ts';
import type { JudgedCase } from './judged-case.ts';
import { TooIntricate } from './oracle-search.ts';
import { areConcurrentLoopsKnown, isAllOutside, judgeNaively, type NaiveVerdict } from './oracle.ts';
import { traitsOf } from './case-traits.ts';

export type Class = 'conforms' | 'viable' | 'violates';

/** What checker and oracle say of one case. */
export interface Compared {
  /** What was seen of the case, to be counted. */
  readonly traits: readonly string[];
  /** How they differ, with the case; null: they do not. */
  readonly difference: string | null;
}

/** Only outcomes are compared. */
const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };

/** Judges a case by both, as a trace that is over and as one that may go on. */
export function compareJudges(judged: JudgedCase): Compared {
  const { contract, events, conformsByConstruction } = judged;
  const plain = events.map(({ event }) => event);
  // Such a trace is refused when it is read (TRC114).
  if (plain.some(isAnsweredFirst)) return { traits: ['an answer before its call'], difference: null };
  // The only message with the key may be the reply to one that is unobservable.
  if (!areConcurrentLoopsKnown(contract)) return { traits: ['unknown to the oracle'], difference: null };
  const complete = check(contract, { events, begun: true, ended: true }, { complete: true, alignment: NO_ALIGNMENT });
  if (complete.outcome === 'vacuous' && isAllOutside(contract, plain))
    return { traits: ['nothing to judge'], difference: null };
  // A bound was met: nothing is said.
  if (complete.outcome === 'inconclusive') return { traits: ['inconclusive'], difference: null };
  const verdict = judgeIfFew(contract, plain);
  if (verdict === null) return { traits: ['too intricate'], difference: null };
  const partial = check(contract, { events, begun: true, ended: false }, { complete: false, alignment: NO_ALIGNMENT });
  const found = classOf(verdict);
  const traits = [found, contract.order, `${contract.order} ${found}`, ...traitsOf(judged), ...runsOf(complete)];
  const got = whatIsSaid({ complete: complete.outcome, partial: partial.outcome });
  const due = whatIsSaid(DUE[found]);
  if (conformsByConstruction && found !== 'conforms')
    return { traits, difference: `The oracle says ${found} of a whole execution:\n${describeCase(judged)}` };
  if (got === due) return { traits, difference: null };
  const isCut = partial.outcome !== 'violates' && partial.instances.some(({ outcome }) => outcome === 'inconclusive');
  if (isCut && complete.outcome === DUE[found].complete)
    return { traits: [...traits, 'inconclusive while the trace goes on'], difference: null };
  // An event without the key that comes when all instances are past it is remarked, and no violation (docs/semantics.md, "Instances").
  const isRight = (which: keyof Outcomes, { outcome, remarks }: SpecVerdict): boolean =>
    outcome === DUE[found][which] ||
    (remarks.some(isOfNobody) && withoutSome(contract, plain).some((one) => outcome === DUE[classOf(one)][which]));
  if (isRight('complete', complete) && isRight('partial', partial))
    return { traits: [...traits, 'an event of nobody, remarked'], difference: null };
  return { traits, difference: `The oracle says ${due}; the checker says ${got}:\n${describeCase(judged)}` };
}

const isAnsweredFirst = ({ replyTo }: TraceEvent, place: number, all: readonly TraceEvent[]): boolean =>
  replyTo !== undefined && all.findIndex(({ id }) => id === replyTo) > place;

/** What the oracle says of the trace without one or two events that do not show the key. */
function withoutSome(contract: Contract, events: readonly TraceEvent[]): readonly NaiveVerdict[] {
  const [key = ''] = contract.key;
  const unkeyed = events.filter(({ attributes }) => attributes?.[key] === undefined);
  return unkeyed.flatMap((one, index) =>
    unkeyed.slice(index).flatMap((other) => {
      const others = events.filter((event) => event !== one && event !== other);
      return judgeIfFew(contract, others) ?? [];
    }),
  );
}

const isOfNobody = (remark: string): boolean => remark.includes(' not assigned to any instance');

/** Null where there are too many executions. */
function judgeIfFew(contract: Contract, events: readonly TraceEvent[]): NaiveVerdict | null {
  try {
    return judgeNaively(contract, events);
  } catch (error) {
    if (error instanceof TooIntricate) return null;
    throw error;
  }
}

function runsOf({ instances }: SpecVerdict): string[] {
  return instances.some(({ run }) => run > 1) ? ['two runs'] : [];
}

/** What is said of a trace that is over, and of one that may go on. */
interface Outcomes {
  readonly complete: Outcome;
  readonly partial: Outcome;
}

function whatIsSaid({ complete, partial }: Outcomes): string {
  return `${complete}, or ${partial} while the trace goes on`;
}

const DUE: Readonly<Record<Class, Outcomes>> = {
  conforms: { complete: 'conforms', partial: 'conforms' },
  viable: { complete: 'violates', partial: 'incomplete' },
  violates: { complete: 'violates', partial: 'violates' },
};

/** The three ways in which a verdict of the oracle can go. */
export function classOf({ conforms, viable }: NaiveVerdict): Class {
  if (conforms) return 'conforms';
  return viable ? 'viable' : 'violates';
}
