/** The second property: what `record` draws is true of the program, and stays true after a remedy. */
import { falsehoodsOf } from './falsehoods.ts';
import { applyRemedy, Gate } from './gate.ts';
import { generate } from './generate.ts';
import { DIAGRAM_FILE, filesOf } from './project.ts';
import { withDrawing, type Trial } from './property.ts';
import type { ProjectRecorder } from './recorder.ts';

/** No fault adds a loop, or a fragment that the source does not explain. */
const INVENTED = /^\s*loop |sometimes/gmu;

/** Returns one sentence for each way in which the property fails. A remedy is not blamed for a fault of the recorded diagram. */
export async function untruthsOf({ recipe, language, faults }: Trial, recorder: ProjectRecorder): Promise<string[]> {
  const program = generate(recipe);
  const files = await withDrawing(filesOf(program, language), language, recorder);
  if (files[DIAGRAM_FILE]?.includes('sequenceDiagram') !== true) return ['nothing is drawn'];
  const gate = new Gate(recorder, language);
  const { run } = await gate.init(files);
  const recorded = gate.read(DIAGRAM_FILE);
  const known = falsehoodsOf(recorded, program);
  const problems = [...known, ...whyNotPassed(run.outcome)].map((problem) => `the recorded diagram: ${problem}`);
  for (const fault of faults) {
    const changed = generate({ ...recipe, fault });
    const code = filesOf(changed, language);
    gate.reset();
    const [step = 'no remedy'] = await applyRemedy(await gate.check(code));
    const edited = gate.read(DIAGRAM_FILE);
    const found = [
      ...falsehoodsOf(edited, changed).filter((one) => !known.includes(one)),
      ...(edited === recorded ? ['the diagram is unchanged'] : []),
      ...(edited.match(INVENTED)?.length === recorded.match(INVENTED)?.length ? [] : ['a fragment is invented']),
      ...whyNotPassed((await gate.check(code)).run.outcome),
    ];
    problems.push(...found.map((problem) => `${fault.change}:${fault.sequence}, after ${step}: ${problem}`));
  }
  return problems;
}

const whyNotPassed = (outcome: string): string[] => (outcome === 'conforms' ? [] : [`the check says "${outcome}"`]);
