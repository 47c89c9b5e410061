/** The client is the user's own command, so it is no fault of the system if its request lacks a drawn value. */
import { drawnValuesOf, foldValueName } from '../../core/contract/index.ts';
import { WIRE_CLIENT, type Attribute } from '../../core/trace/index.ts';
import { fieldsOf } from './kinds.ts';
import type { Found, WireRun } from './types.ts';

type Field = readonly [string, Attribute];

const fieldIn = ({ message }: Found, name: string): Field | undefined =>
  [...fieldsOf(message)].find(([own]) => foldValueName(own) === foldValueName(name));

/** The drawn values that only later messages of the run have, such as a `seq` that the server assigns to `Put(seq)`. */
export function assignedValuesOf(request: Found, { found }: WireRun): readonly Field[] {
  const { arrow, message } = request;
  const call =
    message.from === WIRE_CLIENT ? drawnValuesOf(arrow.target.contract).calls.get(arrow.message.index) : undefined;
  return (call?.arguments ?? [])
    .flatMap((one) => (one.kind === 'name' && fieldIn(request, one.field) === undefined ? one.field : []))
    .flatMap((name) => found.flatMap((one) => [fieldIn(one, name)].filter((field) => field !== undefined)).slice(0, 1));
}
