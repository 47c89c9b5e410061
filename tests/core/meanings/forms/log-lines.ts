/** A text log, whose binding has a phrase for each arrow. */
import { callsOfReply } from '../../../../harness/core/contract/index.ts';
import { check, readTraceText } from '../../../../harness/index.ts';
import { contractOf, valueOf } from '../diagram.ts';
import { stepsOf } from '../run.ts';
import type { Form, Meaning } from '../types.ts';
import { AS_DRAWN, messagesOf, type Message } from './events.ts';
import { resultOf } from './result.ts';

/** Each line has the two ends, and a label or a status. A reply is logged if it is drawn. */
export const logLines: Form = {
  name: 'log lines',
  checkerOf(meaning) {
    const contract = contractOf(meaning, { ...AS_DRAWN, binding: bindingOf(meaning) });
    const { messages, drawn } = contract;
    const answered = messages.flatMap(callsOfReply).map((call) => drawn[Number(messages[call]?.drawn)]?.text);
    return (run) => {
      const all = messagesOf(stepsOf(meaning, run));
      const isLogged = ({ replyTo }: Message): boolean =>
        replyTo === undefined || answered.includes(all.find(({ id }) => id === replyTo)?.label);
      const lines = all.filter(isLogged).map(lineOf);
      const trace = valueOf(readTraceText(`{"kind":"begin"}\n${lines.join('')}`, 'app.log', { contracts: [contract] }));
      return resultOf(check(contract, trace, { complete: true }));
    };
  },
};

function lineOf({ from, to, kind, label }: Message, at: number): string {
  const time = new Date(Date.UTC(2027, 0, 4, 10, 0, at)).toISOString();
  return `${time} INFO [${from} > ${to}] ${kind === 'reply' ? 'answered' : 'sent'} ${label};\n`;
}

function bindingOf(meaning: Meaning): string {
  const { drawn, messages } = contractOf(meaning, AS_DRAWN);
  const entries = messages.map(({ kind, drawn: index }) => {
    const { line, text } = drawn[index] ?? { line: 0, text: '' };
    const said = kind === 'reply' ? 'answered {status}' : `sent ${text}`;
    return [`line ${line}`, { line: `[{sender} > {receiver}] ${said};` }] as const;
  });
  return JSON.stringify({ messages: Object.fromEntries(entries) });
}
