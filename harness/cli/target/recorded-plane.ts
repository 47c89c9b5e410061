/** Lets `check` run the invariants when it checks the trace of a control plane against the shipped diagrams. */
import { hasErrors } from '../../base/diagnostics/index.ts';
import type { RunVerdict, SpecVerdict } from '../../checking/verdict/index.ts';
import type { Contract } from '../../diagrams/contract/index.ts';
import {
  AttributeSurvey,
  checkRecording,
  hasScenarioEvents,
  INVARIANTS,
  namespaceOf,
} from '../../fuzzing/scenario-runner/index.ts';
import type { ReportInput } from '../../report/index.ts';
import { PROBE_NAMESPACE } from '../../traces/audit/index.ts';
import { contentOf } from '../../traces/spans/index.ts';
import { sourceOfTrace } from '../../traces/trace/index.ts';
import { hasLostEvents } from '../input/conclude.ts';
import { heldInvariants, withInvariants } from '../scenario-view.ts';
import type { OpenedTrace, TraceOptions } from '../trace-input.ts';
import { withAttributeCauses } from './unrecorded-attributes.ts';

/** The invariants need the whole trace in memory, at about five times its size. */
const MEBIBYTES_MAX = 64;

/** The trace to check against the diagrams, and a function that adds the invariants to their verdict. */
export interface RecordedPlane {
  readonly opened: OpenedTrace;
  /** Names the cause for each diagram that fails for lack of an attribute. */
  readonly explain: (verdicts: readonly SpecVerdict[]) => readonly SpecVerdict[];
  readonly addInvariants: (run: RunVerdict) => Pick<ReportInput, 'run' | 'scenario'>;
}

/** Undefined for a file that `conformance` or `fuzz` did not produce: it may be an excerpt. */
export async function recordedPlane(
  opened: OpenedTrace,
  contracts: readonly Contract[],
  { endpoint }: TraceOptions,
): Promise<RecordedPlane | undefined> {
  if (endpoint === undefined && !hasScenarioEvents((await opened.sample()).value)) return undefined;
  if (await mustBeStreamed(opened)) {
    const notChecked = INVARIANTS.map((name) => ({ name, needs: [`a trace of at most ${MEBIBYTES_MAX} MiB`] }));
    return { opened, explain: (verdicts) => verdicts, addInvariants: (run) => ({ run: { ...run, notChecked } }) };
  }
  const { value, diagnostics } = await opened.load();
  if (hasErrors(diagnostics)) return undefined;
  const events = value.events.filter((one) => namespaceOf(one)?.startsWith(PROBE_NAMESPACE) !== true);
  const trace = { ...value, events };
  const lost = diagnostics.filter((one) => hasLostEvents([one])).map(({ message }) => message);
  const results = checkRecording({ ...trace, losses: [...(trace.losses ?? []), ...lost] });
  const unrecorded = new AttributeSurvey().add(events.map(({ event }) => event)).unrecorded();
  const scenario = { note: 'not in the trace', warnings: [], settings: [], steps: [], ...heldInvariants(results) };
  return {
    opened: { ...opened, source: sourceOfTrace(trace, opened.source.name, diagnostics) },
    explain: (verdicts) => withAttributeCauses(verdicts, contracts, unrecorded),
    addInvariants: (run) => ({ run: withInvariants(run, results, trace), scenario }),
  };
}

/** A trace with the probes of `api-rules` is loaded at any size: they break the diagrams, and are removed in memory. */
async function mustBeStreamed({ inputs }: OpenedTrace): Promise<boolean> {
  let bytes = 0;
  try {
    for (const input of inputs)
      for await (const chunk of contentOf(input)) {
        if (chunk.includes(PROBE_NAMESPACE)) return false;
        bytes += chunk.length;
      }
  } catch {
    // The check reads the input again, and reports the error with its location.
  }
  return bytes > MEBIBYTES_MAX * 2 ** 20;
}
