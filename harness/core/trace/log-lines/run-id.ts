/** Finds the value that separates the runs of a log, before any check. docs/reference/log-lines.md#runs has the rules. */
import { groupsOf } from '../../base/collections/index.ts';
import { isId, isIdOfRun, otherThingOf, partsOfName } from '../../base/words/index.ts';
import { drawnValuesOf, foldValueName, type Contract } from '../../contract/index.ts';
import { RUN_PREFIX } from '../added-attributes.ts';
import { NO_TRACE_ID, TRACE_ID_FIELD } from './events.ts';
import { entriesIn, foldFieldName } from './fields.ts';
import { opensRunOf } from './keyless.ts';
import { bestOf, type LineMatcher } from './matcher.ts';
import { partsOf } from './parts.ts';
import { keyFieldsOf } from './recent-runs.ts';
import { recordOf, type Sequence } from './streams.ts';
import type { Target } from './targets.ts';
import type { IdField, Log, LogRecord, RunId } from './types.ts';
import { ANY_WORD, listPatternOf, namesIn, patternsFor } from './worded-values.ts';

/** So many records with a label or a phrase are read first, of all writers together. */
const SURVEYED_RECORDS = 2000;

/** These name a request, of which one order may have several. */
const OF_TRANSPORT = /(?:request|req|correlation|trace|uu)[_.-]?id$/i;
/** Any other value, such as an address, is no run's name. */
const PLAIN_VALUE = /^(?=.*\d)[\w./-]+$/;

