// Prints one of the README's two `shell` blocks as a script, for .ci/package.d/readme.sh.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { commandBlocksOf, scriptOf } from '../../../harness/testing/cli/command-blocks.ts';

const blocks = commandBlocksOf(readFileSync('README.md', 'utf8'), 'shell');
assert.equal(blocks.length, 2, 'readme.sh must run every block');
const block = blocks[Number(process.argv[2]) - 1];
assert.ok(block !== undefined, 'usage: readme-block.ts 1|2');
console.log(scriptOf([block]));
