import type { CodeSite } from '../../trace/index.ts';
import type { SourcedEvent, TestStatus } from '../../trace/index.ts';
import type { PathKind, ValuePlan } from '../../contract/index.ts';
import type { Finding, InstanceVerdict, NewStep, QuotedEvent, UndrawnWrite } from '../../verdict/index.ts';
import type { Counted } from '../summary/counted.ts';
import type { SavedMark } from '../summary/saved-mark.ts';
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
  /** How the values of the events were used. */
  readonly values: ValuePlan;
  /** The same for spans, whose values apply to the contract of the `CheckPlan`. */
  readonly spanValues: ValuePlan;
  readonly unobservable: { readonly participant: string; readonly reason: string };
  readonly matched: MatchedExample;
  readonly unmatched: SourcedEvent;
  readonly undrawnWrites: UndrawnWrite & { readonly recorded?: string };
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
  /** The findings behind `reasons`, with the same keys. */
  readonly findings: Finding;
  readonly totals: Total;
  /** With recorded calls: what is known about arrows and tests, beyond the instances. */
  readonly layers: LayerFact;
  /** With recorded calls: the distinct paths of each test, and one of each undrawn call. */
  readonly paths: TakenPath;
  readonly undrawnCalls: NewStep;
  /** With recorded calls: which tests of the lock ran. */
  readonly lockedTests: TestStatus;
  /** With recorded calls: what each stage has found, for `--verbose`. */
  readonly stages: { readonly stage: Stage; readonly text: string };
}

/** The stages of the call checker that run before the last test. */
export type Stage = 'resolve' | 'cut' | 'monitor';

/** Where a call was made. It `isConcurrent` if other steps of its path began before it had ended. */
export interface TakenSite {
  readonly site: CodeSite | undefined;
  readonly isConcurrent: boolean;
}

/** A write of a run, named as in the lock. */
export interface TakenWrite extends TakenSite {
  readonly name: string;
  /** The last arrow of the diagram that was made before it, or -1. */
  readonly after: number;
  /** The arrow of the innermost drawn call that it is part of. With `isDrawn`, that arrow shows the write itself. */
  readonly within: number;
  readonly isDrawn: boolean;
  readonly event: QuotedEvent;
}

/** The runs of one test that make the same drawn calls. Arrows are listed by index. */
export interface TakenPath {
  /** The test's name for the lock. */
  readonly test: string;
  readonly kind: PathKind;
  /** For a run that differs only because the lock has not accepted it: the path that accepting it gives. */
  readonly ifAccepted?: Pick<TakenPath, 'kind' | 'violation' | 'prefix'> | undefined;
  /** Another diagram, or another branch with the same entry, describes the run better. */
  readonly isElsewhere: boolean;
  readonly calls: readonly number[];
  /** The calls that failed while the run went on. */
  readonly failed: readonly number[];
  /** The failed calls that a branch is guessed to handle, each with the label of that branch. */
  readonly guessedHandlers?: readonly { readonly call: string; readonly branch: string }[] | undefined;
  /** The arrows that the run would have shown, had it made them. */
  readonly visible: readonly number[];
  /** The arrow whose inside it is a run of, or null. */
  readonly start: number | null;
  /** A saved result may lack these and `sites`. */
  readonly writes?: readonly TakenWrite[];
  /** For each of `calls`. */
  readonly sites?: readonly TakenSite[];
  /** For a request that an error stopped: its status, and a drawn one that it did not get. */
  readonly wrongStatus?: { readonly status: number; readonly arrow: number } | undefined;
  /** An instance without events, which names the test and the function. */
  readonly place: InstanceVerdict;
  /** For a run that leaves the diagram: the violation that it would be, and the part of it that follows the diagram. */
  readonly violation?: InstanceVerdict | undefined;
  readonly prefix?: InstanceVerdict | undefined;
}

/**
 * - `expected`: the recorders can see the arrow, so a test must reach it. `optional`: they can, but no test has to.
 * - `unobservable`, `doubtful`, `uncalled`: why the arrow was not seen, if no test reaches it.
 * - `unsettled`: why the arrow needs review, if no test reaches it.
 * - `found`: some participant is certainly code of the project. `ran`: a test ran such code.
 * - `rebound`: why the arrow needs review although the binding names its function.
 * - `inner`: the arrow is a call inside another call. `nested`: a run has shown it there, and not only as its entry.
 * - `by-ends`: the arrow is prose, and was matched by its participants to a call of this name.
 * - `from-code`: the project's code sends the arrow to another participant, so `--sure` counts it if it is not seen.
 * - `lost`: why the calls of some process are missing. They may have shown any arrow that was not seen.
 * - `unapplied`: why a rule of the binding cannot be checked.
 * - `mocked`: a run did not reach the arrow because of a mock. `visible`: a run would have shown it.
 * - `called`: its function is called somewhere. `other-sender`: in a run, the participant of this name called it.
 * - `quoted`: the source of a call had the arrow's quoted arguments.
 * - `whole`: a run that began at the top of the diagram checked the arrow.
 * - `stopped`: a run of this test stopped with an error that the diagram does not draw.
 * - `other-caller`: in this test, undrawn code called an inner layer, which then took an undrawn path.
 * - `reads`, `conditions`: an item for that list of the lock's entry.
 */
export type LayerFact =
  | {
      readonly kind:
        | 'expected'
        | 'optional'
        | 'inner'
        | 'nested'
        | 'from-code'
        | 'mocked'
        | 'visible'
        | 'called'
        | 'entered'
        | 'quoted'
        | 'whole';
      readonly arrow: number;
    }
  | {
      readonly kind: 'unobservable' | 'doubtful' | 'uncalled' | 'near-route' | 'unsettled' | 'rebound';
      readonly arrow: number;
      readonly reason: string;
    }
  | { readonly kind: 'lost' | 'unapplied'; readonly reason: string }
  | { readonly kind: 'found' | 'ran' }
  | { readonly kind: 'reads' | 'conditions' | 'digests'; readonly name: string }
  | { readonly kind: 'by-ends' | 'other-sender'; readonly arrow: number; readonly name: string }
  | { readonly kind: 'stopped' | 'other-caller'; readonly test: string };

/** `surplus`: matched events that no arrow consumed. `statusless`: replies whose status `errors: violate` could not check. */
export type Total = 'events' | 'surplus' | 'statusless' | 'guessed' | 'begun';

/** The result of checking part of a trace against one contract. It is plain JSON of bounded size, and can be merged. */
export interface PartitionResult {
  readonly instances: readonly InstanceVerdict[];
  readonly tables: { readonly [Table in keyof Items]?: readonly Row<Items[Table]>[] };
  readonly latencies: readonly LatencyCounts[];
  /** For each trace whose rules were checked. Unlike the rest, these grow with the runs. */
  readonly marks?: readonly (readonly SavedMark[])[];
}

/** The result of one trace whose rules were checked. */
export const withMarks = (result: PartitionResult, marks: () => readonly SavedMark[]): PartitionResult => ({
  ...result,
  marks: [marks()],
});

/** The result of checking no events. */
export const emptyResult = (): PartitionResult => ({ instances: [], tables: {}, latencies: [] });
