/** One process of a participant, and the ways in which it fails. */
import { FuzzError } from '../../core/base/diagnostics/index.ts';
import type { Started } from './commands.ts';
import { lastOutput, tailOf } from './logs.ts';
import type { OwnValues } from './placeholders.ts';
import type { End } from './proxy-types.ts';
import type { Role } from './system.ts';

export interface Node extends End {
  readonly settings: Role;
  readonly index: number;
  /** By number. */
  readonly ports: ReadonlyMap<string, number>;
  readonly values: OwnValues;
  /** The file that gets its output. */
  readonly output: string;
  /** Its latest process, and how that has ended, if it has. */
  process?: Started;
  exit?: number | string | undefined;
  /** A fault has stopped or killed its processes. */
  isDown?: boolean;
}

/** A node has ended, or was not ready in time. */
export class NodeFailure extends FuzzError {}

/** Something else had a port that we chose. Other ports will do. */
export class PortTaken extends FuzzError {}

/** As the C library, Node and Windows say it. */
export const IN_USE = /address (?:already )?in use|EADDRINUSE|one usage of each socket address/i;

const KEEP_RUNNING =
  'its command must start the node, keep running in the foreground, and use no fixed port or folder, since several copies run at once';

/** The error for a node that has ended. `when` completes its sentence. */
export const exitFailure = ({ name, exit, output }: Node, when: string): NodeFailure =>
  new NodeFailure(`${name} ended with ${exit} ${when}`, KEEP_RUNNING + lastOutput(name, output));

/** The same while the nodes start. */
export function startFailure(node: Node): FuzzError {
  const failure = exitFailure(node, 'before all nodes were ready');
  return IN_USE.test(tailOf(node.output)) ? new PortTaken(failure.message, failure.hint) : failure;
}
