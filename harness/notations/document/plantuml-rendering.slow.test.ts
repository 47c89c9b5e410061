import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { hasErrors } from '../../core/base/diagnostics/index.ts';
import { readDocument } from './index.ts';

const FIXTURES = new URL('../ascii/testdata/plantuml/', import.meta.url);

/** Renderings that lose information (see ascii/plantuml.slow.test.ts), with the message that only the source gets right. */
const LOSSY: Record<string, string> = {
  create_kinds: 'Store dashed Factory: allocated',
  lost_found: '* solid A: fx',
  lost_short: 'A solid *: eleven char',
  lost_shorter: 'A solid *: short lost',
};
/** The default rendering has automatic numbers in its labels, or is a syntax error of an older PlantUML. */
const NEWEST_RENDERING = /^(?:autonumber|partition_over)/;

function messagesOf(file: string): string[] {
  const { value, diagnostics } = readDocument(readFileSync(new URL(file, FIXTURES), 'utf8'), file);
  expect(file.endsWith('.puml') && hasErrors(diagnostics)).toBe(false);
  return value.flatMap(({ messages, participants }) => {
    const name = (id: string | null) => participants.find((one) => one.id === id)?.label ?? '*';
    return messages.map(
      ({ from, line, to, text }) => `${name(from)} ${line} ${name(to)}: ${text.replace(/\s+/g, ' ')}`,
    );
  });
}

const NAMES = readdirSync(FIXTURES).flatMap((file) => /^(\w+)\.puml$/.exec(file)?.[1] ?? []);

test.each(NAMES.filter((name) => !(name in LOSSY)))('%s has the same messages as its text rendering', (name) => {
  const isDefault = !NEWEST_RENDERING.test(name) && existsSync(new URL(`${name}.utxt`, FIXTURES));
  expect(messagesOf(`${name}.puml`)).toEqual(messagesOf(`${name}${isDefault ? '' : '.v2026_8'}.utxt`));
});

test.each(Object.entries(LOSSY))('%s keeps the message that its rendering distorts', (name, message) => {
  expect(messagesOf(`${name}.puml`)).toContain(message);
});
