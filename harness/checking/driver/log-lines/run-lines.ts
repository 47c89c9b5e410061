/** Finds the lines of a failing run that are no arrow, since the cause is often among them. */
import { wordsOf } from '../../../core/base/secrets/index.ts';
import { partsOfName } from '../../../core/base/words/index.ts';
import { alarmFinder, byShape, LOG_TEXT, type LineFacts, type SampledRecord } from '../../../core/trace/index.ts';
import type { InstanceVerdict, OtherLine, SpecVerdict } from '../../../core/verdict/index.ts';
import { shortTraceback } from './tracebacks.ts';

/** So many failing runs get their other lines, and each gets so many. */
const [RUNS_MAX, LINES_MAX] = [100, 200];
/** A shorter ID, such as `17`, names a run only behind the name of its field. */
const DISTINCT_CHARS_MIN = 6;
const NAME_CHARS_MAX = 40;
const WORD = /[\p{L}\d]+/gu;
/** What follows a value that is only the start of a longer one. */
const GOES_ON = /^(?:[\p{L}\d]|[.:-]\d)/u;
/** So many lines without an ID may follow a run's last one. */
const TAIL_LINES_MAX = 20;

/** A line of the log, with the ID of the run that it names. */
interface Line extends SampledRecord {
  readonly id: string | undefined;
  readonly isArrow: boolean;
}

/** Adds what only a report needs of a log: the other lines of the failing runs, and the words that two runs have. */
export function withRunLines<Verdict extends SpecVerdict>(verdict: Verdict, facts: LineFacts | undefined): Verdict {
  const { instances, used } = verdict;
  const failing = instances.filter(({ outcome }) => outcome !== 'conforms').slice(0, RUNS_MAX);
  if (facts === undefined || failing.length === 0) return verdict;
  const idIn = idFinder(instances, facts);
  const lines = facts.log.sample.map((one): Line => ({ ...one, id: idIn(one.text), isArrow: facts.isTaken(one) }));
  const own = new Map(failing.map((run) => [run, linesOf(run, lines, instances)]));
  const unusual = unusualLines(lines, new Set([...own.values()].flat()));
  const isAlarming = alarmFinder('');
  const otherLineOf = (line: Line): OtherLine => ({
    event: {
      ...{ seq: 0, source: line.source, line: line.line, from: '', to: '', kind: 'line', label: '' },
      attributes: { [LOG_TEXT]: shortTraceback(line.text) },
    },
    ...{ arrow: null, violating: false },
    isUnusual: unusual.has(line),
    isAlarming: isAlarming(line) !== undefined,
  });
  const withLines = (run: InstanceVerdict): InstanceVerdict =>
    own.get(run)?.length ? { ...run, otherLines: own.get(run)?.slice(-LINES_MAX).map(otherLineOf) } : run;
  return { ...verdict, instances: instances.map(withLines), used: used && { ...used, repeated: repeatedWords(lines) } };
}

/** The innermost value of a run's key. One that was found among drawn values has all of them in one entry. */
const idOf = ({ key }: InstanceVerdict): string | undefined =>
  Object.values(key).at(-1)?.split(', ')[0]?.replace(/^"|"$/g, '');

function idFinder(runs: readonly InstanceVerdict[], { runId }: LineFacts): (text: string) => string | undefined {
  const ids = new Set(runs.flatMap((run) => idOf(run) ?? []));
  const names = [...new Set(runs.flatMap(({ key }) => Object.keys(key))), runId.chosen?.name ?? []].flat();
  const words = names.flatMap((name) => partsOfName(name).slice(0, 1));
  const name = new RegExp(
    String.raw`\b(?:${words.map((one) => RegExp.escape(one)).join('|')})(?:[_.]?id)?\W{1,4}$`,
    'i',
  );
  const lengths = [...new Set(ids.values().map(({ length }) => length))];
  const isIdAt = (text: string, start: number, end: number): boolean =>
    ids.has(text.slice(start, end)) &&
    !GOES_ON.test(text.slice(end, end + 2)) &&
    (end - start >= DISTINCT_CHARS_MIN || name.test(text.slice(Math.max(0, start - NAME_CHARS_MAX), start)));
  return (text) =>
    text
      .matchAll(WORD)
      .flatMap(({ index }) =>
        lengths
          .filter((length) => isIdAt(text, index, index + length))
          .map((length) => text.slice(index, index + length)),
      )
      .find(Boolean);
}

/** The lines with its ID, and those without any that its files have while it lasts. */
function linesOf(run: InstanceVerdict, lines: readonly Line[], all: readonly InstanceVerdict[]): readonly Line[] {
  const id = idOf(run);
  const isOnlyRun = id !== undefined && all.every((other) => other === run || idOf(other) !== id);
  const named = isOnlyRun ? lines.filter((line) => line.id === id) : [];
  const quoted = (run.timeline ?? run.excerpt).flatMap(({ event, isOfOtherRun }) => (isOfOtherRun ? [] : event));
  const during = [...Map.groupBy([...quoted, ...named], ({ source }) => source)].flatMap(([source, places]) =>
    linesDuring(
      lines.filter((line) => line.source === source),
      places.map(({ line }) => line),
    ),
  );
  const isQuoted = ({ source, line }: Line): boolean =>
    quoted.some((one) => one.source === source && one.line === line);
  return during.filter((line) => !line.isArrow && (line.id ?? id) === id && !isQuoted(line));
}

/** The lines of a file from the first of these numbers to the last, and on to the next arrow. */
function linesDuring(lines: readonly Line[], numbers: readonly number[]): readonly Line[] {
  const [first, last] = [Math.min(...numbers), Math.max(...numbers)];
  const tail = lines.filter(({ line }) => line > last).slice(0, TAIL_LINES_MAX);
  const next = tail.find(({ isArrow }) => isArrow)?.line ?? Infinity;
  return [...lines.filter(({ line }) => line >= first && line <= last), ...tail.filter(({ line }) => line < next)];
}

/** Those whose words no line outside the failing runs has. */
const unusualLines = (lines: readonly Line[], failing: ReadonlySet<Line>): ReadonlySet<Line> =>
  new Set(
    byShape(lines)
      .filter((alike) => alike.every((line) => failing.has(line)))
      .flat(),
  );

function repeatedWords(lines: readonly Line[]): readonly string[] {
  const firstIds = new Map<string, string>();
  const repeated = new Set<string>();
  for (const { id, text } of lines)
    for (const word of id === undefined ? [] : wordsOf(text))
      if (firstIds.getOrInsert(word, String(id)) !== id) repeated.add(word);
  return [...repeated].filter((word) => !/\d{3}/.test(word));
}
