import { expect, test } from '@jest/globals';
import { Command } from 'commander';
import { addCheckCommand } from '../commands/check.ts';
import { addReviewCommand } from '../../authoring/cli/commands/review.ts';
import { addUpdateCommand } from '../../authoring/cli/commands/update.ts';
import { FLAGS_OF_STEP } from './flags.ts';
import { settingsOf } from './settings.ts';

test.each([
  ['check', addCheckCommand, ['logs', 'cut']],
  ['review', addReviewCommand, ['answer', 'find', 'setAside', 'all', 'page', 'port']],
  ['update', addUpdateCommand, ['write', 'remedy', 'undrawnWrites', 'maxCandidates']],
])('each flag of %s reaches a step, unless the command reads it itself', (_, addCommand, own) => {
  const program = new Command();
  addCommand(program, () => () => Promise.resolve());
  const passedOn = new Set<string>(Object.values(FLAGS_OF_STEP).flat());
  const names = program.commands[0]!.options.map((option) => option.attributeName());
  expect(names.filter((name) => !passedOn.has(name))).toEqual(own);
});

test('a step gets only its own settings', () => {
  const flags = { binding: 'b.yaml', trace: 't.jsonl', sure: true, html: 'r.html' };
  const { diagrams, recording, verdict, output } = settingsOf({ command: 'asdrawn' }, ['docs'], flags);
  expect({ diagrams, recording, verdict, output }).toStrictEqual({
    diagrams: { paths: ['docs'], binding: 'b.yaml' },
    recording: { trace: 't.jsonl' },
    verdict: { sure: true, timelines: true },
    output: { html: 'r.html' },
  });
});
