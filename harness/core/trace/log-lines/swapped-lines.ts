/** Says which lines, whose times contradict their order, the diagram puts in an order. */
import { groupsOf } from '../../base/collections/index.ts';
import { enclosingOperands } from '../../contract/index.ts';
import { entriesIn, foldFieldName } from './fields.ts';
import { bestOf, type Hit } from './matcher.ts';
import { keyFieldsOf } from './recent-runs.ts';
import type { Setting } from './sequence-reader.ts';
import type { Target } from './targets.ts';
import { swappedLinesIn, type TimedLog } from './time-doubts.ts';
import type { LogRecord, SwappedLines } from './types.ts';

interface Line {
  readonly record: LogRecord;
  readonly target: Target | undefined;
  readonly run: string;
}

/** One example for each pair of arrows. */
export function swappedArrowsIn(log: TimedLog, setting: Setting): readonly SwappedLines[] {
  const read = (number: number): Line => {
    const record = log.store.at(number);
    const [hit] = bestOf(setting.matcher.hitsIn(record.text));
    return { record, target: hit?.target, run: hit === undefined ? '' : runOf(record, hit, setting) };
  };
  // Runs without an ID take turns, so a writer's own lines are whole runs.
  const matters = (upper: Line, lower: Line): boolean => upper.run !== '' && areOrdered(upper.target, lower.target);
  const all = swappedLinesIn(log, read, matters).map((pair) => ({
    arrows: pair.flatMap(({ target }) => target?.arrows ?? []),
    texts: pair.map(({ target }) => String(target?.text)),
    records: pair.map(({ record }) => record),
  }));
  return groupsOf(all, ({ arrows }) => arrows.join()).map(([first]) => first);
}

/** Equal for the lines of one run that have its ID or its trace ID. Empty for a line with neither. */
function runOf(record: LogRecord, { target, found }: Hit, { worded, idNames }: Setting): string {
  const entries = [...entriesIn([record], worded), ...found.values];
  const values = new Map(entries.map(([name, value]) => [foldFieldName(name), value]));
  return ['traceId', ...[...idNames, ...keyFieldsOf(target.contract)].slice(0, 1)]
    .map((name) => values.get(foldFieldName(name)))
    .join('\n')
    .trim();
}

/** Threads write the lines of concurrent arrows in any order. */
function areOrdered(one: Target | undefined, other: Target | undefined): boolean {
  if (one === undefined || other?.contract !== one.contract || one === other) return false;
  const { fragments = [], notes } = one.contract;
  const isUnordered = ({ arrows }: Target): boolean =>
    notes.some(({ kind, drawn }) => kind === 'unordered' && arrows.includes(drawn));
  const [own = [], its = []] = [one, other].map(({ arrows }) => arrows.flatMap(enclosingOperands(fragments)));
  const areParallel = own.some(
    ({ fragment, operand }) =>
      fragment.kind === 'par' && its.some((at) => at.fragment === fragment && at.operand !== operand),
  );
  return !areParallel && ![hasGroup, isUnordered].some((isFree) => isFree(one) && isFree(other));
}

const hasGroup = ({ from, to }: Target): boolean => from.isGroup || to.isGroup;
