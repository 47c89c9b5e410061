/** How the general commands read the trace of a control plane. */
import type { StreamOptions } from '../../checking/driver/index.ts';
import type { JudgedRun } from '../../checking/gate/index.ts';
import type { SpecVerdict } from '../../core/verdict/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { ReportInput } from '../../report/index.ts';
import type { SpanFormat } from '../../sources/span-files/index.ts';
import type { EventSource, Trace } from '../../core/trace/index.ts';

/** The parts that read a control plane's trace. Each loads its code when it is called. */
export interface PlaneTraces {
  /** The formats that `--trace` recognizes besides spans. */
  readonly formats: () => Promise<readonly SpanFormat[]>;
  /** Checks the invariants. Undefined for a trace that may be an excerpt. */
  readonly checkInvariants: (
    trace: PlaneTrace,
    contracts: readonly Contract[],
    options: StreamOptions,
  ) => Promise<RecordedPlane | undefined>;
}

/** An open trace, and its first events. */
export interface PlaneTrace {
  readonly source: EventSource;
  readonly sample: Trace;
  readonly isFromEndpoint: boolean;
}

/** The events to check against the diagrams, and functions that complete their verdicts. */
export interface RecordedPlane {
  readonly source: EventSource;
  /** Names the cause for each diagram that fails for lack of an attribute. */
  readonly explain: (verdicts: readonly SpecVerdict[]) => readonly SpecVerdict[];
  readonly addInvariants: (run: JudgedRun) => { readonly run: JudgedRun } & Pick<ReportInput, 'scenario'>;
}
