import type { Fault, ImmediateFault } from '../../harness/control-plane/scenario-runner/index.ts';
import type { FaultSchedule } from './fault-schedule.ts';
import { DOWNTIME_MS, type Link } from './link.ts';
import type { SimulatedProcess } from './process.ts';
import type { SimulatedRuntime } from './runtime.ts';

/** What a fault can strike. */
export interface Machines {
  readonly processes: readonly SimulatedProcess[];
  readonly runtimes: readonly SimulatedRuntime[];
}

/** Lets an immediate fault occur, and schedules any other. */
export function inject(fault: Fault, schedule: FaultSchedule, machines: Machines): void {
  if (!isImmediate(fault)) {
    schedule.add(fault);
    return;
  }
  schedule.fired.push(fault);
  strike(fault, machines);
}

const isImmediate = (fault: Fault): fault is Fault & ImmediateFault => fault.fault.endsWith('-now');

function strike(fault: ImmediateFault, { processes, runtimes }: Machines): void {
  const linksOf = (component: string): readonly Link[] =>
    processes.filter(({ name }) => name === component).map((one) => one.link());
  switch (fault.fault) {
    case 'restart-now':
      for (const link of linksOf(fault.component)) link.crash({ downtimeMs: DOWNTIME_MS, isNodeFailure: false });
      return;
    case 'expire-watch-now':
      for (const link of linksOf(fault.component)) link.expireWatches();
      return;
    case 'node-failure-now':
      linksOf('kubelet')[0]?.crash({ downtimeMs: fault.ms, isNodeFailure: true });
      return;
    case 'container-exit-now':
      for (const runtime of runtimes) runtime.killAll(fault.code ?? 1);
  }
}
