import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { testCommand } from '../../../../cli/hints/test-command.ts';
import { environmentToRunOnce, watchProblem } from './run-once.ts';

const scratch = mkdtempSync(join(tmpdir(), 'asdrawn-'));
afterAll(() => {
  rmSync(scratch, { recursive: true });
});

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(scratch, 'project-'));
  for (const name of ['.git', 'src']) mkdirSync(join(folder, name));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const scripts = (all: object) => ({ 'package.json': JSON.stringify({ scripts: all }) });
const optionsOf = (line: string, files = {}) => ({ command: ['sh', '-c', line], commandFolder: folderWith(files) });
const environmentOf = (line: string, files = {}) => environmentToRunOnce(process.env, optionsOf(line, files));

test.each(['node --test --watch', 'A=1 ./gradlew test -t', 'tsc && npx turbo watch test', 'ptw', 'npm run -s dev'])(
  '%s is refused, because it never ends',
  (line) => {
    const files = scripts({ dev: 'npm run unit', unit: 'node --watch --test' });
    expect(watchProblem(optionsOf(line, files))?.problem.code).toBe('CLI419');
  },
);

test.each(['node --watch server.js & node --test', 'jest --watch', 'npm test', 'npm run dev -w api', 'npm run loop'])(
  '%s is not refused',
  (line) => {
    const files = scripts({ test: 'node --test', dev: 'node --test --watch', loop: 'npm run loop' });
    expect(watchProblem(optionsOf(line, files))).toBeUndefined();
  },
);

test('a task runner is found in the command, in its script, or by its file', () => {
  expect(environmentOf('npx turbo@2 run test')['TURBO_FORCE']).toBe('true');
  expect(environmentOf('pnpm test', scripts({ test: 'nx run-many -t test' }))['NX_SKIP_NX_CACHE']).toBe('true');
  expect(environmentOf('make test', { 'turbo.json': '' })['TURBO_FORCE']).toBe('true');
  expect(environmentOf('./mvnw verify')['MAVEN_OPTS']).toContain('-Dmaven.build.cache.enabled=false');
});

test('the preload is for Node.js tools, and not for a command that may pass NODE_OPTIONS to a container', () => {
  expect(environmentOf('npx vitest')['NODE_OPTIONS']).toContain('runners.cjs');
  expect(environmentOf('go test ./...')).toEqual(process.env);
  expect(environmentOf('npm test', scripts({ test: 'docker compose run tests' }))).toEqual(process.env);
});

test.each<[string, Readonly<Record<string, string>>]>([
  ['npm test', scripts({ test: 'jest' })],
  ['pnpm test', { ...scripts({ test: 'jest' }), 'pnpm-lock.yaml': '' }],
  ['pytest', { ...scripts({ test: 'echo "Error: no test specified" && exit 1' }), 'pyproject.toml': '' }],
  ['./mvnw test', { mvnw: '', 'pom.xml': '', 'package.json': '{' }],
  ['go test -count=1 ./...', { 'go.mod': '' }],
])('hints name the command %s, also in a subfolder', (command, files) => {
  expect(testCommand(join(folderWith(files), 'src'))).toBe(command);
});
