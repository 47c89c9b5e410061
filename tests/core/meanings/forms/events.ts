/** Native and plain events. */
import { check, readTraceText, type TraceEvent } from '../../../../harness/index.ts';
import { contractOf, valueOf, type Wording } from '../diagram.ts';
import { stepsOf, type Step } from '../run.ts';
import type { Form, Meaning, RunChecker } from '../types.ts';
import { resultOf } from './result.ts';

/** An event before it has a place in a trace. */
export type Message = Omit<TraceEvent, 'seq'>;

/** Leaves a diagram as the table has it. */
export const AS_DRAWN: Wording = { arrow: (arrow) => arrow };

/** Events with kinds, IDs, parents and markers. */
export const nativeEvents: Form = {
  name: 'native events',
  checkerOf: (meaning) => textCheckerOf(meaning, nativeText),
};

/** An array of `{from, to, message}`, with a `status` on each reply. */
export const plainEvents: Form = {
  name: 'plain events',
  checkerOf: (meaning) => textCheckerOf(meaning, plainText),
};

/** Like `plainEvents`, with each message listed as sent and, unless it is lost, as received. */
export const plainEventsWithReceipts: Form = {
  name: 'plain events with receipts',
  checkerOf: (meaning) => textCheckerOf(meaning, textWithReceipts),
};

/** The messages and replies of a run, in order. `prefix` makes their IDs unique in a trace with several runs. */
export function messagesOf(steps: readonly Step[], prefix = 'e'): Message[] {
  const timed = steps.flatMap((step) => [
    { at: step.start, messages: [requestOf(step, prefix)] },
    { at: step.end, messages: repliesTo(step, prefix) },
  ]);
  return timed.toSorted((one, other) => one.at - other.at).flatMap(({ messages }) => messages);
}

/** A complete native trace. */
export function nativeText(messages: readonly Message[]): string {
  const events = messages.map((message, at) => ({ seq: at + 1, ...message }));
  return [{ kind: 'begin' }, ...events, { kind: 'end' }].map((record) => `${JSON.stringify(record)}\n`).join('');
}

const plainText = (messages: readonly Message[]): string =>
  JSON.stringify(messages.map(({ from, to, label, status }) => ({ from, to, message: label, status })));

function textWithReceipts(messages: readonly Message[]): string {
  const ends = messages.flatMap(({ from, to, kind, label, status }) =>
    (kind === 'lost' ? ['send'] : ['send', 'receive']).map((end) => ({ from, to, message: label, status, kind: end })),
  );
  return JSON.stringify(ends);
}

function textCheckerOf(meaning: Meaning, write: (messages: readonly Message[]) => string): RunChecker {
  const contract = contractOf(meaning, AS_DRAWN);
  return (run) => {
    const trace = valueOf(readTraceText(write(messagesOf(stepsOf(meaning, run))), 'trace.json'));
    return resultOf(check(contract, trace, { complete: true }));
  };
}

const requestOf = ({ arrow: { from, to, kind, label }, reply, start, parent }: Step, prefix: string): Message => ({
  id: `${prefix}${start}`,
  from,
  to,
  kind: reply === 'lost' ? 'lost' : kind,
  label,
  ...(parent !== undefined && { parent: `${prefix}${parent}` }),
});

function repliesTo({ arrow: { from, to, kind }, reply, start }: Step, prefix: string): Message[] {
  if (kind !== 'call' || typeof reply !== 'number') return [];
  return [{ replyTo: `${prefix}${start}`, from: to, to: from, kind: 'reply', label: String(reply), status: reply }];
}
