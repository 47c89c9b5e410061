/** What all clusters of a grid share. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { TraceReadOptions } from '../../core/trace/index.ts';
import { removedOnKill } from '../../processes/guard.ts';
import type { DiskPlan } from './disk/disks.ts';
import type { Point } from './faults/points.ts';
import type { Proxies } from './proxies.ts';
import type { Calibration } from './reads/types.ts';
import type { System } from './system.ts';
import type { TraceChoice } from './wire/choice.ts';

export interface Setting {
  readonly system: System;
  readonly contracts: readonly Contract[];
  readonly points: readonly Point[];
  readonly choice: TraceChoice;
  readonly proxies: Proxies;
  readonly disk: DiskPlan;
  /** With `read`, by the names of a cluster's nodes. */
  readonly calibrations: Map<string, Calibration>;
  /** Each cluster has its own folder in this one. */
  readonly folder: string;
  readonly signal: AbortSignal;
  readonly trace: TraceReadOptions;
  /** How long a missing message is waited for. */
  readonly quietMs: number;
}

/** A folder that is removed even after SIGKILL. Throws `FuzzError` if it cannot be made. */
export function temporaryFolder(): { readonly path: string; readonly remove: () => Promise<void> } {
  try {
    const path = mkdtempSync(join(tmpdir(), 'asdrawn-grid-'));
    const guard = removedOnKill(path);
    const remove = (): Promise<void> => {
      rmSync(path, { recursive: true, force: true, maxRetries: 3 });
      return guard.dispose();
    };
    return { path, remove };
  } catch (error) {
    throw new FuzzError(
      `cannot make a folder for the nodes in ${tmpdir()}: ${String(error)}`,
      'set TMPDIR to a folder that exists, and that you may write to',
    );
  }
}
