/** A send that was never received matches only a crossed arrow. That must not hide a second send of a drawn message. */
import { enclosingOperands, isForEach, type Contract, type ContractMessage } from '../../contract/index.ts';
import { eventPlace, type TraceEvent } from '../../trace/index.ts';
import type { Note, SpecVerdict } from '../../verdict/index.ts';
import { compare } from '../matching/compare.ts';
import { drawnFieldsOf } from '../matching/value-marks.ts';
import { sendKeyOf } from '../retries/same-call.ts';
import { messageSubjects, messageText } from './arrow-names.ts';
import type { Findings } from './findings.ts';

/** One note for each arrow that was received, and also sent without a receipt. */
export function secondSendNotes({ contract, inside, unmatched }: Findings, { outcome, arrows }: SpecVerdict): Note[] {
  // A control plane must send a watch event again if a fault has dropped it.
  if ((contract.flow ?? contract.isOfControlPlane) !== undefined) return [];
  const lost = unmatched.filter(({ event }) => event.kind === 'lost');
  if (lost.length === 0 || outcome !== 'conforms') return [];
  const received = new Set(inside.map(({ sourced }) => identityOf(sourced.event)));
  const hasEqualSend = (event: TraceEvent): boolean =>
    identityOf(event) !== undefined && received.has(identityOf(event));
  const taken = contract.messages.filter(({ drawn, entry }) => entry === undefined && arrows[drawn]?.events !== 0);
  return taken.flatMap((message): Note[] => {
    const loops = loopsAround(contract, message);
    if (message.retry !== undefined || !loops.every(isForEach)) return [];
    // In a loop over items or members, another send may be for another item, or a late answer that nobody needs.
    const second = lost.find(
      ({ event }) => hasRouteAndText(contract, message, event) && (loops.length === 0 || hasEqualSend(event)),
    );
    if (second === undefined) return [];
    const text = `${messageText(contract, message.index)} was sent once more than it was received (${eventPlace(second)})`;
    return [{ kind: 'second-send', text, subjects: messageSubjects(contract, message.index) }];
  });
}

/** Undefined for an event that nothing distinguishes from the same message of another run. */
const identityOf = (event: TraceEvent): string | undefined =>
  (event.traceId ?? drawnFieldsOf(event)[0]) === undefined ? undefined : `${event.traceId} ${sendKeyOf(event)}`;

const hasRouteAndText = (contract: Contract, message: ContractMessage, event: TraceEvent): boolean =>
  compare(contract, message, event).every((part) => part === 'kind');

const loopsAround = ({ fragments = [] }: Contract, { drawn }: ContractMessage): string[] =>
  enclosingOperands(fragments)(drawn)
    .filter(({ fragment }) => fragment.kind === 'loop')
    .map(({ operand }) => operand.text);
