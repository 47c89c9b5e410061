/** Reads the values on arrows whose events are operations, such as spans. */
import { isGenericName } from '../patterns/generic-names.ts';
import { capturesOf } from '../patterns/placeholders.ts';
import type { Contract, ContractMessage } from '../types.ts';
import { bodyArguments, foldValueName, namesAmongArguments, readOperation } from './grammar.ts';
import type { DrawnArgument, DrawnCall } from './types.ts';

type Reader = (message: ContractMessage, text: string, isVariable: (name: string) => boolean) => DrawnCall | undefined;

/**
 * A binding's pattern only says which operation an arrow is, so its arguments stay. A binding's condition wins. The
 * placeholder of `GET /stock/{sku}` is an argument too, if some arrow draws `sku` in its brackets.
 */
export function operationReader({ drawn }: Contract): Reader {
  const bracketed = new Set(drawn.flatMap(({ text }) => namesAmongArguments(text)).map(foldValueName));
  return ({ match }, text, isVariable) => {
    if ((match.when ?? match.via ?? match.or) !== undefined) return undefined;
    const call = readOperation(text, isVariable);
    const own = [...(call?.arguments ?? []), ...bodyArguments(text)];
    const placeholders = capturesOf(match)
      .filter((name) => bracketed.has(foldValueName(name)) && !isGenericName(name))
      .filter((name) => own.every(({ field }) => field !== name))
      .map((name): DrawnArgument => ({ kind: 'name', text: `{${name}}`, field: name, name, isBraced: false }));
    const all = [...placeholders, ...own];
    return all.length === 0 ? undefined : { type: call?.type ?? text, arguments: all, isOperation: true };
  };
}
