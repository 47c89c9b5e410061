import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { describe, expect, test } from '@jest/globals';
import { runProgram } from '../../harness/cli/index.ts';
import { captureIo } from '../../harness/testing/index.ts';

const hasPython = spawnSync('python3', ['-c', 'import sys; assert sys.version_info >= (3, 15)']).status === 0;

async function cli(...args: string[]) {
  const io = captureIo();
  return { code: await runProgram(io, args, '0'), out: io.printed() };
}

/** Runs `conformance` on a new example plane, then `validate` on its endpoint. */
async function checkPlane(...flags: string[]) {
  const script = ['-B', 'docs/examples/control-plane/plane.py', '--port', '0', ...flags];
  const plane = spawn('python3', script, { stdio: ['ignore', 'pipe', 'ignore'] });
  try {
    const [url] = (await once(createInterface({ input: plane.stdout }), 'line')) as [string];
    const conformance = await cli('conformance', '--target', url, '--endpoint', url, '--quiet-period', '50ms');
    return { conformance, validation: await cli('validate', '--endpoint', url) };
  } finally {
    plane.kill();
  }
}

(hasPython ? describe : describe.skip)('the example control plane (needs python3 3.15 or later on PATH)', () => {
  test.concurrent('conforms, and its trace has every event', async () => {
    expect(await checkPlane()).toEqual({
      conformance: { code: 0, out: expect.stringContaining('5 diagrams: 5 conform') },
      validation: { code: 0, out: expect.stringContaining('an event for every arrow') },
    });
  }, 60_000);

  test.concurrent('fails when it never stops containers', async () => {
    const { conformance, validation } = await checkPlane('--never-stop-containers');
    expect(conformance).toEqual({ code: 1, out: expect.stringMatching(/^✗ failed invariant containers-stopped/) });
    expect(validation).toEqual({ code: 3, out: expect.stringContaining('Kubelet → Docker, call: StopContainer') });
  }, 60_000);
});
