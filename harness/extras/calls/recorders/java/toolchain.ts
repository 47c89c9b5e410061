/** Gets the OpenTelemetry agent with the user's build tool, and compiles our extension with the user's JDK. */
import { packagePath } from '../../../../sources/files/index.ts';
import { spawn } from 'cross-spawn';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, readdir, readFile, rename, stat, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';

/** The version of the agent that is downloaded. */
export const AGENT_VERSION = '2.34.0';
const [GROUP, ARTIFACT] = ['io.opentelemetry.javaagent', 'opentelemetry-javaagent'];
const COORDINATES = `${GROUP}:${ARTIFACT}:${AGENT_VERSION}`;
const JAR = `${ARTIFACT}-${AGENT_VERSION}.jar`;
const TOOL_TIMEOUT_MS = 300_000;
const GRADLE_BUILD = `repositories { mavenCentral() }
configurations { agent }
dependencies { agent '${COORDINATES}@jar' }
tasks.register('copyAgent', Copy) { from configurations.agent; into 'download' }
`;

/** Why Java cannot be recorded. */
export interface Failure {
  readonly message: string;
  readonly hint: string;
}

/** `folder` receives the jars, and `root` is the project. */
export interface Setting {
  readonly root: string;
  readonly folder: string;
  readonly env: Readonly<NodeJS.ProcessEnv>;
  /** Prints a line of progress. */
  readonly err?: ((text: string) => void) | undefined;
}

/** Puts `agent.jar` into the folder. */
export async function fetchAgent(setting: Setting): Promise<Failure | undefined> {
  const { root, folder, env } = setting;
  const copy = (file: string): Promise<boolean> =>
    copyFile(file, join(folder, 'agent.jar')).then(
      () => true,
      () => false,
    );
  const hint = `set ASDRAWN_JAVA_AGENT to the jar of ${COORDINATES}, which is on Maven Central`;
  const given = env['ASDRAWN_JAVA_AGENT'] ?? '';
  if (given !== '')
    return (await copy(resolve(given))) ? undefined : { message: `cannot read the Java agent ${given}`, hint };
  for (const file of await cachedAgents(env)) if (await copy(file)) return undefined;

  setting.err?.(`downloading ${COORDINATES}\n`);
  await writeFile(join(folder, 'settings.gradle'), '');
  await writeFile(join(folder, 'build.gradle'), GRADLE_BUILD);
  const reasons = [];
  for (const command of downloadCommands(root, folder)) {
    const reason = await run(command, root, env);
    if (await copy(join(folder, 'download', JAR))) return undefined;
    reasons.push(reason ?? `${command[0] ?? ''} wrote no file`);
  }
  return { message: `cannot download the OpenTelemetry Java agent: ${reasons.join('; ')}`, hint };
}

async function cachedAgents(env: Setting['env']): Promise<readonly string[]> {
  const home = env['HOME'] ?? homedir();
  const gradleHome = env['GRADLE_USER_HOME'] ?? join(home, '.gradle');
  const gradle = join(gradleHome, 'caches/modules-2/files-2.1', GROUP, ARTIFACT, AGENT_VERSION);
  return [
    join(home, '.m2/repository', ...GROUP.split('.'), ARTIFACT, AGENT_VERSION, JAR),
    ...(await readdir(gradle).catch(() => [])).map((hash) => join(gradle, hash, JAR)),
  ];
}

/** The project's own tool comes first, and its wrapper before the installed program. */
function downloadCommands(root: string, folder: string): readonly (readonly string[])[] {
  const commandsOf = (tool: string, args: readonly string[]): string[][] =>
    [...[join(root, `${tool}w`)].filter((wrapper) => existsSync(wrapper)), tool].map((program) => [program, ...args]);
  const copy = ['dependency:copy', `-Dartifact=${COORDINATES}`, `-DoutputDirectory=${join(folder, 'download')}`];
  const maven = commandsOf('mvn', ['-B', '-q', '-N', ...copy]);
  const gradle = commandsOf('gradle', ['-q', '--no-daemon', '-p', folder, 'copyAgent']);
  return existsSync(join(root, 'pom.xml')) ? [...maven, ...gradle] : [...gradle, ...maven];
}

/** Puts `recorder.jar` and `extension.jar` into the folder. Compiling takes seconds, so the user's cache keeps them. */
export async function buildExtension(setting: Setting): Promise<Failure | undefined> {
  const { folder, env } = setting;
  const source = packagePath('harness/extras/calls/recorders/java/agent');
  const files = (await readdir(source)).sort().map((file) => join(source, file));
  const hash = createHash('sha256').update(`${AGENT_VERSION} ${(await stat(join(folder, 'agent.jar'))).size}`);
  for (const file of files) hash.update(await readFile(file));
  const caches = env['XDG_CACHE_HOME'] ?? join(env['HOME'] ?? homedir(), '.cache');
  const cache = join(caches, 'asdrawn', `java-${hash.digest('hex').slice(0, 16)}`);
  if (await copyJars(cache, folder)) return undefined;
  const failure = await compileExtension(setting, files);
  if (failure === undefined) await copyJars(folder, cache);
  return failure;
}

