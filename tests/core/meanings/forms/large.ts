/** Traces that are checked in partitions, with the row's run between many correct ones. */
import { Readable } from 'node:stream';
import { checkStream, type SpecVerdict, type StreamOptions } from '../../../../harness/index.ts';
import { contractOf } from '../diagram.ts';
import { stepsOf, type Step } from '../run.ts';
import type { Form, Meaning, Result } from '../types.ts';
import { AS_DRAWN, messagesOf, nativeText, type Message } from './events.ts';
import { checkOtlp, otlpLine, traceIdOf } from './otlp.ts';
import { onlyVerdictOf, resultAmong } from './result.ts';
import { AS_SERVICES, spansOf } from './spans.ts';

const OPTIONS: StreamOptions = { batchEvents: 10, listAll: true };
/** The number of correct runs before the row's run, and also after it. */
const NEIGHBORS = 4;
/**
 * The checker tries its DFA once it has checked 600 events in runs of different shapes. So the first run gets more than
 * that many undrawn events, and each later run goes to the DFA or reuses the result of an equal run.
 * Only events between drawn participants count.
 */
const UNDRAWN: readonly Message[] = Array.from({ length: 601 }, () => ({
  from: 'Web',
  to: 'Shop',
  kind: 'async',
  label: 'ping',
  traceId: traceIdOf(0),
}));

/** Native events as bytes. All runs overlap, and each has a trace ID. */
export const largeNativeTrace: Form = {
  name: 'a large native trace',
  checkerOf(meaning) {
    const contract = contractOf(meaning, AS_DRAWN);
    return async (run) => {
      const bytes = Buffer.from(nativeText([...interleaved(runsAround(meaning, run)), ...UNDRAWN]));
      const source = { name: 'trace.ndjson', bytes: () => Readable.from([bytes]) };
      return resultOfMiddle(onlyVerdictOf(await checkStream([contract], source, OPTIONS)));
    };
  },
};

/** More events than `batchEvents`, so that traces of one shape share a result. */
export const largeSpanTrace: Form = {
  name: 'a large trace of spans',
  checkerOf(meaning) {
    const contract = contractOf(meaning, AS_SERVICES);
    return async (run) => {
      const lines = runsAround(meaning, run).map((steps, position) => otlpLine(spansOf(steps), position));
      return resultOfMiddle(await checkOtlp(contract, lines, OPTIONS));
    };
  },
};

/** The first message of each run, then the second of each, and so on. */
function interleaved(runs: readonly (readonly Step[])[]): Message[] {
  const timed = runs.flatMap((steps, position) =>
    messagesOf(steps, `r${position}e`).map((one, at) => ({ at, message: { ...one, traceId: traceIdOf(position) } })),
  );
  return timed.toSorted((one, other) => one.at - other.at).map(({ message }) => message);
}

function runsAround(meaning: Meaning, run: string): Step[][] {
  const correct = stepsOf(meaning, meaning.conforms[0].run);
  const neighbors = Array.from({ length: NEIGHBORS }, () => correct);
  return [...neighbors, stepsOf(meaning, run), ...neighbors];
}

const resultOfMiddle = (verdict: SpecVerdict): Result =>
  resultAmong(verdict, ({ key }) => !Object.values(key).includes(traceIdOf(NEIGHBORS)), 2 * NEIGHBORS);
