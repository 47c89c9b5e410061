/** Takes the line of a fault's arrow from the cluster's first run. */
import type { Excerpt } from '../../../core/verdict/index.ts';
import { contractFor, quickCheck } from '../../verdicts.ts';
import { sourceOf, type Cluster } from '../cluster.ts';
import type { ReadLogs } from '../history.ts';
import type { Trigger } from '../proxy-types.ts';
import type { Fault } from './fault.ts';
import { shapeOf } from './line-test.ts';

/** A node may log much beside its run. */
const OTHER_LINES_MAX = 500;

/** `linesOf` counts what has been read of a log. Undefined if that run lacks the arrow, or its log is no file. */
export function triggerOf(
  { kind, role, point }: Fault,
  cluster: Cluster,
  first: ReadLogs,
  linesOf: (name: string) => number,
): Trigger | undefined {
  const [found] = point.places.flatMap(({ contract, arrow }) => {
    const { instances } = quickCheck(contractFor(contract, cluster.members), { trace: first.trace, stuck: null });
    const rows = instances.flatMap(({ timeline = [] }) => timeline);
    const phrases = contract.messages.filter(({ drawn }) => drawn === arrow).flatMap((one) => one.phrases ?? []);
    return rows
      .filter((row) => row.arrow === arrow)
      .map((row) => ({ row, above: rows.slice(0, rows.indexOf(row)), phrases }));
  });
  if (found === undefined) return undefined;
  const writers = writersLike(found.row.event.source, cluster);
  const logs = cluster.logs.filter(({ name }) => writers.includes(name));
  const files = logs.flatMap(({ name, position }) => (position ? { name, ...position(), lines: linesOf(name) } : []));
  if (files.length === 0) return undefined;
  const textsOf = (source: string): readonly string[] =>
    first.logs.find((log) => log.source === source)?.text.split('\n') ?? [];
  const lineOf = ({ event }: Excerpt): string => textsOf(event.source)[event.line - 1] ?? '';
  const isEqual = (row: Excerpt): boolean =>
    writers.map(sourceOf).includes(row.event.source) &&
    shapeOf(lineOf(row)).join() === shapeOf(lineOf(found.row)).join();
  return {
    kind,
    example: {
      line: lineOf(found.row),
      others: writers.flatMap((name) => textsOf(sourceOf(name)).slice(0, OTHER_LINES_MAX)),
      wording: [point.label, ...found.phrases].join(' '),
    },
    skips: found.above.filter(isEqual).length,
    logs: files,
    names: cluster.names(),
    targets: cluster.nodes
      .filter((node) => node.role === role.id)
      .map(({ name, process }) => ({ name, pid: process?.pid })),
  };
}

/** The next run may go to another member. */
function writersLike(source: string, { nodes, logs }: Cluster): readonly string[] {
  const role = nodes.find(({ name }) => sourceOf(name) === source)?.role;
  const names = logs.map(({ name }) => name);
  return names.filter(
    (name) => sourceOf(name) === source || nodes.some((one) => one.name === name && one.role === role),
  );
}
