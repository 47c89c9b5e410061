/** Runs the commands of the guides as they are written, in a project that has the package installed. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { continuesTutorial, guideBlocksOf, readGuide, scriptOf } from '../../../harness/testing/cli/command-blocks.ts';
import type { CommandBlock } from '../../../harness/testing/cli/command-blocks.ts';
import { run, runOrThrow } from './processes.ts';
import { ROOT } from './stacks.ts';

/** `project` is the folder with the tarball and its installation. */
interface Setting {
  readonly project: string;
  readonly env: NodeJS.ProcessEnv;
}

/** The folder that the spans guide leaves, once it has run. */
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
    if (shop === undefined) await testGuide('spans', setting);
    await runOrThrow(['cp', '-a', `${shop ?? ''}/.`, cwd]);
    // The guide may also have a part that starts in the reader's project.
    mkdirSync(join(cwd, 'node_modules'), { recursive: true });
    symlinkSync(join(setting.project, 'node_modules/asdrawn'), join(cwd, 'node_modules/asdrawn'));
  } else if (name === 'node') {
    // This guide describes the reader's own project, and has its diagram.
    cpSync(join(ROOT, 'tests/extras/stacks/node-project'), cwd, { recursive: true });
    mkdirSync(join(cwd, 'docs'));
    writeFileSync(join(cwd, 'docs/checkout.md'), guide);
  } else symlinkSync(join(setting.project, 'node_modules'), join(cwd, 'node_modules'));
  await runBlocks(guideBlocksOf(name), cwd, setting);
  if (name === 'spans') shop = join(cwd, 'shop');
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
