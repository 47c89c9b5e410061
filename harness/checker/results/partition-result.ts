import type { SourcedEvent } from '../../trace/index.ts';
import type { InstanceVerdict, UndrawnWrite } from '../../verdict/index.ts';
import type { Counted } from '../summary/counted.ts';
import type { LatencyCounts } from './latency-histogram.ts';

/** The first of `count` items that have the same key. */
export interface Row<Item> {
  readonly key: string;
  readonly count: number;
  readonly first: Item;
}

/** A matched event, with the names of the parameters that it carries. */
export interface MatchedExample {
  readonly sourced: SourcedEvent;
  readonly messages: readonly number[];
  readonly wrongStatus: readonly number[];
  readonly parameters: readonly string[];
  readonly isHandled?: true;
}

/** The item type of each table in a result. */
export interface Items {
  /** One event of each kind, for the warnings about names in the binding. */
  readonly examples: SourcedEvent;
  /** One event of each kind as it was before `prepareEvents`, from which the `CheckPlan` can be made again. */
  readonly planned: SourcedEvent;
  readonly unobservable: { readonly participant: string; readonly reason: string };
  readonly matched: MatchedExample;
  readonly unmatched: SourcedEvent;
  readonly undrawnWrites: UndrawnWrite;
  /** Uncorrelated events that no instance consumed. */
  readonly ignored: MatchedExample;
  readonly crossInstance: { readonly event: MatchedExample; readonly cause: MatchedExample };
  readonly errorReplies: { readonly arrow: number; readonly status: number };
  /** Arrows for which an instance used another instance's event. */
  readonly shared: number;
  /** Messages that are preconditions. */
  readonly preconditions: number;
  readonly warnings: Counted;
  /** Warnings about IDs that name no event. */
  readonly dangling: string;
  /** Instances beyond the listing limits, without their events. */
  readonly unlisted: InstanceVerdict;
  /** Why the verdict cannot be a pass. */
  readonly reasons: string;
  readonly totals: Total;
}

/** `surplus`: matched events that no arrow consumed. `statusless`: replies whose status `errors: violate` could not check. */
export type Total = 'events' | 'surplus' | 'statusless' | 'guessed' | 'begun';

/** The result of checking part of a trace against one contract. It is plain JSON of bounded size, and can be merged. */
export interface PartitionResult {
  readonly instances: readonly InstanceVerdict[];
  readonly tables: { readonly [Table in keyof Items]?: readonly Row<Items[Table]>[] };
  readonly latencies: readonly LatencyCounts[];
}

/** The result of checking no events. */
export const emptyResult = (): PartitionResult => ({ instances: [], tables: {}, latencies: [] });
