/** What was confirmed is kept: each answer about a confirmed run has it once, and no answer has any run twice. */
import { groupsOf } from '../../base/collections/index.ts';
import type { Contract } from '../../contract/index.ts';
import type { ReadBack, ReadClient, ReadFacts, Trace } from '../../trace/index.ts';
import {
  asNotes,
  decide,
  EMPTY_RUN,
  specWithMissingEvidence,
  withNotes,
  type InstanceVerdict,
  type ReadCounts,
  type SpecVerdict,
} from '../../verdict/index.ts';
import { lastAnswersOf } from '../faults/answers.ts';
import { withFailedRead, type FailedRead } from './failed-read.ts';

/** One client, with what the trace and the reads say about it. */
interface ReadRun {
  readonly client: ReadClient;
  readonly instance: InstanceVerdict | undefined;
  readonly isConfirmed: boolean;
  /** The arrow that has confirmed it, if one is drawn. */
  readonly answer: number | null;
  readonly reads: readonly ReadBack[];
}

/** The verdict must have the timelines of its runs. */
export function withReads(verdict: SpecVerdict, contract: Contract, { reads: facts, faults }: Trace): SpecVerdict {
  if (facts === undefined) return verdict;
  const runs = runsOf(verdict, contract, facts);
  const failures = runs.flatMap((run) => failureOf(run, facts).map((failed) => ({ ...run, ...failed })));
  const counted = withNotes({ ...verdict, readBack: countsOf(runs, failures) }, silentMemberNotes(facts));
  // Without a fault, the read itself is the likelier cause of a silence.
  const proven = failures.filter(({ topic }) => topic !== 'recovery' || faults !== undefined);
  const failing = proven.map((failed) =>
    withFailedRead(failed.instance ?? EMPTY_RUN, failed, { contract, facts, faults }),
  );
  const [first] = failures;
  if (failing.length > 0) return withFailing(counted, failing, proven);
  return first === undefined
    ? counted
    : specWithMissingEvidence(counted, `no member answered the read of ${first.client.run}`);
}

function runsOf({ instances }: SpecVerdict, contract: Contract, facts: ReadFacts): readonly ReadRun[] {
  const drawn = lastAnswersOf({ contract, faults: facts });
  const answers = drawn.filter((arrow) => facts.usualArrows.includes(String(contract.drawn[arrow]?.text)));
  const answerIn = ({ timeline = [] }: InstanceVerdict): number | null =>
    timeline.find(({ arrow, event }) => answers.includes(arrow ?? -1) && event.kind !== 'lost')?.arrow ?? null;
  const texts = instances.map(({ key, timeline }) => JSON.stringify([key, timeline?.filter(isOwn)]));
  return facts.clients.map((client) => {
    const own = instances.filter((_, at) => texts[at]?.includes(client.run));
    const instance = own.find((one) => answerIn(one) !== null) ?? own[0];
    const answer = instance === undefined ? null : answerIn(instance);
    const isAnswered = drawn.length === 0 ? instance !== undefined : answer !== null;
    const reads = facts.reads.filter(({ run }) => run === client.run);
    return { client, instance, answer, reads, isConfirmed: isAnswered && client.exit === '0' };
  });
}

const isOwn = ({ arrow }: { readonly arrow: number | null }): boolean => arrow !== null;

const hasAnswer = ({ copies }: ReadBack): boolean => copies !== undefined;
const lacksRun = ({ copies }: ReadBack): boolean => Number(copies) < 1;

const lastOfEachMember = (reads: readonly ReadBack[]): readonly ReadBack[] =>
  groupsOf(reads, ({ member }) => member).flatMap((own) => own.slice(-1));

/** The gravest, if it has one. A member that lacks the run at first, and has it later, was stale. */
function failureOf(
  { reads, isConfirmed }: ReadRun,
  { isEventual }: ReadFacts,
): readonly Pick<FailedRead, 'topic' | 'read'>[] {
  const answers = reads.filter(hasAnswer);
  const last = lastOfEachMember(answers);
  const counting = isEventual ? last : answers;
  const found = [
    ['doubled', counting.find(({ copies }) => Number(copies) > 1)],
    ['lost', last.find(lacksRun)],
    ['stale', counting.find(lacksRun)],
    ['recovery', lastOfEachMember(reads).some(hasAnswer) ? undefined : reads.at(-1)],
  ] as const;
  return found
    .filter(([topic]) => isConfirmed || topic === 'doubled')
    .flatMap(([topic, read]) => (read === undefined ? [] : { topic, read }))
    .slice(0, 1);
}

function countsOf(runs: readonly ReadRun[], failures: readonly FailedRead[]): ReadCounts {
  const countOf = (topic: FailedRead['topic']): number => failures.filter((one) => one.topic === topic).length;
  const read = runs.filter(({ reads }) => reads.length > 0);
  const confirmed = read.filter(({ isConfirmed }) => isConfirmed).length;
  const [lost, stale, doubled] = [countOf('lost'), countOf('stale'), countOf('doubled')];
  return { confirmed, unknown: read.length - confirmed, lost, stale, doubled };
}

/** A follower may refuse all reads. */
function silentMemberNotes({ reads }: ReadFacts): SpecVerdict['notes'] {
  const silent = groupsOf(reads, ({ member }) => member).filter((own) => !own.some(hasAnswer));
  return asNotes(
    'unrecorded',
    silent.map(([{ member }]) => `${member} answered no read, so what it has was not checked`),
  );
}

/** These runs come first, since a report shows the first that fails. */
function withFailing(verdict: SpecVerdict, failing: readonly InstanceVerdict[], runs: readonly ReadRun[]): SpecVerdict {
  const others = verdict.instances.filter((one) => !runs.some(({ instance }) => instance === one));
  const arrows = verdict.arrows.map((arrow): typeof arrow => {
    const count = runs.filter(({ answer }) => answer === arrow.index).length;
    return count === 0 ? arrow : { ...arrow, status: 'violates', violations: arrow.violations + count };
  });
  const { outcome } = decide([{ kind: 'violation', text: 'a read' }], verdict.outcome);
  return { ...verdict, outcome, arrows, instances: [...failing, ...others] };
}
