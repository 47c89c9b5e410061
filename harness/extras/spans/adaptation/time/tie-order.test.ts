import { expect, test } from '@jest/globals';
import { compileContract, planCheck } from '../../../../sources/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { simulatedSpans } from '../../../../testing/index.ts';
import { prepareEvents } from '../prepare.ts';

const { http, traceOf } = simulatedSpans;
const DIAGRAM = 'sequenceDiagram\nUser->>shop: POST /buy\nloop\nshop->>bank: POST /charges\nend\n';

test('a search that reaches its limit keeps the other gaps of the trace', () => {
  const contract = compileContract(readDocument(DIAGRAM, 'flow.mmd').value[0]!, []).value;
  const trace = traceOf([http('shop POST /buy', http('bank POST /charges'), http('bank POST /charges'))]);
  const reason = 'a request was not recorded';
  const events = trace.events.map(({ event, ...rest }) => {
    const span = event.span!;
    const ends = { sender: { ...span.sender, tickMs: 0 }, receiver: { ...span.receiver, tickMs: 0 } };
    const unseen = [{ hides: 'calls', reason, isLikely: true }] as const;
    return { ...rest, event: { ...event, span: { ...span, ...ends, unseen } } };
  });
  const { gaps } = prepareEvents(planCheck(contract, { ...trace, events }), events, 1);
  expect([...gaps.values()].flat()).toMatchObject([
    { reason, preventsPass: true },
    { reason: expect.stringContaining('--max-order-states') },
  ]);
});
