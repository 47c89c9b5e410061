import type { CheckOptions } from '../check-command.ts';

/** All options of `asdrawn check`. */
export interface CheckFlags extends CheckOptions {
  readonly config?: string | false;
  /** Take only the participant names and rules from the config. The test matcher uses this. */
  readonly configParticipantsOnly?: boolean;
  /** The default config names the diagrams and the trace, so a suggested command need not. */
  readonly isFromConfig?: boolean;
  readonly logs: readonly string[];
  readonly cut?: boolean;
}
