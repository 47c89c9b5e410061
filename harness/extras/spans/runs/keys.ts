/** Reads the values of the diagram's own placeholders, which join requests even if they do not look like IDs. */
import { capturesOf, isGenericName, type Contract, type ContractMessage } from '../../../core/contract/index.ts';
import type { TraceEvent } from '../../../core/trace/index.ts';
import { enclosingLoops } from '../../../core/checker/algebra/paths.ts';
import { contentOf } from '../../../core/checker/matching/content.ts';
import { perContract } from '../../../core/checker/matching/per-contract.ts';
import { placeholderValues } from '../../../core/checker/matching/placeholder-values.ts';
import type { EchoedValue } from '../../../core/checker/correlation/echoed-values.ts';

const contentsOf = perContract(({ messages }) => messages.map(({ match }) => contentOf(match)));

/** The values of the placeholders of a message that may identify a run. `guessedKey` is always one of them. */
export function keyValues(contract: Contract, message: number, event: TraceEvent, guessedKey?: string): EchoedValue[] {
  const keys = keysOf(contract).get(message) ?? [];
  const wanted: readonly Pick<EchoedValue, 'name' | 'key'>[] =
    guessedKey === undefined ? keys : [...keys, { name: guessedKey }];
  if (wanted.length === 0) return [];
  const captured = contentsOf(contract)[message]?.(event);
  const compared = placeholderValues(contract, message, event).filter(({ forms }) => forms.length > 0);
  return wanted.flatMap(({ name, key }) => {
    const text =
      captured?.get(name) ?? compared.find((one) => contract.placeholders?.[one.placeholder]?.name === name)?.text;
    return text === undefined
      ? []
      : [{ text, name, ...(key && { key }), isSent: true, isUnique: true, isAmbient: false }];
  });
}

/**
 * By message, the placeholders that are on several arrows, at least one of them outside all loops. A placeholder that
 * occurs only in a loop identifies an item.
 */
const keysOf = perContract((contract) => {
  const loops = enclosingLoops(contract.term);
  const inPatterns = contract.messages.flatMap((one) => capturesOf(one.match).map((name) => useOf(one, name)));
  const compared = (contract.placeholders ?? []).flatMap(({ name, uses }) =>
    uses.map(({ message }) => ({ message, name, key: name })),
  );
  const uses = [
    ...compared,
    ...inPatterns.flatMap((use) => {
      const same = compared.filter(({ name }) => name === use.name);
      return same.some(({ message }) => message === use.message) ? [] : [{ ...use, key: same[0]?.key ?? use.key }];
    }),
  ];
  const keys = [...Map.groupBy(uses, ({ key }) => key).values()].filter(
    (own) => own.length > 1 && own.some(({ message }) => loops.get(message)?.length === 0),
  );
  return Map.groupBy(keys.flat(), ({ message }) => message);
});

/** A generic name is qualified by the segment before it, because `/orders/{id}` and `/payments/{id}` are two IDs. */
function useOf({ index, match }: ContractMessage, name: string): { message: number; name: string; key: string } {
  const segments = match.template?.segments ?? match.words ?? [];
  const before = segments[segments.findIndex((one) => one.kind === 'capture' && one.parameter === name) - 1];
  return {
    message: index,
    name,
    key: isGenericName(name) && before?.kind === 'text' ? `${before.text}/${name}` : name,
  };
}
