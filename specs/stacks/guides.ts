/** Runs the commands of the guides and the README as they are written, in a project that has the package installed. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import {
  commandBlocksOf,
  continuesTutorial,
  guideBlocksOf,
  readGuide,
  scriptOf,
} from '../../harness/testing/command-blocks.ts';
import type { CommandBlock } from '../../harness/testing/command-blocks.ts';
import { run, runOrThrow } from './processes.ts';
import { ROOT } from './stacks.ts';

/** `project` is the folder with the tarball and its installation. */
interface Setting {
  readonly project: string;
  readonly env: NodeJS.ProcessEnv;
}

/** The folder that the shop guide leaves, once it has run. */
let shop: string | undefined;

/** Runs a guide from top to bottom. Throws at the first wrong exit code or output. */
export async function testGuide(name: string, setting: Setting): Promise<void> {
  const guide = readGuide(name);
  const cwd = createFolder(name, setting);
  if (name === 'getting-started') {
    const tarball = readdirSync(setting.project).find((file) => file.endsWith('.tgz')) ?? '';
    cpSync(join(setting.project, tarball), join(cwd, tarball));
    writeFileSync(join(cwd, 'package.json'), '{"private":true}');
  } else if (continuesTutorial(guide)) {
    if (shop === undefined) await testGuide('shop', setting);
    await runOrThrow(['cp', '-a', `${shop ?? ''}/.`, cwd]);
  } else if (name === 'node') {
    // This guide describes the reader's own project, and has its diagram.
    cpSync(join(ROOT, 'specs/stacks/node-project'), cwd, { recursive: true });
    mkdirSync(join(cwd, 'docs'));
    writeFileSync(join(cwd, 'docs/checkout.md'), guide);
  } else symlinkSync(join(setting.project, 'node_modules'), join(cwd, 'node_modules'));
  await runBlocks(guideBlocksOf(name), cwd, setting);
  if (name === 'shop') shop = join(cwd, 'shop');
}

/** A word in a block, and the example and diagram that such a block needs instead of the shop. */
const README_EXAMPLES = [
  ['login', 'login', 'login.md'],
  ['init', 'calls-node', 'purchase.md'],
] as const;

/** Runs the README's `shell` blocks: each in the example that it is about. */
export async function testReadme(setting: Setting): Promise<void> {
  for (const block of commandBlocksOf(readFileSync(join(ROOT, 'README.md'), 'utf8'), 'shell')) {
    const [, example = 'shop', diagram = 'checkout.md'] =
      README_EXAMPLES.find(([word]) => block.script.includes(word)) ?? [];
    const cwd = createFolder('readme', setting);
    cpSync(join(setting.project, 'node_modules/asdrawn/docs/examples', example), cwd, { recursive: true });
    if (existsSync(join(cwd, diagram))) cpSync(join(cwd, diagram), join(cwd, 'docs', diagram));
    const setUp = ['npm install', ...(example === 'login' ? ['HAR=har npm test', 'cp har/user1.har login.har'] : [])];
    await runBlocks([{ script: setUp.join('\n'), output: [] }, block], cwd, setting);
  }
}

function createFolder(name: string, { project }: Setting): string {
  // Without the installation in a parent folder, npx would look for the name in the registry.
  if (!existsSync(join(project, 'node_modules/.bin/asdrawn'))) throw new Error('the package is not installed');
  return mkdtempSync(join(project, `${name}-`));
}

async function runBlocks(blocks: readonly CommandBlock[], cwd: string, { env }: Setting): Promise<void> {
  const npm = { npm_config_yes: 'false', npm_config_prefer_offline: 'true', npm_config_audit: 'false' };
  const { code, stderr } = await run(['bash', '-c', scriptOf(blocks)], { cwd, env: { ...env, ...npm } });
  if (code !== 0) throw new Error(`exit code ${code}\n${stderr}`);
}
