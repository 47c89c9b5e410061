/** A fan-out without members is a loop that may be empty. That must not satisfy a condition in silence. */
import { operandPlace, type Contract } from '../../../contract/index.ts';
import { lifelineAt, messagesOfOperand } from '../members/layout.ts';
import type { Evidence } from './parts/part.ts';
import type { Step } from './steps.ts';

/** A note for each such fan-out that begins a required branch, if the instance has none of that branch's first arrows. */
export function skippedFanOuts(contract: Contract, entered: Evidence['entered'], steps: readonly Step[]): string[] {
  const isTaken = (message: number): boolean => steps.some(({ messages }) => messages.includes(message));
  const skipped = [...entered].flatMap((branch) =>
    branch?.mayBeEmpty === true && !branch.messages.some(isTaken) ? branch.messages : [],
  );
  return (contract.fanOuts ?? [])
    .filter(({ lifeline }) => lifelineAt(contract, lifeline).members?.[0] === undefined)
    .filter((fanOut) => messagesOfOperand(contract, fanOut).some((message) => skipped.includes(message)))
    .map(
      (fanOut) =>
        `a condition requires the fan-out in ${operandPlace(contract, fanOut)}, but the trace has no members for it`,
    );
}
