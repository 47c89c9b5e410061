/** Chooses where the grid is played. */
import { FuzzError } from '../../../core/base/diagnostics/index.ts';
import type { Problem } from '../../../cli/files/files.ts';
import type { Io } from '../../../cli/io.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import type { GridNodes, FullGridOptions } from '../../grid/index.ts';
import { chooseSystem, type RunOptions } from '../conformance/run.ts';
import type { ServerFlags } from '../server/options.ts';
import { PooledSimulator } from './jobs.ts';

type Chosen = Pick<FullGridOptions, 'system' | 'randomSchedules'> & { readonly systemName: string };

/** The config's nodes, a module, a server with a trace endpoint, or a cluster. Throws `FuzzError` if the flags select none. */
export async function chooseGridSystem(
  io: Io,
  loaded: LoadedSpecs,
  flags: RunOptions & ServerFlags & { readonly nodes?: GridNodes },
): Promise<Chosen | Problem> {
  const { target, endpoint, trace, command, nodes } = flags;
  if (nodes !== undefined) return { system: nodes, systemName: 'the nodes of the config' };
  if (target !== undefined && trace === undefined)
    return { system: { target, endpoint: endpoint ?? target, isTemporary: command !== undefined }, systemName: target };
  const system = await chooseSystem(io, loaded, flags);
  if (!('start' in system)) {
    if ('problem' in system) return system;
    throw new FuzzError(system.message, system.hint);
  }
  if (flags.system !== undefined) {
    const player = system.simulated === true ? new PooledSimulator(system, flags.system) : system;
    return { system: player, systemName: `"${system.name}"` };
  }
  // Without delays, further schedules would only repeat each scenario, which takes seconds on a cluster.
  return { system: { cluster: system }, randomSchedules: 0, systemName: system.name.replace(/^the run on /, '') };
}
