import type { RunningContainer } from '../harness/control-plane/scenario-runner/types.ts';
import type { ContainerRuntime } from './runtime/index.ts';

/** Returns a function that gives each pod its own loopback address. 127.0.x.y is left to the machine. */
export function podAddresses(): () => string {
  let given = 0;
  return () => {
    given++;
    return `127.${1 + ((given >> 16) & 0x7f)}.${(given >> 8) & 0xff}.${given & 0xff}`;
  };
}

/** The running containers of all nodes. The first runtime belongs to `node-1`. */
export async function runningContainers(
  runtimes: readonly Pick<ContainerRuntime, 'listContainers'>[],
): Promise<readonly RunningContainer[]> {
  const byNode = await Promise.all(runtimes.map((runtime) => runtime.listContainers()));
  return byNode.flatMap((containers, index) =>
    containers
      .filter(({ state }) => state.kind === 'running')
      .map(({ id, config: { podName: pod, podNamespace: namespace, name, image, env } }) => ({
        pod,
        node: `node-${index + 1}`,
        id,
        name,
        namespace,
        image,
        env,
      })),
  );
}
