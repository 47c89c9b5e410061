import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from '@jest/globals';
import { runProgram } from '../../../harness/cli/index.ts';
import { captureIo } from '../../../harness/testing/index.ts';
import { RECORDED_HOST, recordingPath } from './recordings.ts';
import { diagramPath, findDifferences, ROOT, STACKS, VARIANTS, type Stack, type Variant } from './stacks.ts';

async function checkRecording(stack: Stack, variant: Variant) {
  const io = captureIo();
  const code = await runProgram(
    io,
    ['check', diagramPath(stack), '--trace', recordingPath(stack, variant), '--json'],
    '0',
  );
  return { code, stdout: io.printed() };
}

describe.each(STACKS)('the $name example', (stack) => {
  test('conforms without its bug', async () => {
    expect(findDifferences(stack, 'good', await checkRecording(stack, 'good'))).toEqual([]);
  });

  test('violates at the right arrow with its bug', async () => {
    const result = await checkRecording(stack, 'bug');
    expect(findDifferences(stack, 'bug', result)).toEqual([]);
    expect(findDifferences({ ...stack, bug: { ...stack.bug, arrow: 'another arrow' } }, 'bug', result)).not.toEqual([]);
  });

  test.each(VARIANTS)('has a small %s recording without host names or machine paths', (variant) => {
    const file = readFileSync(recordingPath(stack, variant));
    const text = gunzipSync(file).toString();
    expect(file.length).toBeLessThan(30_000);
    expect(text.match(/\/(tmp|home|root|usr|opt|var|Users)\/[^"]*/)).toBeNull();
    const hosts = [...text.matchAll(/(?:"host\.name","value":\{"stringValue":"|\w@)([\w.-]+)"/g)];
    expect(hosts.map(([, host]) => host).filter((host) => host !== RECORDED_HOST)).toEqual([]);
  });

  test('has a guide that shows the tested commands', () => {
    const guide = readFileSync(join(ROOT, 'docs/guides', `${stack.name}.md`), 'utf8');
    expect(guide).toContain(`BUG=${stack.bug.name} npx asdrawn check ${stack.diagram} -- ${stack.test.join(' ')}`);
  });
});

test('the package has the examples, but neither their recordings nor their build output', () => {
  const shipped = ['docs/examples/java/pom.xml', 'docs/examples/python/bookings/tasks.py', 'package.json'];
  const omitted = [
    relative(ROOT, recordingPath(STACKS[0]!, 'good')),
    'docs/examples/.ruff_cache/CACHEDIR.TAG',
    'docs/examples/java/target/opentelemetry-javaagent.jar',
    'docs/examples/python/.pytest_cache/README.md',
    'docs/examples/python/.venv/pyvenv.cfg',
    'docs/examples/python/bookings/__pycache__/tasks.pyc',
  ];
  const folder = mkdtempSync(join(tmpdir(), 'asdrawn-pack-'));
  try {
    for (const path of [...shipped, ...omitted]) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), '');
    }
    const { name, version, files } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
    writeFileSync(join(folder, 'package.json'), JSON.stringify({ name, version, files }));
    const listing = execFileSync('npm', ['pack', '--dry-run', '--json'], { cwd: folder, encoding: 'utf8' });
    const packed: { path: string }[] = JSON.parse(listing)[0].files;
    expect(packed.map(({ path }) => path).sort()).toEqual(shipped);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