/** Returns whether it worked. Another run may be reading `to`, so each jar appears at once. */
async function copyJars(from: string, to: string): Promise<boolean> {
  try {
    await mkdir(to, { recursive: true });
    for (const jar of ['recorder.jar', 'extension.jar']) {
      await copyFile(join(from, jar), join(to, `${jar}.${process.pid}`));
      await rename(join(to, `${jar}.${process.pid}`), join(to, jar));
    }
    return true;
  } catch {
    return false;
  }
}

/** Compiles against `agent.jar`. The package has no binaries. */
async function compileExtension({ folder, env }: Setting, files: readonly string[]): Promise<Failure | undefined> {
  const jdk = (tool: string, ...args: string[]): Promise<string | undefined> => {
    const home = env['JAVA_HOME'] ?? '';
    return run([home === '' ? tool : join(home, 'bin', tool), '-J-XX:TieredStopAtLevel=1', ...args], folder, env);
  };
  const services = join(folder, 'extension/META-INF/services');
  await mkdir(services, { recursive: true });
  await mkdir(join(folder, 'recorder'));
  await mkdir(join(folder, 'extension/asdrawn'));
  const provider = 'io.opentelemetry.sdk.autoconfigure.spi.AutoConfigurationCustomizerProvider';
  await writeFile(join(services, provider), 'asdrawn.extension.Extension\n');
  await writeFile(join(folder, 'manifest'), 'Premain-Class: asdrawn.Launcher\nCan-Retransform-Classes: true\n');
  const javac = (release: string, sources: readonly string[]): Promise<string | undefined> => {
    const classPath = ['agent.jar', 'inst'].join(delimiter);
    return jdk('javac', '-nowarn', '-proc:none', '--release', release, '-d', 'recorder', '-cp', classPath, ...sources);
  };
  const isLauncher = (file: string): boolean => file.endsWith('Launcher.java');
  const reason =
    (await jdk('jar', 'xf', 'agent.jar', 'inst/org/objectweb/asm/', 'inst/io/opentelemetry/sdk/')) ??
    (await revealClasses(join(folder, 'inst'))) ??
    (await javac(
      '25',
      files.filter((file) => !isLauncher(file)),
    )) ??
    // Every JVM of the command loads the launcher, and would abort if the class were too new for it.
    (await javac('8', files.filter(isLauncher)));
  if (reason === undefined)
    await rename(join(folder, 'recorder/asdrawn/extension'), join(folder, 'extension/asdrawn/extension'));
  const failure =
    reason ??
    (await jdk('jar', 'cfm', 'recorder.jar', 'manifest', '-C', 'recorder', '.')) ??
    (await jdk('jar', 'cf', 'extension.jar', '-C', 'extension', '.'));
  if (failure === undefined) return undefined;
  return {
    message: `cannot compile the Java recorder: ${failure}`,
    hint: `set JAVA_HOME to JDK 25 or later; if ASDRAWN_JAVA_AGENT is set, it must be the jar of ${COORDINATES}`,
  };
}

/** The agent hides its libraries from applications, and so from the compiler, by another file extension. */
async function revealClasses(folder: string): Promise<string | undefined> {
  if (!existsSync(folder)) return 'the jar is not an OpenTelemetry agent';
  for (const file of await readdir(folder, { recursive: true }))
    if (file.endsWith('.classdata')) await rename(join(folder, file), join(folder, file.replace(/data$/, '')));
  return undefined;
}

/** Resolves to the reason why the command failed, if it did. The user's agents are meant for the tests, not for this. */
function run(
  [program = '', ...args]: readonly string[],
  cwd: string,
  env: Setting['env'],
): Promise<string | undefined> {
  const options = env['JAVA_TOOL_OPTIONS']?.replace(/"-javaagent:[^"]*"|-javaagent:\S*/g, '');
  const child = spawn(program, args, {
    cwd,
    env: { ...env, JAVA_TOOL_OPTIONS: options },
    stdio: ['ignore', 'pipe', 'pipe'],
    // The timer of the `timeout` option would keep the CLI alive if the program is missing.
    signal: AbortSignal.timeout(TOOL_TIMEOUT_MS),
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk: Buffer) => (output += String(chunk)));
  return new Promise((done) => {
    child.on('error', () => {
      done(`cannot run ${program}`);
    });
    child.on('close', (code) => {
      const line = /^.*(?:error|exception|could not).*/im.exec(output)?.[0] ?? output.trim().split('\n').at(-1) ?? '';
      done(code === 0 ? undefined : `${program} failed (${line.trim().slice(0, 300)})`);
    });
  });
}
