/** The notes on replies that count as an arrow, although their text or one of their fields says something else. */
import { groupsOf } from '../../base/collections/index.ts';
import { MASK } from '../../base/secrets/index.ts';
import { eventPlace, type SourcedEvent } from '../../trace/index.ts';
import type { Note } from '../../verdict/index.ts';
import { isInOtherWords, textFitOf, textSubjectOf, undrawnFailureField } from '../matching/reply-texts.ts';
import { arrowSubjects, arrowText } from './arrow-names.ts';
import { timesTaken, type Findings } from './findings.ts';
import { shownLabel } from '../../contract/index.ts';

/** An event, with one of the arrows that it matches. */
interface Reply extends SourcedEvent {
  readonly message: number;
  readonly arrow: number;
}

type Replies = readonly [Reply, ...Reply[]];

/** A note quotes so many texts, and its settling line accepts so many. The next check names any further ones. */
const [TEXTS_MAX, CASES_MAX] = [5, 50];
/** A text that a binding reads as a label, and not as a request or an expression. */
const PLAIN_WORDS = /^(?!true$|false$|.* in )[A-Za-z][\w -]*$/u;

export function replyTextNotes(findings: Findings): Note[] {
  const { contract, inside } = findings;
  const byArrow = (test: (message: number, sourced: SourcedEvent) => boolean): Replies[] => {
    const replies = inside.flatMap(({ messages, sourced }) =>
      messages
        .filter((message) => test(message, sourced))
        .map((message) => ({ ...sourced, message, arrow: contract.messages[message]?.drawn ?? -1 })),
    );
    return groupsOf(replies, ({ arrow }) => arrow).filter(([{ arrow }]) => timesTaken(findings, arrow) > 0);
  };
  const failed = byArrow((message, { event }) => undrawnFailureField(contract, message, event) !== undefined);
  const reworded = byArrow((message, { event }) => textFitOf(contract, message, event) === 'other');
  return [...failed.map(([one]) => failureNote(findings, one)), ...reworded.map((own) => wordingNote(findings, own))];
}

function failureNote({ contract }: Findings, reply: Reply): Note {
  const field = undrawnFailureField(contract, reply.message, reply.event);
  return {
    kind: 'undrawn-error',
    text: `${arrowText(contract, contract.drawn[reply.arrow])} draws a success, but the field "${field}" of its reply (${eventPlace(reply)}) reports an error`,
    subjects: arrowSubjects(contract, [reply.arrow]),
  };
}

/** No event has the drawn text. That text may be prose, or every reply may be wrong. */
function wordingNote({ contract, tally }: Findings, own: Replies): Note {
  const doubtful = own.filter(({ message, event }) => isInOtherWords(contract, message, event));
  const texts = groupsOf(doubtful, ({ event }) => event.label).map(([first]) => first);
  const [{ arrow, event } = own[0], ...others] = texts;
  const more = others.slice(0, TEXTS_MAX - 1).map((one) => JSON.stringify(shownLabel(contract, one.event)));
  const isShown = ({ event: one }: Reply): boolean => shownLabel(contract, one) === one.label;
  // A large trace keeps one example, so its other replies may have further texts.
  const isOnlyText = tally === undefined && own.every((one) => one.event.label === event.label) && isShown(own[0]);
  const advice = texts
    .filter((one) => !isShown(one))
    .slice(0, 1)
    .map(hiddenTextAdvice);
  const taken = `${JSON.stringify(shownLabel(contract, event))} was taken as the reply ${arrowText(contract, contract.drawn[arrow])}, although its text differs`;
  return {
    kind: texts.length === 0 ? 'assumed' : 'other-words',
    text: [more.length === 0 ? taken : `${taken}; so was ${more.join(', and ')}`, ...advice].join('; '),
    subjects: arrowSubjects(contract, [arrow]),
    cases: texts
      .slice(0, CASES_MAX)
      .map((one) => textSubjectOf(contract, one.message, shownLabel(contract, one.event))),
    value: isOnlyText && PLAIN_WORDS.test(event.label) ? event.label : undefined,
  };
}

/** A line to paste cannot have a hidden text, and one without a text would accept any. */
const hiddenTextAdvice = (reply: Reply): string =>
  `to accept it, write the text of ${eventPlace(reply)} in place of ${MASK}`;
