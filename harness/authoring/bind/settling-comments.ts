/** A sample cannot show that what blocks it is intended, so a new binding has the settling lines only as comments. */
import { check } from '../../checking/driver/index.ts';
import { maskData } from '../../core/base/secrets/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { blockingNotes, unsettledArrows } from '../../core/verdict/index.ts';
import { compileContract } from '../../sources/index.ts';
import { readBinding } from '../../core/contract/index.ts';
import type { Bound } from './scenarios.ts';
import { describeSample, sampleCheckOf } from './verify.ts';
import { comment } from './yaml-text.ts';

/** With recorded calls, the lock decides what blocks. An arrow that needs review has its own comments. */
export function withSettlingComments({ diagram, binding }: Bound, trace: Trace): Bound['binding'] {
  if (binding.sample?.outcome !== 'conforms' || trace.calls !== undefined) return binding;
  const bindings = readBinding(binding.text, 'the binding').value;
  const verdict = check(compileContract(diagram, bindings, { auditLog: trace }).value, trace, { complete: true });
  if (verdict.settlement === undefined || unsettledArrows(verdict).length > 0) return binding;
  const { lines, givesUp } = maskData(verdict.settlement);
  const sample = sampleCheckOf(verdict);
  const comments = [
    ...maskData(blockingNotes(verdict)).map(({ text }) => `No pass yet: ${text}.`),
    `If that is intended, uncomment the following. Then ${givesUp.join(', and ')}.`,
    ...lines,
  ];
  const text = binding.text.replace(describeSample(binding.sample), describeSample(sample));
  return { ...binding, sample, text: `${text}${comments.map((one) => `${comment(one)}\n`).join('')}` };
}
