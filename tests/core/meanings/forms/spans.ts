/** OpenTelemetry spans. Each participant is a service with its own clock. */
import { contractOf, type Wording } from '../diagram.ts';
import { hasFailed, stepsOf, type Step } from '../run.ts';
import type { Form } from '../types.ts';
import { checkOtlp, otlpLine, type SpanSketch } from './otlp.ts';
import { resultOf } from './result.ts';

/** A call is an HTTP request, a one-way message has a topic, and a self-arrow is an internal span. */
export const AS_SERVICES: Wording = {
  arrow: (arrow) => (arrow.kind === 'call' ? { ...arrow, label: `POST /${arrow.name}` } : arrow),
};

/** One trace in an OTLP file. */
export const spans: Form = {
  name: 'spans',
  checkerOf(meaning) {
    const contract = contractOf(meaning, AS_SERVICES);
    return async (run) => resultOf(await checkOtlp(contract, [otlpLine(spansOf(stepsOf(meaning, run)), 0)]));
  },
};

/** The spans of the senders and receivers of a run. */
export const spansOf = (steps: readonly Step[]): SpanSketch[] => steps.flatMap(spansOfStep);

/** The receiver's span has the ID after that of the sender's. */
function spansOfStep(step: Step): SpanSketch[] {
  const { arrow, start, end, parent } = step;
  const common = { name: arrow.label, isError: hasFailed(step), attributes: {} };
  const sent = { ...common, service: arrow.from, id: start, parent: parent === undefined ? undefined : parent + 1 };
  const sender = { ...sent, start, end };
  const receiver = { ...common, service: arrow.to, id: start + 1, parent: start, start: start + 0.1, end: end - 0.1 };
  if (arrow.kind === 'self') return [{ ...sender, kind: 'internal' }];
  if (arrow.kind === 'async') {
    const attributes = { 'messaging.system': 'kafka', 'messaging.destination.name': arrow.name };
    return [
      { ...sender, kind: 'producer', attributes },
      { ...receiver, kind: 'consumer', attributes },
    ];
  }
  const request = { name: `POST /${arrow.name}`, attributes: httpAttributesOf(step) };
  const client = { ...sender, ...request, kind: 'client' } as const;
  return step.reply === 'lost' ? [client] : [client, { ...receiver, ...request, kind: 'server' }];
}

const httpAttributesOf = ({ arrow, reply }: Step): SpanSketch['attributes'] => ({
  'http.request.method': 'POST',
  'url.path': `/${arrow.name}`,
  'server.address': arrow.to.toLowerCase(),
  'http.response.status_code': typeof reply === 'number' ? reply : undefined,
});
