/**
 * Adds to a process group the descendants that have left it, such as a server started with `detached: true`. They are
 * recognized by a variable in their environment, which only Linux shows.
 */
import { randomUUID } from 'node:crypto';
import { linuxProcesses, procFile, startGuard, type Environment, type ProcessGroup } from './process-group.ts';

const VARIABLE = 'ASDRAWN_RUN';
/**
 * A shell script that kills the marked processes if its input closes without a line. That happens if asdrawn gets
 * SIGKILL, on which no handler can run.
 */
const GUARD = `read line || for file in $(grep -lsF "$1" /proc/[0-9]*/environ); do
  folder=\${file%/environ}; kill -s KILL "\${folder#/proc/}"
done`;

/** `start` starts the group, with the variables that it is given added to its environment. */
export function includingDetached(start: (variables: Environment) => ProcessGroup): ProcessGroup {
  if (process.platform !== 'linux') return start({});
  const id = randomUUID();
  const mark = `${VARIABLE}=${id}`;
  const group = start({ [VARIABLE]: id });
  const guard = startGuard(GUARD, 'sh', mark);
  const isMarked = (pid: number): boolean => procFile(pid, 'environ').includes(mark);
  const detached = () => (linuxProcesses() ?? []).filter((one) => one.group !== group.leader.pid && isMarked(one.pid));
  return {
    leader: group.leader,
    signal(name) {
      group.signal(name);
      for (const { pid } of detached())
        try {
          process.kill(pid, name);
        } catch {
          // The process has just ended.
        }
    },
    members: () => [...group.members(), ...detached().map(({ name, pid }) => `${name} (pid ${pid})`)],
    release() {
      group.release();
      guard.stdin?.end('\n');
    },
  };
}
