/** Generates the inputs for the checker. */
import { flatten, type Block } from './block.ts';
import { randomChanges, type Change } from './changes.ts';
import { Dice } from './dice.ts';
import { execute, possibleFaults, type Scenario } from './execute.ts';
import { writeLogs, type LogFile } from './logs.ts';
import { FLAGS, type Fault, type Flag } from './model.ts';
import { drawProgram, generateProgram } from './programs.ts';

/** A diagram and its log, with the scenario that produced them. */
export interface Trial extends Scenario {
  readonly change: Change | undefined;
  readonly diagram: string;
  readonly logs: readonly LogFile[];
}

const STYLES: readonly (readonly Flag[])[] = [[], [], ['both-ends'], ['per-node']];
/** Nearly every request can have these, so they get a lower weight. */
const COMMON_FAULTS: readonly Fault[] = ['drop', 'twice', 'other-id'];

/** For each diagram, four correct logs and up to four faulty ones. */
export function* valueTrials(seed: number, diagrams: number): Generator<Trial> {
  for (let diagram = 0; diagram < diagrams; diagram++) {
    const blocks = generateProgram(new Dice(seed, diagram));
    const scenarios = STYLES.flatMap((style, at) => scenariosOf(blocks, style, `${seed}/${diagram}/${at}`));
    yield* scenarios.flatMap((scenario) => trialOf(scenario) ?? []);
  }
}

/** The trial after each of two random harmless changes. */
export function changedTrials(trial: Trial): Trial[] {
  const dice = new Dice(trial.seed, trial.fault === undefined);
  return randomChanges(dice, trial.diagram).flatMap((change) => trialOf(trial, change) ?? []);
}

/** Whether neither end of the log is cut off. */
export const isWhole = ({ flags }: Trial): boolean => !flags.includes('cut-start') && !flags.includes('cut-end');

/** Undefined if the log would not prove the scenario's fault. */
export function trialOf(scenario: Scenario, change?: Change): Trial | undefined {
  const { blocks, flags, seed } = scenario;
  const { appendedMessages, editEntries, editLog, editDiagram } = { ...NO_EDITS, ...change };
  const log = execute(scenario, appendedMessages);
  if (log === undefined) return undefined;
  const logs = writeLogs(editEntries(log, seed), flags).map(({ source, text }) => ({ source, text: editLog(text) }));
  return { ...scenario, change, diagram: editDiagram(drawProgram(blocks, flags)), logs };
}

const unchanged = <Value>(value: Value): Value => value;
const NO_EDITS = { editEntries: unchanged, editLog: unchanged, editDiagram: unchanged };

function scenariosOf(blocks: readonly Block[], style: readonly Flag[], seed: string): Scenario[] {
  const dice = new Dice(seed);
  const flags = [...style, ...randomFlags(dice, blocks)];
  const requests = Array.from({ length: dice.integer(2, 5) }, (_, at) => at + 1);
  const correct = { seed, blocks, flags, requests };
  const request = dice.pick(requests);
  const faults = [...new Set(possibleFaults(correct, request))];
  const rare = faults.filter((fault) => !COMMON_FAULTS.includes(fault));
  const name = dice.pick([...faults, ...rare, ...rare]);
  return [correct, { ...correct, fault: { name, request, place: dice.integer(0, 99) } }];
}

function randomFlags(dice: Dice, blocks: readonly Block[]): Flag[] {
  const flags = FLAGS.filter(([, probability]) => dice.chance(probability)).map(([flag]) => flag);
  // A batch serves several requests, so it can have no trace ID.
  const hasBatch = flatten(blocks).some(({ construct }) => construct.isBatch === true);
  return hasBatch ? flags.filter((flag) => flag !== 'trace-ids') : flags;
}
