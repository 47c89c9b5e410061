import type { Contract } from '../contract/index.ts';
import type { SourcedEvent, Trace } from '../trace/index.ts';
import type { InstanceVerdict } from '../verdict/index.ts';
import type { FailedCalls } from './answers.ts';
import type { ForeignCause } from './foreign-causes.ts';
import type { LabelledEvent } from './labels.ts';
import type { Tally } from './tally.ts';

/** What was found out about a trace, or about several logs. */
export interface Findings {
  readonly contract: Contract;
  readonly trace: Trace;
  readonly inside: readonly LabelledEvent[];
  readonly unmatched: readonly SourcedEvent[];
  readonly standing: ReadonlyMap<number, readonly number[]>;
  readonly instances: readonly InstanceVerdict[];
  readonly reason: string | null;
  readonly failed: FailedCalls;
  /** Of those inside, the events without the whole key that no instance took; a stream does not follow them. */
  readonly ignored?: readonly LabelledEvent[];
  /** By drawn arrow: instances that were given an event of another one; a stream does not count them. */
  readonly lent?: ReadonlyMap<number, number>;
  /** Of logs: events that several instances may each take or leave. */
  readonly shared?: readonly LabelledEvent[];
  /** Events that were set off by what is about another instance; a stream does not ask. */
  readonly foreign?: readonly ForeignCause[];
  /** How many events are one too many of an instance, which no arrow took. */
  readonly leftOut?: number;
  /** Whose some calls are was guessed, and something is wrong in each way that was tried. */
  readonly isGuessed?: boolean;
  /** The events are those of one trace, not of the logs of some participants. */
  readonly isWhole?: true;
  /** What a stream counted; its events are examples then. */
  readonly tally?: Tally;
}
