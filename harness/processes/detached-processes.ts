/**
 * Finds the descendants that have left their process group, such as a server started with `detached: true`. They are
 * recognized by a variable in their environment, which only Linux shows.
 */
import { randomUUID } from 'node:crypto';
import { guard } from './guard.ts';
import { linuxProcesses, procFile, type Environment, type Processes, type ProcessGroup } from './process-group.ts';
import { signalProcess } from './signal-group.ts';

const VARIABLE = 'ASDRAWN_RUN';

/** The processes that are started with `variables` in their environment, apart from those in the group `except`. */
export function markedProcesses(except?: () => number | undefined): Processes & { readonly variables: Environment } {
  if (process.platform !== 'linux')
    return { variables: {}, signal: () => undefined, members: () => [], release: () => undefined };
  const id = randomUUID();
  const mark = `${VARIABLE}=${id}`;
  const isMarked = (pid: number): boolean => procFile(pid, 'environ').includes(mark);
  const marked = () => (linuxProcesses() ?? []).filter((one) => one.group !== except?.() && isMarked(one.pid));
  return {
    variables: { [VARIABLE]: id },
    signal(name) {
      for (const { pid } of marked()) signalProcess(pid, name);
    },
    members: () => marked().map(({ name, pid }) => `${name} (pid ${pid})`),
    release: guard(mark),
  };
}

/** `start` starts the group, with the variables that it is given added to its environment. */
export function includingDetached(start: (variables: Environment) => ProcessGroup): ProcessGroup {
  const detached = markedProcesses(() => group.leader.pid);
  let group: ProcessGroup;
  try {
    group = start(detached.variables);
  } catch (error) {
    detached.release();
    throw error;
  }
  return {
    leader: group.leader,
    signal(name) {
      group.signal(name);
      detached.signal(name);
    },
    members: () => [...group.members(), ...detached.members()],
    release() {
      group.release();
      detached.release();
    },
  };
}
