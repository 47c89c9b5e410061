/** Says which parts of an arrow's label one event shows to be true. */
import { partsOfName } from '../../../base/words/index.ts';
import {
  argumentsIn,
  foldLabel,
  foldValueName,
  onOneLine,
  splitLabel,
  unquoted,
  type Contract,
  type ContractMessage,
  type LabelPart,
} from '../../../contract/index.ts';
import type { TraceEvent } from '../../../trace/index.ts';
import { labelFit } from '../../matching/content.ts';
import { IN_FULL } from '../../matching/label-rule.ts';
import { operationOf } from '../../matching/named-operation.ts';
import { perContract } from '../../matching/per-contract.ts';
import { hasReplyText, isKindWord } from '../../matching/reply-texts.ts';

const partsByArrow = perContract(() => new Map<number, readonly LabelPart[]>());

/** The parts of an arrow's label. */
export const partsOfArrow = (contract: Contract, arrow: number): readonly LabelPart[] =>
  partsByArrow(contract).getOrInsertComputed(arrow, () => splitLabel(onOneLine(contract.drawn[arrow]?.text ?? '')));

/** Whether the event's own text has a word or an argument of its arrow. */
export function showsPart(contract: Contract, message: ContractMessage, event: TraceEvent, part: LabelPart): boolean {
  if (part.kind === 'argument') return hasArgument(event, part.text);
  return hasWholeText(contract, message, event) || hasWord(event, part.text);
}

/** Keeps events apart that show other parts of this message's label, where one event is an example for many. */
export function shownPartsKey(contract: Contract, index: number, event: TraceEvent): string {
  const message = contract.messages[index];
  const hasArguments = event.label.endsWith(')') ? '()' : '';
  if (message === undefined || event.label === contract.drawn[message.drawn]?.text) return `${hasArguments}=`;
  const parts = partsOfArrow(contract, message.drawn).filter(({ kind }) => kind === 'word' || kind === 'argument');
  return hasArguments + parts.map((part) => Number(showsPart(contract, message, event, part))).join('');
}

const labelsOf = ({ label, span }: TraceEvent): readonly string[] => [label, ...(span?.labels ?? [])];

/** The argument may also be the event's name, as in `Read it (findById)`, or its table, key or topic, as in `send("orders")`. */
function hasArgument(event: TraceEvent, text: string): boolean {
  const texts = [...labelsOf(event), ...argumentsIn(event.label)].map(foldLabel);
  return texts.includes(foldLabel(text)) || operationOf(event).targets?.includes(foldLabel(unquoted(text))) === true;
}

function hasWord(event: TraceEvent, word: string): boolean {
  const own = labelsOf(event).flatMap((label) => [...partsOfName(label), ...label.split(/\s+/u).map(foldValueName)]);
  // A log that calls each reply `response` shows a drawn `result`.
  if (isKindWord(event)) own.push('result', 'response', 'reply');
  return own.includes(foldValueName(word)) || partsOfName(word).every((one) => own.includes(one));
}

const fitsOf = perContract(({ messages }) => messages.map(({ match }) => labelFit(match)));

/** A label without a request is compared as a whole, unless a native event matches only a name in it. */
function hasWholeText(contract: Contract, message: ContractMessage, event: TraceEvent): boolean {
  if (message.kind === 'reply') return hasReplyText(contract, message, event);
  const fit = fitsOf(contract)[message.index]?.(event);
  const isSpelled = fit != null && fit.rank > IN_FULL;
  return isSpelled || (message.match.template === undefined && (event.span !== undefined || fit == null));
}
