/** Fills the grid of each diagram: its rows without delays, then one column at a time, then generated scenarios. */
import { groupBy } from '../../core/base/collections/index.ts';
import { counted } from '../../core/base/text/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import { operationName } from '../../sources/kubernetes/situations/index.ts';
import { isHopeless, lastChance } from './hopeless.ts';
import { namedSizes, replicasIn } from './operations.ts';
import { Planner, type Plan, type Trial } from './plan.ts';
import type { Player, Request } from './player.ts';
import { PLAIN, randomSchedules, slowRoute, type Schedule } from './schedules.ts';
import { search } from './search.ts';
import { bySize } from './smallest.ts';
import { idOf } from './squares.ts';
import type { Filled, Row, Square } from './types.ts';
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

/** Plays the whole grid, and yields each diagram as soon as it needs no further scenario. */
export async function* fillGrid(
  contracts: readonly Contract[],
  player: Player,
  options: FillOptions,
): AsyncIterable<Filled> {
  const plans: Plan[] = [];
  for (const [at, contract] of contracts.entries()) {
    options.onPhase(`replica counts of diagram ${at + 1} of ${contracts.length}, before any schedule`);
    const plan = await new Planner(contract, player).plan();
    const settled = await withoutSchedules(plan, player, options);
    if (settled === undefined) plans.push(plan);
    else yield settled;
  }
  // Testing a server's delays takes seconds, so that waits until each diagram has had its chance to fail without them.
  const sheets: Sheet[] = [];
  for (const plan of plans) sheets.push(await sheetOf(plan, player));
  await playColumns(sheets, player, options);
  for (const [at, sheet] of sheets.entries()) {
    options.onPhase(`further counts and delays, ${counted(sheets.length - at, 'diagram')} left`);
    const generated = rowsOf(await goBeyond(sheet, player, options));
    yield { ...filledOf(sheet), generated: generated.flatMap(asGenerated) };
  }
}

const sheetOf = async (plan: Plan, player: Player): Promise<Sheet> => ({
  ...plan,
  routes: await player.routesOf(plan.contract, plan.own),
  played: [...plan.own],
});

const filledOf = ({ contract, played, others }: Sheet): Filled => ({
  contract,
  rows: rowsOf([...played, ...others]),
  generated: [],
});

/** The diagram as it is, if schedules would not change its verdict. A simulation is fast enough to play them anyway. */
async function withoutSchedules(plan: Plan, player: Player, options: FillOptions): Promise<Filled | undefined> {
  if (plan.own.length === 0) return filledOf({ ...plan, routes: [], played: [] });
  if (player.stage.isSimulated || !isHopeless(plan)) return undefined;
  const sheet = await sheetOf(plan, player);
  const last = lastChance(plan, sheet.routes, options.slowMs);
  const cell = last && (await player.cell(plan.contract, last));
  if (last && cell) sheet.played.push({ ...last, cell });
  // A grid that has stopped may not know its routes.
  const columns = player.course.stoppedBy === undefined ? columnsOf([sheet], player, options) : [];
  const ids = columns.flatMap((column) => requestsOf(sheet, column)).map(({ square }) => idOf(square));
  return { ...filledOf(sheet), skipped: ids.filter((id) => id !== cell?.id).length };
}

async function playColumns(sheets: readonly Sheet[], player: Player, options: FillOptions): Promise<void> {
  const columns = columnsOf(sheets, player, options)
    .map((column) => ({ schedule: column.schedule, requests: sheets.flatMap((sheet) => requestsOf(sheet, column)) }))
    .filter(({ requests }) => requests.length > 0);
  let left = columns.flatMap(({ requests }) => requests).length;
  for (const [at, { schedule, requests }] of columns.entries()) {
    const announce = (): void => {
      options.onPhase(`schedule ${at + 1} of ${columns.length} (${schedule.name}), ${counted(left, 'scenario')} left`);
    };
    announce();
    await player.column(requests, schedule, () => {
      left--;
      announce();
    });
  }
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

function requestsOf(sheet: Sheet, column: Column): readonly Request[] {
  const { contract, played } = sheet;
  const { schedule } = column;
  return column.rowsOf(sheet).map(({ operation, size }) => ({
    contract,
    square: { operation, size, schedule },
    onCell: (cell) => void played.push({ operation, size, cell }),
  }));
}

/** Looks for a failure if the grid has none, and shrinks one that has several delays. */
async function goBeyond(sheet: Sheet, player: Player, { seed, generated }: FillOptions): Promise<readonly Trial[]> {
  const { routes, played, others } = sheet;
  const [smallest] = [...played, ...others]
    .filter(({ cell }) => hasFailed(cell))
    .sort((one, other) => bySize(one.cell, other.cell));
  if (smallest === undefined) return generated === 0 ? [] : search(sheet, player, { routes, seed, count: generated });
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
