/** Searches seeds for programs that break the property, or shows one program. README.md has the options. */
import { parseArgs } from 'node:util';
import { CONSTRUCT_NAMES, constructsOf, generate, isConstructName, type Recipe } from './generate.ts';
import { outlineOf } from './outline.ts';
import { filesOf } from './project.ts';
import { allFaults, contractOf, faultOf, problemsOf, withDrawing } from './property.ts';
import { ProjectRecorder, writeFiles } from './recorder.ts';
import { CHANGES, type Fault } from './scope.ts';

const { values } = parseArgs({
  options: {
    seeds: { type: 'string', default: '1-24' },
    constructs: { type: 'string' },
    python: { type: 'boolean', default: false },
    fault: { type: 'string' },
    'all-faults': { type: 'boolean', default: false },
    draw: { type: 'boolean', default: false },
    show: { type: 'boolean', default: false },
    out: { type: 'string' },
  },
});
const language = values.python ? 'python' : 'node';

function recipesOf(seed: number): Recipe[] {
  if (values.constructs === undefined) return [{ seed, constructs: constructsOf(seed) }];
  if (values.constructs === 'each') return CONSTRUCT_NAMES.map((name) => ({ seed, constructs: [name] }));
  const names = values.constructs.split(',');
  if (!names.every(isConstructName)) throw new Error(`--constructs takes "each" or ${CONSTRUCT_NAMES.join(',')}`);
  return [{ seed, constructs: names }];
}

function parseFault(text: string): Fault {
  const [name, sequence = '0'] = text.split(':');
  const change = CHANGES.find((one) => one === name);
  if (change === undefined) throw new Error(`--fault takes CHANGE:SEQUENCE, with one of ${CHANGES.join(', ')}`);
  return { change, sequence: Number(sequence) };
}

function faultsOf(recipe: Recipe): Fault[] {
  if (values.fault !== undefined) return [parseFault(values.fault)];
  return values['all-faults'] ? allFaults(recipe) : [faultOf(recipe)];
}

async function show(recipe: Recipe, recorder: ProjectRecorder): Promise<void> {
  const changed = values.fault === undefined ? recipe : { ...recipe, fault: parseFault(values.fault) };
  const written = filesOf(generate(changed), language);
  const files = values.draw ? await withDrawing(written, language, recorder) : written;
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
    const problems = await problemsOf({ recipe, language, faults: faultsOf(recipe), isDrawn: values.draw }, recorder);
    if (problems.length === 0) continue;
    failedCount++;
    console.log([`--seeds ${recipe.seed} --constructs ${recipe.constructs.join()}`, ...problems].join('\n  '));
  }
} finally {
  await recorder.dispose();
}
console.log(`${recipes.length - failedCount} of ${recipes.length} programs have the property`);
process.exitCode = failedCount === 0 ? 0 : 1;
