/** Fills the grid of each diagram: its rows without delays, then one column at a time, then generated scenarios. */
import { groupBy } from '../../core/base/collections/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { operationName } from '../../sources/kubernetes/situations/index.ts';
import { namedSizes, replicasIn } from './operations.ts';
import { Planner, type Plan, type Trial } from './plan.ts';
import type { Player, Request } from './player.ts';
import { PLAIN, randomSchedules, slowRoute, type Schedule } from './schedules.ts';
import { search } from './search.ts';
import { bySize } from './smallest.ts';
import type { Row, Square } from './types.ts';
import { hasFailed } from './verdicts.ts';

export interface FillOptions {
  readonly seed: number;
  readonly slowMs: number;
  readonly randomSchedules: number;
  readonly generated: number;
  readonly isQuick: boolean;
  /** Called with what is played next. */
  readonly onPhase: (phase: string) => void;
}

/** The scenarios of one diagram. */
export interface Filled {
  readonly contract: Contract;
  readonly rows: readonly Row[];
  /** Those that fast-check has generated, or tried while shrinking. */
  readonly generated: readonly Row[];
}

interface Sheet extends Plan {
  readonly routes: readonly string[];
  /** The scenarios of `own`, under all schedules so far. */
  readonly played: Trial[];
}

interface Column {
  readonly schedule: Schedule;
  /** The rows of a diagram that get the schedule. */
  readonly rowsOf: (sheet: Sheet) => readonly Trial[];
}

/** Plays the whole grid. */
export async function fillGrid(
  contracts: readonly Contract[],
  player: Player,
  options: FillOptions,
): Promise<readonly Filled[]> {
  const sheets: Sheet[] = [];
  for (const [at, contract] of contracts.entries()) {
    options.onPhase(`replica counts of diagram ${at + 1} of ${contracts.length}`);
    const plan = await new Planner(contract, player).plan();
    sheets.push({ ...plan, routes: await player.routesOf(contract, plan.own), played: [...plan.own] });
  }
  const columns = columnsOf(sheets, player, options);
  for (const [at, column] of columns.entries()) {
    const { schedule } = column;
    options.onPhase(`schedule ${at + 1} of ${columns.length} (${schedule.name})`);
    const requests = sheets.flatMap((sheet) => requestsOf(sheet, column, player));
    if (requests.length > 0) await player.column(requests, schedule);
  }
  options.onPhase('further counts and delays');
  const filled: Filled[] = [];
  for (const sheet of sheets) {
    const generated = rowsOf(await goBeyond(sheet, player, options));
    filled.push({
      contract: sheet.contract,
      rows: rowsOf([...sheet.played, ...sheet.others]),
      generated: generated.flatMap(asGenerated),
    });
  }
  return filled;
}

/** Plays one square. A scenario without delays comes first, which shows the names of the routes. */
export async function fillSquare(contract: Contract, player: Player, square: Square): Promise<Filled> {
  const plain = await player.cell(contract, { ...square, schedule: PLAIN });
  if (plain !== undefined && square.schedule !== PLAIN) await player.routesOf(contract, [{ cell: plain }]);
  const cell = await player.cell(contract, square);
  return { contract, rows: rowsOf(cell === undefined ? [] : [{ ...square, cell }]), generated: [] };
}

function columnsOf(
  sheets: readonly Sheet[],
  { stage: { isSimulated } }: Player,
  { slowMs, seed, randomSchedules: count, isQuick }: FillOptions,
): readonly Column[] {
  const routes = [...new Set(sheets.flatMap((sheet) => sheet.routes))];
  const slowed = isQuick ? cheapestRows : allRows;
  return [
    ...randomSchedules(routes, { count, seed, isSimulated }).map((schedule) => ({ schedule, rowsOf: allRows })),
    ...routes.map((route) => ({
      schedule: slowRoute(route, slowMs),
      rowsOf: (sheet: Sheet) => (sheet.routes.includes(route) ? slowed(sheet) : []),
    })),
  ];
}

const allRows = ({ own }: Sheet): readonly Trial[] => own;

/** The rows with one pod, which shows most races, or with the count that the diagram names. */
function cheapestRows({ contract, own }: Sheet): readonly Trial[] {
  if (namedSizes(contract) !== undefined) return own;
  return own.filter(({ operation, size }) => operation.kind === 'pod' || size.replicas === 1);
}

function requestsOf(sheet: Sheet, column: Column, { stage }: Player): readonly Request[] {
  const { contract, own, played } = sheet;
  const { schedule } = column;
  // Each scenario that lacks a message costs a server's whole time limit, and delays would not explain it.
  if (!stage.isSimulated && own.some(failsWithoutRace)) return [];
  return column.rowsOf(sheet).map(({ operation, size }) => ({
    contract,
    square: { operation, size, schedule },
    onCell: (cell) => void played.push({ operation, size, cell }),
  }));
}

const failsWithoutRace = ({ cell }: Trial): boolean =>
  hasFailed(cell) &&
  !cell.verdict.instances.some(({ violations }) => violations.some(({ kind }) => kind === 'out-of-order'));

/** Looks for a failure if the grid has none, and shrinks one that has several delays. */
async function goBeyond(sheet: Sheet, player: Player, { seed, generated }: FillOptions): Promise<readonly Trial[]> {
  const { routes, played, others, own } = sheet;
  const [smallest] = [...played, ...others]
    .filter(({ cell }) => hasFailed(cell))
    .sort((one, other) => bySize(one.cell, other.cell));
  if (smallest === undefined)
    return own.length === 0 || generated === 0 ? [] : search(sheet, player, { routes, seed, count: generated });
  const hasSeveralDelays = Object.keys(smallest.cell.schedule.delaysMs).length > 1;
  return hasSeveralDelays ? search(sheet, player, { routes, seed, count: 1 }, smallest) : [];
}

function rowsOf(trials: readonly Trial[]): readonly Row[] {
  return [...groupBy(trials, ({ operation }) => operationName(operation))].flatMap(([operation, ofOperation]) => {
    const cells = ofOperation.map(({ cell }) => cell);
    const byReplicas = groupBy(cells, ({ scenario }) => replicasIn(scenario.steps));
    return [...byReplicas].map(([replicas, own]) => ({ operation, replicas, cells: own }));
  });
}

/** Generated schedules share a heading, so each scenario needs a row. */
const asGenerated = ({ operation, replicas, cells }: Row): readonly Row[] =>
  cells.map((cell) => ({ operation: `${operation} (generated)`, replicas, cells: [cell] }));
