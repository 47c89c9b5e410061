// Prints an input of the README's action, for .ci/package.d/readme.sh.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

const [yaml = ''] = /(?<=```yaml\n)[^`]*uses: [^`]*/.exec(readFileSync('README.md', 'utf8')) ?? [];
const steps = parse(yaml) as readonly { readonly with?: Readonly<Record<string, string>> }[];
const input = steps.at(-1)?.with?.[process.argv[2] ?? ''];
assert.ok(input !== undefined, 'usage: readme-action.ts INPUT');
console.log(input);
