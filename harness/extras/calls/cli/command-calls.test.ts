import { expect, test } from '@jest/globals';
import type { CallsSession, CallsSummary } from '../recorders/index.ts';
import { callsDiagnostics } from './command-calls.ts';

const languages: ReadonlySet<string> = new Set(['java', 'node']);
const session = { participants: ['Till.java'], languages } as unknown as CallsSession;

async function explanationOf(line: string, testCount: number): Promise<string> {
  const summary = { callCount: 0, testCount, languages, facts: { gaps: [] } } as unknown as CallsSummary;
  const [error] = await callsDiagnostics(session, summary, { hasSpans: false, command: line.split(' ') });
  return `${error?.message}\n${error?.hint}`;
}

test.each([
  ['env MAVEN_OPTS= mvn package', '-Dmaven.build.cache.enabled=false'],
  ['./gradlew test', '--rerun'],
  ['npx nx test api', '--skip-nx-cache'],
  ['bun test', 'under Bun is not recorded'],
])('an empty recording of %s names %s', async (line, advice) => {
  expect(await explanationOf(line, 0)).toContain(advice);
});

test.each(['mvn test', 'bun run jest'])('%s is not blamed if tests ran', async (line) => {
  expect(await explanationOf(line, 1)).toContain("no recorded process called the participants' code");
});

test('if the command sent spans, the warning does not claim that its code never ran', async () => {
  const summary = { callCount: 0, testCount: 1, languages, facts: { gaps: [] } } as unknown as CallsSummary;
  const [warning] = await callsDiagnostics(session, summary, { hasSpans: true, command: ['pytest'] });
  expect(warning?.message).toContain("no recorded process called the participants' code");
  expect(warning?.hint).toContain('opentelemetry-instrument');
});
