/** Says which scenario fails a diagram, how often it did, and where its logs are. */
import type { LoadedSpec } from '../../../cli/input/specs.ts';
import { readCountsText } from '../../../core/verdict/index.ts';
import { delaysText, failsEveryTime, type AnyCell, type DiagramGrid } from '../../grid/index.ts';
import { logLines } from './node-logs.ts';
import { suggestPar } from './suggest-par.ts';

export interface FailureContext {
  /** The text of the diagram's file. */
  readonly source: string;
  /** The folder in which the logs of nodes are kept. */
  readonly project: string | undefined;
  /** Such as `npx asdrawn`. */
  readonly command: string;
  readonly replayOf: (cell: AnyCell) => string;
}

/** None unless a scenario fails. The command that replays the smallest failure is not among them. */
export async function failureLines(
  diagram: DiagramGrid,
  spec: LoadedSpec,
  context: FailureContext,
): Promise<readonly string[]> {
  const { smallestFailure: smallest, repeatingFailure: repeating = smallest } = diagram;
  if (smallest === undefined || repeating === undefined) return [];
  const { scenario, verdict, schedule } = smallest;
  const delays = delaysText(schedule);
  const { crash } = await smallest.recording();
  const heading = verdict.outcome === 'violates' ? 'smallest failure' : 'smallest undecided scenario';
  return [
    ...(await parLines(diagram, spec, context.source)),
    `${heading}: ${scenario.name}${playsText(smallest)}`,
    ...(scenario.name.includes(delays) ? [] : [`delays: ${delays}`]),
    ...faultLinesOf(smallest),
    ...[diagram.verdict.readBack ?? []].flat().map(readCountsText),
    ...(crash === undefined ? [] : [`${crash}, so look at the end of its log`]),
    ...(repeating === smallest
      ? []
      : [`a larger one failed in all ${repeating.plays?.total} plays: ${context.replayOf(repeating)}`]),
    ...(await logLines(smallest, diagram.verdict, context)),
  ];
}

/** Which node met which fault, and what the clients got. */
export function faultLinesOf({ scenario }: AnyCell): readonly string[] {
  if ('start' in scenario || scenario.answers === undefined) return [];
  return [...(scenario.struck ?? []).map((line) => `fault: ${line}`), scenario.answers];
}

function playsText(cell: AnyCell): string {
  if (cell.plays === undefined || cell.plays.total === 1) return '';
  const { failed, total } = cell.plays;
  return ` (in ${failed} of ${total} plays${failsEveryTime(cell) ? '' : ', so its replay may pass'})`;
}

/** The diagrams of the package are not the user's to edit. */
async function parLines(
  { rows, verdict, smallestFailure }: DiagramGrid,
  spec: LoadedSpec,
  source: string,
): Promise<readonly string[]> {
  const cells = rows.flatMap((row) => row.cells);
  const [violation] = verdict.instances.flatMap(({ violations }) => violations);
  const isRace =
    violation?.kind === 'out-of-order' &&
    violation.topic !== 'hold' &&
    smallestFailure?.faultCount === undefined &&
    cells.some(({ result }) => result === 'holds');
  return isRace && spec.contract.isBindingShipped !== true ? suggestPar(spec, source, violation, cells) : [];
}
