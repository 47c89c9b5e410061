import { expect, test } from '@jest/globals';
import { readFileSync } from 'node:fs';
import { runProgram } from '../../../harness/cli/index.ts';
import { captureIo } from '../../../harness/testing/cli/capture-io.ts';

const page = readFileSync('tests/control-plane/kubernetes/README.md', 'utf8').replace(/\\\n */g, '');
const examples = [...page.matchAll(/^npx asdrawn (.+)\n# exit (\d): (.+)$/gm)].map((match) => match.slice(1));

test.each(examples)('the README: asdrawn %s exits with %s', async (command, code, text) => {
  const io = captureIo();
  expect(await runProgram(io, command.split(' '), '0')).toBe(Number(code));
  expect(io.printed()).toContain(text);
});
