/** Situations that need a real Node.js tool, but not the life of a gate. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Project } from './project.ts';

const CHECK = 'asdrawn check docs --timeout 60s --calls';
const WHOLE = /2 diagrams: 2 conform/;
const SELF_CONTAINED = "const { Bookings } = require('./packages/stay/bookings.js');\nnew Bookings().book(2);\n";

/** Each gets a new project with Turborepo's config. */
export const SITUATIONS: Readonly<Record<string, (project: Project) => Promise<void>>> = {
  async watch(project) {
    for (const command of ['vitest --globals', 'vitest watch --globals', 'jest --watch', 'jest --watchAll'])
      await project.expectInTerminal(`${CHECK} -- ${command}`, 0, WHOLE);
    await project.expectInTerminal(`${CHECK} -- mocha --watch --ui qunit 'packages/{stay,cancel}/*.test.js'`, 0, WHOLE);
    await project.expectInTerminal(`${CHECK} -- npm test --workspaces`, 0, WHOLE);
    await project.expect(`${CHECK} -- turbo watch test`, 2, /CLI419[^]*"turbo run"/);
    await project.expect(`${CHECK} -- turbo run test`, 0, WHOLE);
    // The command ends, so asdrawn can say that it sent no spans.
    project.edit(
      'package.json',
      '"private"',
      '"scripts": { "test": "NODE_OPTIONS=--no-warnings jest --watchAll" }, "private"',
    );
    await project.expectInTerminal(
      'asdrawn check docs --timeout 60s -- npm test',
      2,
      /3 passed[^]*CLI414(?![^]*CLI415)/,
    );
    await project.expectInTerminal(`${CHECK} -- npm test`, 0, WHOLE);
  },

  async manual(project) {
    const guide = readFileSync(join(import.meta.dirname, '../../../docs/guides/ci.md'), 'utf8');
    const commands = guide.match(/(?<=`)npx asdrawn [^`]* turbo [^`]*/g) ?? [];
    project.edit('packages/stay/package.json', '"stay"', '"billing"');
    await project.expect('turbo run test');
    await project.expect(commands.join(' && '), 0, /partial run/);
  },

  async 'sharded-job'(project) {
    const guide = readFileSync(join(import.meta.dirname, '../../../docs/guides/ci.md'), 'utf8');
    const [check = '', merge = ''] = guide.match(/(?<=run: )npx asdrawn .* results.*/g) ?? [];
    project.edit('package.json', '"private"', '"scripts": { "test:integration": "jest" }, "private"');
    await project.expect('asdrawn init -- npm run test:integration');
    for (const shard of ['1', '2']) await project.expect(check.replaceAll('${{ matrix.shard }}', shard));
    await project.expect(merge, 0, WHOLE);
  },

  async subfolder(project) {
    project.edit('package.json', '"private"', '"scripts": { "test": "turbo run test" }, "private"');
    await project.expect('npm test && asdrawn init -- npm test');
    await project.expect('cd packages/stay && asdrawn check --all-tests', 0, WHOLE);
    await project.expect('cd packages/stay && asdrawn check -- npm test', 0, /partial run/);
  },

  async 'failing-test'(project) {
    // Turborepo does not hash the file that breaks the test, so its cache still has a pass.
    project.edit('packages/sum/sum.test.js', '1 + 1', "require('node:fs').existsSync('../../broken') ? 0 : 2");
    await project.expect('turbo run test && touch broken && turbo run test', 0, /3 cached/);
    await project.expect(
      `${CHECK} -- turbo run test`,
      2,
      /CLI415 .*(?:1 that failed: .*sum|it also fails without recording)/,
    );
  },

  async runtimes(project) {
    project.write('one.test.cjs', SELF_CONTAINED);
    project.edit('package.json', '"private"', '"scripts": { "test": "bun test stay.test" }, "private"');
    await project.expect(`${CHECK} -- npm test`, 2, /under Bun is not recorded/);
    await project.expect(`${CHECK} -- deno test -A one.test.cjs`, 2, /under Deno is not recorded/);
    await project.expect(`${CHECK} -- jest packages`, 0, WHOLE);
  },
};
