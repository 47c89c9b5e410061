/** A translated trace may have no phases, status codes or counts. None is invented: the rules that need them are left out. */
import type { Contract, ContractMessage } from '../../../core/contract/index.ts';
import type { Trace, TraceEvent } from '../../../core/trace/index.ts';
import { isTranslated } from './recognize.ts';

type Events = Pick<Trace, 'events'>;

const IS_RUNNING = 'k8s.pod.phase == "Running"';
const IS_NO_ERROR = 'label != "error"';
const STATUS_CODES = /^status == 2\d\d(?: \|\| status == \d+)*$/;

/** A phase or a status that is recorded must still be the right one. */
export const withoutUnrecorded = (contract: Contract): Contract => ({
  ...withOurNames(contract),
  messages: contract.messages.map(relax),
});

/** The vocabulary wrote the conditions and the translation the attributes, so a missing name is no typo of the user's. */
const withOurNames = (contract: Contract): Contract =>
  contract.flow === undefined ? contract : { ...contract, isBindingShipped: true };

function relax(message: ContractMessage): ContractMessage {
  const { when, ...match } = message.match;
  if (when === undefined) return message;
  if (when === 'status < 300')
    return { ...message, match: { ...match, when: IS_NO_ERROR, status: { kind: 'success' } } };
  if (!STATUS_CODES.test(when))
    return {
      ...message,
      match: { ...match, when: when.replace(IS_RUNNING, `(!has(k8s.pod.phase) || ${IS_RUNNING})`) },
    };
  // Unlike a condition, a rule accepts a reply without a code, and the verdict then says so.
  const rules = [...when.matchAll(/\d+/g)].map(([code]) => ({ kind: 'exact' as const, status: Number(code) }));
  return { ...message, match: { ...match, when: IS_NO_ERROR, status: { kind: 'anyOf', rules } } };
}

const lacksPhase = (event: TraceEvent): boolean =>
  isTranslated(event) &&
  event.from === 'Kubelet' &&
  event.label.endsWith('/status') &&
  event.attributes?.['k8s.pod.phase'] === undefined;

/** A note for each arrow that draws a phase which the trace does not record. */
export function unrecordedNotes({ messages, drawn }: Contract, { events }: Events): readonly string[] {
  if (!events.some(({ event }) => lacksPhase(event))) return [];
  const arrows = new Set(messages.filter(({ match }) => match.when?.includes(IS_RUNNING)).map((one) => one.drawn));
  return drawn
    .filter(({ index, text }) => arrows.has(index) && /running|ready|healthy|started/i.test(text))
    .map(({ line }) => `the phase in line ${line} was not checked, because the status updates have no field "phase"`);
}
