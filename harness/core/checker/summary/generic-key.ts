/** `{id}` may be the guessed key, although in `GET /users/{id}` and `GET /orders/{id}` it need not have one value. */
import { isGenericName, printSegment, type Contract, type ContractMessage } from '../../contract/index.ts';
import type { InstanceVerdict } from '../../verdict/index.ts';
import { hasGuessedKey } from '../slicing/guessed-key.ts';
import { downgradeToInconclusive } from '../violations/downgrade.ts';
import { arrowText } from './arrow-names.ts';

/** Withdraws the violations of the runs that have only one of two such arrows, if as many have only the other. */
export function allowForGenericKey(contract: Contract, runs: readonly InstanceVerdict[]): readonly InstanceVerdict[] {
  const [name = ''] = contract.key;
  const [first, ...others] = hasGuessedKey(contract) && isGenericName(name) ? usesOf(contract, name) : [];
  if (first === undefined) return runs;
  const has = (run: InstanceVerdict, { message }: Use): boolean => message.drawn in run.taken;
  const starts = runs.filter((run) => has(run, first));
  const ends = runs.filter((run) => !has(run, first));
  const other = others.find((use) => {
    const lacking = starts.filter((run) => !has(run, use) && run.outcome === 'violates');
    const apart = ends.filter((run) => has(run, use) || run.finding?.kind === 'begun-before');
    return use.collection !== first.collection && lacking.length > 0 && apart.length >= lacking.length;
  });
  if (other === undefined) return runs;
  const arrows = [first, other].map(({ message }) => arrowText(contract, contract.drawn[message.drawn]));
  const reason = `{${name}} was taken as the key of a run, but has other values in ${arrows.join(' and ')}; give these placeholders different names`;
  return runs.map((run) => (has(run, first) && has(run, other) ? run : downgradeToInconclusive(run, reason)));
}

/** A request with the placeholder, and the part of its path before that. */
interface Use {
  readonly message: ContractMessage;
  readonly collection: string;
}

function usesOf({ messages }: Contract, name: string): Use[] {
  return messages.flatMap((message) => {
    const segments = message.match.template?.segments ?? [];
    const at = segments.findIndex((one) => one.kind === 'capture' && one.parameter === name);
    const before = segments.slice(Math.max(0, at - 1), at).map(printSegment);
    return at < 0 ? [] : { message, collection: before.join() };
  });
}
