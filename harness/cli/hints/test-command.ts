/** Finds the command that runs a project's tests, for hints. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { foldersAbove } from '../input/folders-above.ts';
import { scriptsIn } from '../trace-sources/package-scripts.ts';

/** A file at the root of a project, and the command that it implies. The first row that fits decides. */
const COMMANDS = [
  ['mvnw', './mvnw test'],
  ['pom.xml', 'mvn test'],
  ['gradlew', './gradlew test --rerun'],
  ['build.gradle', 'gradle test --rerun'],
  ['build.gradle.kts', 'gradle test --rerun'],
  ['pytest.ini', 'pytest'],
  ['manage.py', 'python manage.py test'],
  ['uv.lock', 'uv run pytest'],
  ['poetry.lock', 'poetry run pytest'],
  ['pyproject.toml', 'pytest'],
  ['setup.py', 'pytest'],
  ['conftest.py', 'pytest'],
  ['requirements.txt', 'pytest'],
  ['go.mod', 'go test -count=1 ./...'],
  ['Cargo.toml', 'cargo test'],
  ['turbo.json', 'npx turbo run test'],
  ['nx.json', 'npx nx run-many -t test'],
] as const;

const PACKAGE_MANAGERS = [
  ['pnpm-lock.yaml', 'pnpm'],
  ['yarn.lock', 'yarn'],
] as const;

/** The test command of the project around `start`, or `npm test` as an example if no file tells. */
export function testCommand(start = '.'): string {
  const folders = foldersAbove(start);
  return folders.map((folder) => scriptIn(folder) ?? impliedIn(folder)).find(Boolean) ?? 'npm test';
}

const impliedIn = (folder: string): string | undefined =>
  COMMANDS.find(([file]) => existsSync(join(folder, file)))?.[1];

function scriptIn(folder: string): string | undefined {
  const script = scriptsIn(folder).get('test');
  // `npm init` writes this placeholder.
  if (script === undefined || script.includes('no test specified')) return undefined;
  const folders = foldersAbove(folder);
  const manager = PACKAGE_MANAGERS.find(([file]) => folders.some((one) => existsSync(join(one, file))));
  return `${manager?.[1] ?? 'npm'} test`;
}
