/** The notes on the arrows of an operator's diagram that no run took. An audit log would have shown them. */
import { bindingKeyOf, type Note, type SpecVerdict } from '../../verdict/index.ts';
import type { Findings } from './findings.ts';

const GIVEN_UP = 'a bug that skips it would pass';

/** `--sure` counts the arrows that the binding does not waive. They share one note, so that one line waives them. */
export function untestedNotes({ contract: { flow }, insteadOf }: Findings, { outcome, arrows }: SpecVerdict): Note[] {
  if (flow?.untested === undefined || !['conforms', 'incomplete'].includes(outcome)) return [];
  const reasons = new Map(flow.untested.map(({ drawn, reason }) => [drawn, reason]));
  const untaken = arrows.filter(({ status }) => status === 'unseen');
  const waivers = untaken
    .filter(({ index }) => reasons.has(index))
    .map(({ index, text, line }): Note => {
      return {
        text: `"${text}" (line ${line}) is untested, so ${GIVEN_UP}: ${reasons.get(index)}`,
        isUnchecked: false,
      };
    });
  const open = untaken.filter(({ index }) => !reasons.has(index));
  const [first] = open;
  if (first === undefined) return waivers;
  const names = open.map(({ text, file, line }) => `"${text}" (${file}:${line})`).join(' or ');
  const entries = open.map((one) => `${bindingKeyOf(one, arrows)}: { untested: REASON }`).join(', ');
  const parts = [
    `no run takes ${names}: either no test reaches it, or the operator has a bug`,
    insteadOf?.(first.index),
    `add a test that reaches it, or fix the operator; you may waive it in the binding, but then ${GIVEN_UP}: { vocabulary: kubernetes, messages: { ${entries} } }`,
  ];
  return [{ text: parts.filter(Boolean).join('; '), isUnchecked: true }, ...waivers];
}
