/** The remedy for a protocol that sends a message again until it is answered. It keeps fan-outs and their counts. */
import { isOfSpans } from '../../sources/index.ts';
import { applyEdit, setInBinding } from '../update/index.ts';
import type { RemedyRule } from './types.ts';

const STEP = 'set `duplicates: allow`, so that a message with the same ends and values as an earlier one is a resend';
const LOSS = 'that any message is sent only once, so a second delivery or charge with the same values passes';

export const RESENDS: RemedyRule = {
  name: 'resends',
  sentence: 'Takes an equal message as a resend, with `duplicates: allow`.',
  propose({ subject, draft, trace }) {
    if (isOfSpans(trace)) return undefined;
    const rebind = (text: string): string => setInBinding(draft, text, ['duplicates'], 'allow');
    const edited = applyEdit(subject, draft, { summary: STEP, arrows: [], splices: [], rebind });
    return edited === null ? undefined : { texts: edited.texts, steps: [STEP], stopsChecking: [LOSS] };
  },
};
