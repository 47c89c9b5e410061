import { expect, test } from '@jest/globals';
import { readDocument } from '../../notations/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from './index.ts';
import { partsOf, type Part } from './parts.ts';

function partsIn(arrows: string, binding: string): ReadonlySet<Part> {
  const [diagram] = readDocument(`sequenceDiagram\n${arrows}`, 'spec.mmd').value;
  if (diagram === undefined) throw new Error('no diagram');
  return partsOf(compileContract(diagram, readBinding(binding, 'spec.bindings.yaml').value).value);
}

const CALL = 'A->>B: ask\nB-->>A: answer';

test.each<[Part, string, string]>([
  ['closed', CALL, 'closed: true'],
  ['lifeline.isActor', `actor A\n${CALL}`, '{}'],
  ['message.retry', CALL, 'messages: { ask: { retry: 2 } }'],
  ['match.template', 'A->>B: GET /orders/{id}', '{}'],
  ['node.parallel', `loop in parallel\n${CALL}\nend`, '{}'],
  ['term.break', `opt\nbreak\n${CALL}\nend\nend`, '{}'],
])('%s is a part only of a contract that uses it', (part, arrows, binding) => {
  expect(partsIn(arrows, binding)).toContain(part);
  expect(partsIn(CALL, '{}')).not.toContain(part);
});
