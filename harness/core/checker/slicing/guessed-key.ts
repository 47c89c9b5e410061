/** A key that was guessed from a placeholder says which run to try first. It must not change what a run has to do. */
import { isRetryLabel, messagesIn, type Contract } from '../../contract/index.ts';
import { enclosingLoops, type Loop } from '../algebra/paths.ts';

/** Whether the key is the last placeholder of a diagram without a binding. */
export const hasGuessedKey = ({ key, binding, flow, values }: Contract): boolean =>
  key.length > 0 && binding === null && flow === undefined && values?.findsRuns !== true;

/** Whether an event without the key belongs to exactly one run, so that it can neither be shared nor left over. */
export const needsOwnEvents = (contract: Contract): boolean =>
  contract.values?.needsOwnEvents === true || (hasGuessedKey(contract) && loopOfKey(contract) === undefined);

/**
 * The loop whose iterations a guessed key tells apart, as `PUT /outbox/{reader}` does in `loop each reader`. A loop that
 * retries or polls repeats the value of its run, and one that is the whole diagram has no run around it.
 */
export function loopOfKey(contract: Contract): Loop | undefined {
  const { messages, term, fragments = [] } = contract;
  const keyed = hasGuessedKey(contract) ? messages.filter((one) => one.keyed).map(({ index }) => index) : [];
  const repeatsValue = ({ fragment }: Loop): boolean =>
    fragments.some(({ operands }, at) => at === fragment && operands.some(({ text }) => isRetryLabel(text)));
  return enclosingLoops(term)
    .get(keyed[0] ?? -1)
    ?.findLast((loop) => {
      const own = messagesIn(loop);
      return keyed.every((one) => own.includes(one)) && own.length < messagesIn(term).length && !repeatsValue(loop);
    });
}