/** The path before an ID's own name, as in `args.volume_id`, but not in `order.id`. */
const PATH = /^.*\.(?=\w+(?:Id|ID|_id)$)/;
const LIST = /^\[.*,/;

/** No value separates the runs, or the diagram or its binding says which one does. */
export const NO_RUN_ID: RunId = { chosen: undefined, rivals: [], unsettled: [], list: undefined };

/** The line of an arrow, with its fields and the values behind its words. */
interface Line {
  readonly record: LogRecord;
  readonly target: Target;
  readonly opensRun: boolean;
  readonly values: ReadonlyMap<string, string>;
}

/** A field that all lines have, and the lines of each of its values. */
interface Candidate extends IdField {
  readonly runs: readonly (readonly Line[])[];
  /** Its name or its values say that it is an ID, and of no other thing than a run. */
  readonly isId: boolean;
  /** Each arrow shares a value with the first. A request ID that each hop makes anew does not. */
  readonly linksArrows: boolean;
  /** Some value begins several runs. */
  readonly isReused: boolean;
}

/** The records that decide. */
interface Survey {
  readonly sequences: readonly Sequence[];
  readonly log: Log;
  readonly matcher: LineMatcher;
  /** The numbers of later records that contradict the first ones. */
  readonly exceptions: ReadonlySet<number>;
}

/** The ID of the runs, and the other fields that may be it. */
export function findRunId(contract: Contract, survey: Survey): RunId {
  if (contract.instance !== undefined) return NO_RUN_ID;
  const { lines, spellings } = withOneSpelling(surveyedLines(contract, survey));
  const drawn = keyFieldsOf(contract).map(foldFieldName);
  const isDrawn = (name: string): boolean => drawn.includes(foldFieldName(name));
  // A loop may go through a list.
  const hasLoop = contract.fragments?.some(({ kind }) => kind === 'loop') === true;
  const names = [...spellings.keys()];
  const [list] = names.filter((name) => isDrawn(name) || !hasLoop).flatMap((name) => listOf(name, lines, contract));
  const common = [...spellings].filter(([name]) => lines.every(({ values }) => values.has(name)));
  const candidates = common.flatMap(([name, all]) => candidateOf(name, all, lines));
  const hasOwnKey = [
    contract.key.length > 0,
    names.some((name) => isDrawn(name) && isId(name)),
    candidates.some(({ name, isReused }) => isDrawn(name) && !isReused),
  ].includes(true);
  if (hasOwnKey) return { ...NO_RUN_ID, list };
  const { chosen, rivals, twins } = choose(candidates, contract);
  const ofLines = common
    .map(([name, all]) => ({ name, spellings: all, example: String(lines[0]?.values.get(name)), isGuess: true }))
    .filter((one) => isIdOfRun(one.name, one.example) && !isTraceId(one));
  const isLong = survey.sequences.some(({ numbers }) => numbers.length > shareOfEach(survey.sequences));
  const unsettled = chosen === undefined ? ofLines : twins;
  return { chosen, rivals, list, unsettled: isLong ? unsettled : [] };
}

/** Two services may write `orderId` and `order_id`, and a third `order 7`. The first spelling stands for all. */
function withOneSpelling(written: readonly Line[]): {
  lines: readonly Line[];
  spellings: ReadonlyMap<string, readonly string[]>;
} {
  const groups = groupsOf([...new Set(written.flatMap(({ values }) => [...values.keys()]))], (name) =>
    foldValueName(name.replace(PATH, '')),
  );
  const common = groups.filter((all) => all.length > 1 || isId(all[0]));
  const lines = written.map((line) => {
    const added = common.flatMap((all) => {
      const value = [...all, partsOfName(all[0]).slice(0, -1).join('')]
        .map((name) => line.values.get(name))
        .find(Boolean);
      return value === undefined ? [] : [[all[0], value] as const];
    });
    return { ...line, values: new Map([...added, ...line.values]) };
  });
  return { lines, spellings: new Map(groups.map((all) => [all[0], all])) };
}

/**
 * Gives each value the trace ID by which the checker separates its run. A verdict shows that as `orderId=7`. A field that
 * is no ID may be anything, such as a card's number, so its runs are only counted.
 */
export function runNamer({ chosen }: RunId): (value: unknown) => string {
  if (chosen && isId(chosen.name, chosen.example)) return (value) => `${RUN_PREFIX}${chosen.name}=${String(value)}`;
  const names = new Map<string, string>();
  return (value) => names.getOrInsert(String(value), `${RUN_PREFIX}#${names.size + 1}`);
}

/** `twins` split the lines as the chosen ID does. */
function choose(
  candidates: readonly Candidate[],
  contract: Contract,
): Pick<RunId, 'chosen' | 'rivals'> & { readonly twins: readonly IdField[] } {
  const ids = candidates.filter((one) => one.isId);
  // Beside a trace ID, an ID of each hop is usual.
  const usable = ids.some(isTraceId) ? ids.filter((one) => one.linksArrows || isTraceId(one)) : ids;
  const guesses = drawnValuesOf(contract).fields.length === 0 ? candidates.filter(behavesLikeId) : [];
  const subjects = candidates.filter((one) => one.linksArrows && isSubject(one, contract));
  const [chosen] = [...usable.toSorted((one, other) => rankOf(other) - rankOf(one)), ...guesses, ...subjects];
  if (chosen === undefined) return { chosen, rivals: [], twins: [] };
  const others = usable.filter((one) => one !== chosen && !isTraceId(one));
  const rivals = others.filter((one) => !isSameSplit(one, chosen));
  const twins = others.filter((one) => !rivals.includes(one) && !isTraceId(chosen));
  return { chosen: fieldOf(chosen), rivals: rivals.map(fieldOf), twins: twins.map(fieldOf) };
}

/** `storeId` says where an order is placed, but it is the ID of a run that has `create store`. */
const isSubject = ({ name, example }: Candidate, { drawn }: Contract): boolean =>
  isId(name, example) && drawn.some(({ text }) => partsOfName(text).includes(String(otherThingOf(name))));

const fieldOf = ({ name, spellings, example, isGuess }: Candidate): IdField => ({ name, spellings, example, isGuess });

const isTraceId = ({ name }: IdField): boolean => TRACE_ID_FIELD.test(name);

const rankOf = ({ name, linksArrows, isReused }: Candidate): number =>
  4 * Number(linksArrows) + 2 * Number(!isReused) + Number(!OF_TRANSPORT.test(name));

/** A field such as `order` names runs if most of its values begin one, and none begins two. */
function behavesLikeId({ name, example, runs, linksArrows, isReused }: Candidate): boolean {
  const begun = runs.filter((lines) => lines.some(({ opensRun }) => opensRun)).length;
  // In a single run, only its words tell `for order 7` from `pid=7`.
  const isShown = runs.length > 1 || runs.flat().every(({ record }) => isWorded(name, record));
  return linksArrows && !isReused && 2 * begun > runs.length && isShown && PLAIN_VALUE.test(example);
}

const isWorded = (name: string, record: LogRecord): boolean => !new Map(entriesIn([record])).has(name);

const isSameSplit = (one: Candidate, other: Candidate): boolean =>
  one.runs.length === other.runs.length &&
  one.runs.every((lines) => new Set(lines.map(({ values }) => values.get(other.name))).size === 1);

/** For a field that all lines have. Empty unless two have the same value. */
function candidateOf(name: string, spellings: readonly string[], lines: readonly Line[]): readonly Candidate[] {
  const runs = groupsOf(lines, ({ values }) => values.get(name));
  if (runs.every(({ length }) => length === 1)) return [];
  const example = String(lines[0]?.values.get(name));
  const startsOf = (own: readonly Line[]): readonly Line[] => own.filter(({ opensRun }) => opensRun);
  const begun = runs.filter((own) => startsOf(own).length > 0);
  const countArrows = (own: readonly Line[]): number => new Set(own.map(({ target }) => target)).size;
  const traits = {
    isId: isIdOfRun(name, example),
    linksArrows: countArrows(begun.flat()) === countArrows(lines),
    isReused: begun.some((own) => groupsOf(startsOf(own), ({ target }) => target).some(isRepeated)),
  };
  return [
    { name, spellings, example, runs, ...traits, isGuess: !traits.isId || !traits.linksArrows || traits.isReused },
  ];
}

const isRepeated = (lines: readonly [Line, ...Line[]]): boolean => lines.length > lines[0].target.arrows.length;

/** The first line that lists several values of a field which all other lines have. A drawn list is a batch. */
function listOf(name: string, lines: readonly Line[], contract: Contract): readonly NonNullable<RunId['list']>[] {
  const pattern = listPatternOf(name);
  const others = lines.filter(({ values }) => !values.has(name));
  const isBatch = drawnValuesOf(contract).fields.some(
    (field) => foldValueName(field) !== foldValueName(name) && pattern.test(`${field}=[1,2]`),
  );
  const areLists = !isBatch && others.every(({ record }) => pattern.test(record.text));
  return others.slice(0, Number(areLists)).map(({ record }) => ({ name, record }));
}

const shareOfEach = ({ length }: readonly Sequence[]): number => Math.ceil(SURVEYED_RECORDS / length);

function surveyedLines(contract: Contract, { sequences, log, matcher, exceptions }: Survey): Line[] {
  const [opensRun, worded] = [opensRunOf(contract), [...patternsFor(namesIn(contract)), ...ANY_WORD]];
  const records = sequences.flatMap((sequence) =>
    [
      ...new Set([
        ...sequence.numbers.slice(0, shareOfEach(sequences)),
        ...[...exceptions].filter((number) => sequence.numbers.includes(number)),
      ]),
    ].flatMap((number) => partsOf(recordOf(sequence, number, log), matcher)),
  );
  return records.flatMap((record) =>
    bestOf(matcher.hitsIn(record.text))
      .slice(0, 1)
      .map(({ target, found }) => {
        const entries = [...entriesIn([record], worded), ...found.values].filter(
          (entry) => !isOutsideTrace(entry) && !LIST.test(entry[1]),
        );
        return { record, target, opensRun: opensRun(target), values: new Map(entries) };
      }),
  );
}

const isOutsideTrace = ([name, value]: readonly [string, string]): boolean =>
  TRACE_ID_FIELD.test(name) && NO_TRACE_ID.test(value);
