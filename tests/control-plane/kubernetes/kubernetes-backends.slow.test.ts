import { afterAll, expect, test } from '@jest/globals';
import { runProgram } from '../../../harness/cli/index.ts';
import { captureIo } from '../../../harness/testing/cli/capture-io.ts';
import { openBackends } from '../../../reference-impl/backends.ts';
import { startCluster } from '../../../reference-impl/cluster.ts';
import { parseCommandLine } from '../../../reference-impl/options.ts';
import { type DockerEngine, findProgram, startDockerEngine, startEtcd } from '../../../reference-impl/testing/index.ts';

const docker = await startDockerEngine();
afterAll(() => (typeof docker === 'string' ? undefined : docker.stop()));

async function expectConformance(...clusterArgs: string[]) {
  const options = parseCommandLine(['--port=0', ...clusterArgs]);
  const cluster = await startCluster({ ...options.cluster, ...(await openBackends(options.backends)) });
  try {
    const io = captureIo();
    const flags = ['--image=pause', '--quiet-period=300ms', '--wait-timeout=90s'];
    const code = await runProgram(
      io,
      ['conformance', '--target', cluster.apiUrl, '--endpoint', cluster.traceUrl, ...flags],
      '0',
    );
    expect(io.complained() + io.printed()).toMatch(/conforms: (\d+) diagrams: \1 conform/);
    expect(code).toBe(0);
  } finally {
    await cluster.stop();
  }
}

(findProgram('etcd') === undefined ? test.skip : test)(
  'the conformance run passes on a real etcd (needs etcd on PATH)',
  async () => {
    const etcd = await startEtcd();
    await expectConformance(`--store=etcd://${etcd.address}`).finally(() => etcd.stop());
  },
);

(typeof docker === 'string' ? test.skip : test)(
  `the conformance run passes on Docker${typeof docker === 'string' ? ` (${docker})` : ''}`,
  async () => {
    const engine = docker as DockerEngine;
    // The container reacts to a stop only once its shell has set the trap, so on a busy machine the grace period can
    // run out first.
    await engine.addImage('pause', 'trap "exit 0" TERM; /busybox sleep 600 & wait');
    await expectConformance('--runtime=docker', '--pull=never', `--docker-socket=${engine.socketPath}`);
  },
  180_000,
);
