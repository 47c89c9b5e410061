/** Installs the pinned tools in a folder, and puts them on this process's PATH. */
import { existsSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { runOrThrow } from '../stacks/processes.ts';
import { installPrograms } from '../stacks/servers.ts';

const NODE_PACKAGES = [
  'turbo@2.11.20',
  'nx@24.2.1',
  'jest@30.5.2',
  'vitest@5.1.2',
  'mocha@12.0.3',
  'bun@1.5.0',
  'deno@2.9.10',
];
const PYTHON_PACKAGES = ['pytest==9.2.0', 'pytest-xdist==3.9.0'];
const MAVEN = '3.10.3';

/** No tool may report, look for updates or use a cloud. The projects' own files turn off daemons and remote caches. */
const OFFLINE = {
  DO_NOT_TRACK: '1',
  TURBO_TELEMETRY_DISABLED: '1',
  TURBO_NO_UPDATE_NOTIFIER: '1',
  NX_NO_CLOUD: 'true',
  NX_DISABLE_REMOTE_CACHE: 'true',
  DENO_NO_UPDATE_CHECK: '1',
  npm_config_update_notifier: 'false',
};

/** The environment of every command. Vitest does not watch in CI, or when an assistant starts it. */
export function cleanEnvironment(): NodeJS.ProcessEnv {
  const own = /^(?:TURBO_|NX_|OTEL_|CI$|AI_AGENT$|CLAUDE|CURSOR|CODEX)/;
  return { ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !own.test(name))), ...OFFLINE };
}

/** Each installer does nothing if `folder` already has its tool. */
export const TOOLS = {
  async node(folder: string) {
    if (!existsSync(join(folder, 'node_modules/.bin/deno'))) {
      writeFileSync(join(folder, 'package.json'), '{"private":true}');
      const flags = ['--prefer-offline', '--no-audit', '--no-fund', '--save-exact', '--ignore-scripts'];
      await runOrThrow(['npm', 'install', ...flags, ...NODE_PACKAGES], { cwd: folder });
      // Bun's install script only moves its program into place.
      await runOrThrow(['node', 'install.js'], { cwd: join(folder, 'node_modules/bun'), env: cleanEnvironment() });
    }
    prependToPath(join(folder, 'node_modules/.bin'));
  },
  async python(folder: string) {
    if (!existsSync(join(folder, 'venv/bin/pytest'))) {
      await runOrThrow(['python3', '-m', 'venv', 'venv'], { cwd: folder });
      await runOrThrow(['venv/bin/pip', 'install', '-q', ...PYTHON_PACKAGES], { cwd: folder });
    }
    prependToPath(join(folder, 'venv/bin'));
  },
  async maven(folder: string) {
    const home = join(folder, `apache-maven-${MAVEN}`);
    if (!existsSync(home)) {
      const copy = [
        'mvn',
        '-B',
        '-q',
        'org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy',
        '-DoutputDirectory=.',
      ];
      await runOrThrow([...copy, `-Dartifact=org.apache.maven:apache-maven:${MAVEN}:tar.gz:bin`], { cwd: folder });
      await runOrThrow(['tar', 'xzf', `${home}-bin.tar.gz`], { cwd: folder });
    }
    prependToPath(join(home, 'bin'));
  },
  async gradle(folder: string) {
    process.env['PATH'] = [process.env['PATH'], join(folder, 'runners-servers/bin')].join(delimiter);
    await installPrograms({ name: 'runners', toolchain: ['java'], servers: ['gradle'] }, folder);
  },
};

function prependToPath(folder: string): void {
  process.env['PATH'] = [folder, process.env['PATH']].join(delimiter);
}
