/** Searches seeds for programs that break the property, or shows one program. README.md has the options. */
import { parseArgs } from 'node:util';
import { CONSTRUCT_NAMES, constructsOf, generate, isConstructName, recipeWithWrites, type Recipe } from './generate.ts';
import { outlineOf } from './outline.ts';
import { filesOf } from './project.ts';
import { allFaults, contractOf, faultOf, problemsOf, withDrawing } from './property.ts';
import { ProjectRecorder, writeFiles } from './recorder.ts';
import { CHANGES, REMEDIED_CHANGES, type Fault } from './scope.ts';
import { untruthsOf } from './truth.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '1-24' },
    constructs: { type: 'string' },
    python: { type: 'boolean', default: false },
    fault: { type: 'string' },
    'all-faults': { type: 'boolean', default: false },
    draw: { type: 'boolean', default: false },
    truth: { type: 'boolean', default: false },
    show: { type: 'boolean', default: false },
    out: { type: 'string' },
  },
});
const language = values.python ? 'python' : 'node';
const changes = values.truth ? REMEDIED_CHANGES : CHANGES;
const findProblems = values.truth ? untruthsOf : problemsOf;

function recipesOf(seed: number): Recipe[] {
  if (values.constructs === undefined)
    return [values.truth ? recipeWithWrites(seed) : { seed, constructs: constructsOf(seed) }];
  if (values.constructs === 'each')
    return CONSTRUCT_NAMES.map((name) => ({ seed, constructs: [name], hasWrites: values.truth }));
  const names = values.constructs.split(',');
  if (!names.every(isConstructName)) throw new Error(`--constructs takes "each" or ${CONSTRUCT_NAMES.join(',')}`);
  return [{ seed, constructs: names, hasWrites: values.truth }];
}

function parseFault(text: string): Fault {
  const [name, sequence = '0'] = text.split(':');
  const change = changes.find((one) => one === name);
  if (change === undefined) throw new Error(`--fault takes CHANGE:SEQUENCE, with one of ${changes.join(', ')}`);
  return { change, sequence: Number(sequence) };
}

function faultsOf(recipe: Recipe): Fault[] {
  if (values.fault !== undefined) return [parseFault(values.fault)];
  return values['all-faults'] ? allFaults(recipe, changes) : [faultOf(recipe, changes)];
}

async function show(recipe: Recipe, recorder: ProjectRecorder): Promise<void> {
  const changed = values.fault === undefined ? recipe : { ...recipe, fault: parseFault(values.fault) };
  const written = filesOf(generate(changed), language);
  const files = values.draw || values.truth ? await withDrawing(written, language, recorder) : written;
  if (values.out !== undefined) writeFiles(values.out, files);
  if (!values.show) return;
  for (const [file, text] of Object.entries(files)) console.log(`==> ${file}\n${text}`);
  const { spans } = await recorder.record(files, language, contractOf(files));
  console.log(['==> recording', ...outlineOf(spans)].join('\n'));
}

const [first = 1, last = first] = values.seeds.split('-').map(Number);
const recipes = Array.from({ length: last - first + 1 }, (_, index) => recipesOf(first + index)).flat();
const recorder = new ProjectRecorder();
let failedCount = 0;
try {
  for (const recipe of recipes) {
    await show(recipe, recorder);
    const problems = await findProblems({ recipe, language, faults: faultsOf(recipe), isDrawn: values.draw }, recorder);
    if (problems.length === 0) continue;
    failedCount++;
    console.log([`--seeds ${recipe.seed} --constructs ${recipe.constructs.join()}`, ...problems].join('\n  '));
  }
} finally {
  await recorder.dispose();
}
console.log(`${recipes.length - failedCount} of ${recipes.length} programs have the property`);
process.exitCode = failedCount === 0 ? 0 : 1;
