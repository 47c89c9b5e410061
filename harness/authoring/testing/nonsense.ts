/** Takes the words out of a diagram, to test what `bind` can do without them. */
import { compileContract } from '../../sources/index.ts';
import { readStatusRule } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { isTechnical } from '../bind/index.ts';

const SYLLABLES = ['жу', 'ка', 'ло', 'ми', 'не', 'ры', 'та', 'фо'];

/** The diagram with made-up words in place of every prose label. Equal labels stay equal, and statuses stay. */
export function withNonsense(diagram: Diagram): Diagram {
  const { messages } = compileContract(diagram, []).value;
  const labels = diagram.messages.map(({ text }) => text);
  const wordOf = (number: number): string =>
    (number + 64).toString(8).replace(/\d/gu, (digit) => SYLLABLES[Number(digit)] ?? '');
  return {
    ...diagram,
    messages: diagram.messages.map((message, index) => {
      const { text } = message;
      const template = messages.find(({ drawn }) => drawn === index)?.match.template;
      const isKept =
        text === '' || isTechnical(text, template) || (/\d/u.test(text) && readStatusRule(text) !== undefined);
      const first = labels.indexOf(text);
      return isKept ? message : { ...message, text: `${wordOf(first)} ${wordOf(first + 200)}` };
    }),
  };
}
