/** What the first arrow says about the runs of a log in which no value separates them. */
import { isIdOfRun } from '../../base/words/index.ts';
import { entriesIn } from './fields.ts';
import { drawnValuesOf, outerMessages, type Contract } from '../../contract/index.ts';
import type { SourcedEvent } from '../types.ts';
import type { Log, LogRecord } from './types.ts';
import type { LineMatcher } from './matcher.ts';
import { partsOf } from './parts.ts';
import { rotatedFileOf } from './records/rotation.ts';
import { recordOf, type Sequence } from './streams.ts';
import type { Target } from './targets.ts';

/** The records to check, and what separates their runs. */
export interface Runs {
  readonly sequences: readonly Sequence[];
  /** Each writer has runs of its own, as the replicas of one service do. */
  readonly areSeparate: boolean;
  /** The arrows before the first run, which were left out. */
  readonly startUp: readonly LogRecord[];
}

const COMPARED_RECORDS = 2000;
const TRACE_ID = /trace[_.-]?id\W{1,4}0*[^\W0]/i;

/** `hasIds`: the events have an ID of their run. */
export function runsOf(sequences: readonly Sequence[], log: Log, matcher: LineMatcher, hasIds: boolean): Runs {
  const asGiven = { sequences, areSeparate: false, startUp: [] };
  const [contract, ...others] = new Set(matcher.targets.map((target) => target.contract));
  if (contract === undefined || others.length > 0 || hasIds || hasKey(contract)) return asGiven;
  const starts = sequences.map((sequence) => startOf(sequence, log, matcher, opensRunOf(contract)));
  const [only] = sequences;
  if (only === undefined || starts.includes(undefined)) return asGiven;
  const early = new Set(starts.flatMap((numbers) => numbers ?? []));
  if (sequences.length > 1)
    return { ...asGiven, areSeparate: early.size === 0 && areReplicas(sequences, log, matcher) };
  return log.begun || early.size === 0 ? asGiven : withoutStartUp(only, early, log);
}

/** Whether an event has the name of its writer as its trace ID, because each writer has runs of its own. */
export function isTraceOfWriter({ event: { traceId = '' }, source }: SourcedEvent): boolean {
  return [source, rotatedFileOf(source).log].some((file) => traceId === file || traceId.startsWith(`${file}: `));
}

function withoutStartUp(
  { name, file, clock, stem, numbers }: Sequence,
  early: ReadonlySet<number>,
  { store }: Log,
): Runs {
  return {
    sequences: [{ name, file, clock, stem, numbers: numbers.filter((number) => !early.has(number)) }],
    areSeparate: false,
    startUp: [...early].map((number) => store.at(number)),
  };
}

/** A run that goes through several files leaves its ID in each. */
function areReplicas(sequences: readonly Sequence[], { store }: Log, { targets }: LineMatcher): boolean {
  const idsOf = ({ numbers }: Sequence): readonly string[] => {
    const entries = entriesIn(numbers.slice(0, COMPARED_RECORDS).map((number) => store.at(number)));
    return [...new Set(entries.filter((entry) => isIdOfRun(...entry)).map((entry) => entry.join('=')))];
  };
  const ids = sequences.flatMap(idsOf);
  return !targets.some(hasGroup) && new Set(ids).size === ids.length;
}

const hasGroup = ({ from, to }: Target): boolean => from.isGroup || to.isGroup;

function hasKey(contract: Contract): boolean {
  const { fields } = drawnValuesOf(contract);
  return contract.key.length + contract.parameters.length + [...fields].length > 0;
}

/** Tells whether a run may begin with an arrow. */
export function opensRunOf({ term }: Contract): (target: Target) => boolean {
  const first = outerMessages(term, 'first').messages;
  return ({ messages }) => messages.some(({ index }) => first.includes(index));
}

/** The numbers of the arrows before a writer's first run. Undefined if it has no run, or if that has a trace ID. */
function startOf(
  sequence: Sequence,
  log: Log,
  matcher: LineMatcher,
  opensRun: (target: Target) => boolean,
): readonly number[] | undefined {
  const early: number[] = [];
  for (const number of sequence.numbers) {
    const record = recordOf(sequence, number, log);
    const hits = partsOf(record, matcher).flatMap(({ text }) => matcher.hitsIn(text));
    if (hits.some(({ target }) => opensRun(target)))
      return TRACE_ID.test(record.text + record.around) ? undefined : early;
    if (hits.length > 0) early.push(number);
  }
  return undefined;
}
