/** Says of each part of an arrow's label whether it is checked. A part is unchecked unless a rule says how it is compared. */
import { MASK, maskText } from '../../../base/secrets/index.ts';
import { namesStatus, type ContractMessage, type DrawnArrow, type LabelPart } from '../../../contract/index.ts';
import type { DrawnText } from '../../../verdict/index.ts';
import { isFramed } from '../../matching/frames.ts';
import { readStatus } from '../../matching/status.ts';
import { isReadByVocabulary, readArgument } from './arguments.ts';
import { checked, unchecked, type Reading, type Subject } from './evidence.ts';
import { partsOfArrow, showsPart } from './shown-parts.ts';

/** A part of the label of one of its arrow's messages. */
interface Part extends Subject, LabelPart {
  readonly message: ContractMessage;
}

/** The arguments of these arrows, and the prose in their labels that is not compared. */
export function readArrowLabels(subject: Subject, arrows: readonly DrawnArrow[]): DrawnText[] {
  const byArrow = Map.groupBy(
    subject.contract.messages.filter(({ entry }) => entry === undefined),
    ({ drawn }) => drawn,
  );
  return arrows.flatMap(({ index, text: label, file, line, column }) => {
    const parts = partsOfArrow(subject.contract, index);
    const texts = textsOf(parts, (part) => readPart(subject, byArrow.get(index) ?? [], part));
    // Only the rest of the label may show that a part is a secret.
    const masked = texts.length === 0 ? label : maskText(label);
    return texts.map(({ kind, text, isChecked, how }): DrawnText => {
      const isSecret = label.includes(text) && !masked.includes(text);
      const words = isSecret ? { text: MASK, how: isChecked ? 'it is compared' : 'it is not compared' } : { text, how };
      return { kind, file, line, column, isChecked, ...words };
    });
  });
}

type PartReading = Pick<DrawnText, 'kind' | 'text'> & Reading;

/** Each argument, and each stretch of other parts that are not compared. */
function textsOf(parts: readonly LabelPart[], read: (part: LabelPart) => Reading | undefined): PartReading[] {
  const texts: PartReading[] = [];
  /** The separators since the latest part, if that is prose which may go on. */
  let gap: string | undefined;
  for (const part of parts) {
    if (part.kind === 'separator') {
      gap = gap?.concat(part.text);
      continue;
    }
    const reading = read(part);
    const isProse = part.kind !== 'argument' && reading !== undefined;
    const before = isProse && gap !== undefined ? `${texts.pop()?.text}${gap}` : '';
    if (reading !== undefined)
      texts.push({ kind: isProse ? 'prose' : 'argument', text: before + part.text, ...reading });
    gap = isProse ? '' : undefined;
  }
  return texts;
}

/** Undefined for a part that says which message the arrow is, and is compared. */
function readPart(subject: Subject, messages: readonly ContractMessage[], part: LabelPart): Reading | undefined {
  const own = messages.map((message): Part => ({ ...subject, ...part, message }));
  if (own.some(isComparedStatus)) return undefined;
  if (part.kind === 'argument') return ownReading(own[0]) ?? readArgument(subject, messages, part.text);
  // An arrow that is left out is reported as a whole.
  return own.length === 0 || own.some((one) => NAMES_MESSAGE.some((rule) => rule(one))) ? undefined : PROSE;
}

const PROSE = unchecked("it is prose, which is compared only if the event's label has the same words");

/** How the argument was read as a value. Recorded calls have none. */
function ownReading(part: Part | undefined): Reading | undefined {
  if (part === undefined || part.evidence.kind === 'calls') return undefined;
  const own = part.contract.textReadings?.find(
    (one) => one.kind === 'argument' && one.drawn === part.message.drawn && one.text === part.text,
  );
  return own && (own.isChecked ? checked(own.how) : unchecked(own.how));
}

/** The ways in which a request or a word can be compared. */
const NAMES_MESSAGE: readonly ((part: Part) => boolean)[] = [
  isRequest,
  isBound,
  ({ contract, message }) => isReadByVocabulary(contract, message),
  isFrame,
  isInEvents,
];

function isRequest({ kind, message }: Part): boolean {
  return kind === 'request' && message.match.template !== undefined;
}

/** The binding says what the words mean, or a drawn value has made them a type. A status and a request stay as they are. */
function isBound({ message: { pattern, match } }: Part): boolean {
  return (pattern ?? match.via) !== undefined || (match.when !== undefined && !hasOperation(match));
}

const hasOperation = ({ template, status }: ContractMessage['match']): boolean => (template ?? status) !== undefined;

function isFrame({ message, eventsOf }: Part): boolean {
  return message.match.frame !== undefined && eventsOf(message.index).every(isFramed);
}

/** Without events, only the words beside a request or a status are certain to be prose. The name of a function is compared. */
function isInEvents(part: Part): boolean {
  const { contract, evidence, message, eventsOf } = part;
  if (evidence.kind === 'calls') return message.kind !== 'reply';
  if (evidence.kind === 'none') return !hasOperation(message.match);
  return eventsOf(message.index).every((event) => showsPart(contract, message, event, part));
}

function isComparedStatus({ message: { index, match }, text, eventsOf }: Part): boolean {
  const http = match.httpStatus === undefined ? undefined : ({ kind: 'exact', status: match.httpStatus } as const);
  const rule = match.status ?? match.orReply?.status ?? http;
  return (
    rule !== undefined && namesStatus(text, rule) && eventsOf(index).every((event) => readStatus(event) !== undefined)
  );
}
