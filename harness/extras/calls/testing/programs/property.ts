/** The property of generated programs: the true diagram passes in full, and a changed call fails at its arrow. */
import { recordCalls } from '../../../../authoring/record/index.ts';
import { checkCalls, withCheckedArrows } from '../../../../checking/driver/index.ts';
import type { SpecVerdict } from '../../../../core/verdict/index.ts';
import { compileContract } from '../../../../sources/index.ts';
import { readBinding, type Contract, type LockEntry } from '../../../../core/contract/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import type { Trace } from '../../../../core/trace/index.ts';
import { generate, type Recipe } from './generate.ts';
import { DIAGRAM_FILE, filesOf, inStyleOf, type Files } from './project.ts';
import type { ProjectRecorder } from './recorder.ts';
import { CHANGES, type Fault, type Language } from './scope.ts';

/** The rules that `init` writes into a new binding. */
export const GATE_RULES = 'unawaited: violate\nerrors: violate\n';

/** A program in one language, and the faults to plant in it. */
export interface Trial {
  readonly recipe: Recipe;
  readonly language: Language;
  readonly faults: readonly Fault[];
  /** The diagram is the one that `record --calls` draws, and not the true one. */
  readonly isDrawn?: boolean;
}

type Changes = readonly Fault['change'][];

/** Every change to every sequence of a program. */
export const allFaults = (recipe: Recipe, changes: Changes = CHANGES): Fault[] =>
  generate(recipe).sequences.flatMap((_, sequence) => changes.map((change) => ({ change, sequence })));

/** One fault, which the seed chooses. The first seeds put it in the last construct that has a sequence. */
export function faultOf(recipe: Recipe, changes: Changes = CHANGES): Fault {
  const { length } = generate(recipe).sequences;
  const sequence = length - 1 - (Math.floor(recipe.seed / changes.length) % length);
  return { change: changes[recipe.seed % changes.length] ?? 'drop', sequence };
}

/** The contract of a project's diagram. */
export function contractOf(files: Files, binding?: string): Contract {
  const [diagram] = readDocument(files[DIAGRAM_FILE] ?? '', DIAGRAM_FILE).value;
  if (diagram === undefined) throw new Error('A generated diagram is valid Mermaid.');
  return compileContract(diagram, binding === undefined ? [] : readBinding(binding, 'handle.yaml').value).value;
}

/** Returns one sentence for each way in which the property fails. Faults are planted only if the true diagram passes. */
export async function problemsOf(trial: Trial, recorder: ProjectRecorder): Promise<string[]> {
  const { recipe, language, faults } = trial;
  const program = generate(recipe);
  const written = filesOf(program, language);
  const files = trial.isDrawn === true ? await withDrawing(written, language, recorder) : written;
  const bare = contractOf(files);
  const { trace } = await recorder.record(files, language, bare);
  const gateWith = (entry: LockEntry | undefined): Contract => ({
    ...contractOf(files, GATE_RULES),
    lock: { entry, acceptsChanges: false },
  });
  const gate = gateWith(verdictOf(gateWith(undefined), trace).paths?.entry);
  const judge = (recording: Trace, find: (verdict: SpecVerdict) => string | undefined): string[] =>
    Object.entries({ 'without a lock': bare, 'with the lock': gate }).flatMap(([policy, contract]) => {
      const problem = find(verdictOf(contract, recording));
      return problem === undefined ? [] : `${policy}: ${problem}`;
    });
  const problems = judge(trace, whyNotPassed).map((problem) => `correct code, ${problem}`);
  if (problems.length > 0) return problems;
  for (const fault of faults) {
    const changed = await recorder.record(filesOf(generate({ ...recipe, fault }), language), language, gate);
    const names = program.sequences[fault.sequence]?.slice(0, fault.change === 'swap' ? 2 : 1) ?? [];
    const labels = names.map((name) => inStyleOf(language, `${name}()`));
    const missed = judge(changed.trace, (verdict) => whyNotCaught(verdict, labels));
    problems.push(...missed.map((problem) => `${fault.change}:${fault.sequence} of ${labels.join(', ')}, ${problem}`));
  }
  return problems;
}

/** The limits are raised, so that every sequence of the program is drawn. */
export async function withDrawing(files: Files, language: Language, recorder: ProjectRecorder): Promise<Files> {
  const { trace, outlines } = await recorder.recordAll(files, language);
  const [diagram] = recordCalls(trace, { outlines, entry: 'Desk.handle', maxCalls: 100, maxParticipants: 20 }).diagrams;
  return { ...files, [DIAGRAM_FILE]: `\`\`\`mermaid\n${diagram?.text}\`\`\`\n` };
}

function verdictOf(contract: Contract, trace: Trace): SpecVerdict {
  const [verdict] = checkCalls([contract], trace) ?? [];
  if (verdict === undefined) throw new Error('A recording of calls has a verdict for each contract.');
  return withCheckedArrows(verdict, contract, false);
}

function whyNotPassed(verdict: SpecVerdict): string | undefined {
  if (verdict.outcome !== 'conforms') return summaryOf(verdict);
  const unchecked = verdict.arrows.filter(({ style, status }) => style === 'solid' && status !== 'conforms');
  if (unchecked.length === 0) return undefined;
  return `not checked: ${unchecked.map(({ line, status, reason }) => `line ${line} (${reason ?? status})`).join(', ')}`;
}

/** The first violation of every violating run must be at an arrow with one of the labels. */
function whyNotCaught(verdict: SpecVerdict, labels: readonly string[]): string | undefined {
  const firsts = verdict.instances.flatMap(({ violations }) => violations.slice(0, 1));
  if (verdict.outcome !== 'violates' || firsts.length === 0) return summaryOf(verdict);
  const misplaced = firsts.find(
    ({ arrow }) => !labels.includes(verdict.arrows[arrow ?? -1]?.text.replace(/\(.*/u, '()') ?? ''),
  );
  return misplaced && `reported at another arrow: ${misplaced.text}`;
}

function summaryOf({ outcome, reason, instances }: SpecVerdict): string {
  const run = instances.find((instance) => instance.outcome !== 'conforms');
  const detail = run && `[${Object.values(run.key).join()}] ${run.violations[0]?.text ?? run.reason ?? run.outcome}`;
  return [outcome, reason, detail].filter((part) => part !== undefined).join(': ');
}
