import type { Diagram, Message, Place } from '../../core/diagram/index.ts';
import { gateOutcome, type SpecVerdict } from '../../core/verdict/index.ts';
import { causesOf, type Cause } from '../failures/causes.ts';
import { checkedShare, type CheckedShare } from '../wording/checked-share.ts';
import { shortened } from '../disclosure/long-text.ts';
import { adviceOptions, nextSteps, type NextStep } from '../wording/next-steps.ts';
import { replayOf, scenarioCauses } from '../scenarios/scenario-causes.ts';
import { instanceNoun, OUTCOMES, reportExitCode, shortSpecNames, specHead, specNames } from '../wording/summary.ts';
import { updatesOf } from '../wording/proposed-update.ts';
import type { GridCell, ProposedUpdate, ReportInput, RunGrid, SourceReader } from '../types.ts';
import { withUniqueNames } from '../wording/unique-names.ts';
import { arrowTotals, type ArrowTotal } from './arrow-totals.ts';

const ADDRESS_LENGTH_MAX = 500;

/** A verdict together with everything that the page derives from it. */
export interface SpecView {
  readonly id: string;
  readonly name: string;
  /** Identifies the diagram in a link. It does not depend on the other diagrams or on the result. */
  readonly address: string;
  /** What the page calls an instance. */
  readonly noun: string;
  readonly share: CheckedShare;
  readonly spec: SpecVerdict;
  readonly diagram: Diagram | null;
  /** The lines of the spec's file; none if it is not available. */
  readonly lines: readonly string[];
  readonly excerptsAt: SourceReader | undefined;
  readonly updates: readonly ProposedUpdate[];
  readonly grid: RunGrid | undefined;
  /** The square whose runs `spec` lists, if that is known. */
  readonly cell: GridCell | undefined;
  /** The trace comes from a scenario. Its diagrams describe only a part of what the system does. */
  readonly isOfScenario: boolean;
  readonly causes: readonly Cause[];
  readonly steps: readonly NextStep[];
  /** The command that plays its failure again. */
  readonly replay: string | undefined;
  /** For each arrow, its message in the diagram. */
  readonly messages: readonly (Message | undefined)[];
  /** The verdict's arrows, with the numbers to show. */
  readonly arrows: readonly ArrowTotal[];
}

/** One view per spec, failures first. */
export function specViewsOf(input: ReportInput): readonly SpecView[] {
  const { run, diagrams, sources, scenario } = input;
  const isOfScenario = scenario !== undefined;
  const names = (isOfScenario ? shortSpecNames : specNames)(run.specs);
  const likeliest = isOfScenario ? scenarioCauses({ run }).find(({ origin }) => origin)?.origin?.spec : undefined;
  const addresses = addressesOf(input);
  const files = new Map<string, readonly string[]>();
  const linesOf = (file: string): readonly string[] =>
    files.getOrInsertComputed(file, () => sources.get(file)?.split(/\r?\n/) ?? []);
  return run.specs
    .map((spec) => ({ spec, causes: causesOf(spec, { isOfScenario }) }))
    .map(({ spec, causes }, index): SpecView => ({
      id: `spec-${index + 1}`,
      name: names[index] ?? spec.spec.name,
      address: addresses[index] ?? '',
      noun: isOfScenario ? 'run' : instanceNoun(spec),
      share: checkedShare(spec),
      spec,
      diagram: diagrams[index] ?? null,
      lines: linesOf(spec.spec.file),
      excerptsAt: input.excerptsAt,
      updates: updatesOf(input, index),
      grid: input.grids?.[index],
      cell: listedCell(input.grids?.[index]),
      isOfScenario,
      causes,
      steps: nextSteps(spec, causes, adviceOptions(input)),
      replay: input.grids?.[index]?.scenario?.replay ?? (failsGate(spec) ? replayOf(input) : undefined),
      messages: messagesOf(spec, diagrams[index]?.messages ?? []),
      arrows: arrowTotals(spec, input.grids?.[index]),
    }))
    .sort((a, b) => rank(a) - rank(b) || Number(b.spec === likeliest) - Number(a.spec === likeliest));
}

/** The smallest failure, or the one square of a replay. */
function listedCell(grid: RunGrid | undefined): GridCell | undefined {
  const cells = (grid?.rows ?? []).flatMap((row) => row.cells);
  return cells.find(({ isSmallest }) => isSmallest === true || cells.length === 1);
}

/** A diagram that conforms in part has the colour of an incomplete one, but comes after all that fail. */
function rank({ spec }: SpecView): number {
  if (spec.waiver?.kind === 'unexercised') return OUTCOMES.length;
  return OUTCOMES.indexOf(specHead(spec).tone) - (failsGate(spec) ? OUTCOMES.length : 0);
}

/** Whether the diagram makes the run fail. */
export const failsGate = (spec: SpecVerdict): boolean => (gateOutcome(spec) ?? 'conforms') !== 'conforms';

/** Whether this is the report of a conformance run that passed. */
export const isScenarioPass = (input: ReportInput): boolean =>
  reportExitCode(input) === 0 && input.scenario?.subject !== undefined;

/** `docs/shop.md:Checkout`, or only the file if the diagram is named after it. */
function addressesOf({ run, repositoryPath = (file) => file }: ReportInput): readonly string[] {
  const named = run.specs.map(({ spec: { file, name } }) => {
    const path = repositoryPath(file);
    return { name: shortened(`/${path}`.endsWith(`/${name}`) ? path : `${path}:${name}`, ADDRESS_LENGTH_MAX) };
  });
  return withUniqueNames(named).map(({ name }) => name);
}

/** Arrows and messages normally share indexes. If the contract has fewer arrows, they are matched by location. */
export function messagesOf(
  { spec, arrows }: Pick<SpecVerdict, 'spec' | 'arrows'>,
  messages: readonly Message[],
): SpecView['messages'] {
  if (arrows.length === messages.length) return messages;
  const keyOf = ({ file = spec.file, line, column }: Place): string => `${file}:${line}:${column}`;
  const byLocation = new Map(messages.map((message) => [keyOf(message.at), message]));
  return arrows.map((arrow) => byLocation.get(keyOf(arrow)));
}
