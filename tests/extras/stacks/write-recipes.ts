// Writes each GitHub recipe of the CI guide as a whole workflow, for .ci/lint-workflows.
// Usage: node tests/extras/stacks/write-recipes.ts FOLDER
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { readGuide } from '../../../harness/testing/cli/command-blocks.ts';

const folder = process.argv[2];
assert.ok(folder !== undefined, 'usage: write-recipes.ts FOLDER');
const blocks = readGuide('ci').match(/(?<=```yaml\n)[^`]+/gu) ?? [];
const recipes = blocks.filter((block) => /\b(?:uses|run): /u.test(block));
assert.ok(recipes.length > 0, 'the guide has no recipe');

for (const [index, text] of recipes.entries()) {
  // A recipe is a workflow, its jobs, or some steps.
  const recipe: unknown = parse(text);
  assert.ok(typeof recipe === 'object');
  const workflow = Array.isArray(recipe) ? { jobs: { check: { 'runs-on': 'ubuntu-latest', steps: recipe } } } : recipe;
  writeFileSync(join(folder, `recipe-${index + 1}.yml`), stringify({ on: 'pull_request', ...workflow }));
}
