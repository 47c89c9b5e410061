/** The diagrams in a result file. It has what each was compiled from, and `merge` compiles them again. */
import { chooseBinding, type Binding, type CompileOptions } from '../../core/contract/index.ts';
import { pick } from '../../core/base/collections/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import { compileContract, type SavedInventory } from '../../sources/index.ts';
import type { LoadedSpec } from '../input/specs.ts';

export interface SavedSpec {
  readonly diagram: Diagram;
  /** The one that applies, or none. */
  readonly bindings: readonly Omit<Binding, 'spots'>[];
  readonly options: CompileOptions & { readonly inventory?: SavedInventory };
  readonly isOptional: boolean;
  readonly isBindingShipped: boolean;
  /** The arrow of each compiled message. The results refer to messages by their numbers. */
  readonly arrows: readonly number[];
}

const OPTIONS = Object.keys({
  ...{ order: true, errata: true, participants: true, rules: true },
  ...{ vocabulary: true, lock: true, inventory: true },
} satisfies Record<keyof SavedSpec['options'], true>) as (keyof SavedSpec['options'])[];

export function savedSpecOf({ diagram, contract, compiledWith, isOptional = false }: LoadedSpec): SavedSpec {
  const { binding } = chooseBinding(diagram, compiledWith?.bindings ?? []);
  return {
    diagram,
    bindings: [binding ?? []].flat().map(({ file, at, content }) => ({ file, at, content })),
    options: { ...pick(compiledWith?.options ?? {}, OPTIONS), lock: contract.lock },
    isOptional,
    isBindingShipped: contract.isBindingShipped === true,
    arrows: contract.messages.map(({ drawn }) => drawn),
  };
}

/** Undefined if this release compiles the diagram to other messages than the one that saved it. */
export function specOfSaved({ diagram, options, isOptional, ...saved }: SavedSpec): LoadedSpec | undefined {
  const bindings = saved.bindings.map((binding) => ({ ...binding, spots: new Map() }));
  const { lock, ...others } = options;
  const { value } = compileContract(diagram, bindings, others);
  const contract = {
    ...value,
    ...(saved.isBindingShipped && { isBindingShipped: true as const }),
    ...(lock && { lock }),
  };
  const isSame = contract.messages.map(({ drawn }) => drawn).join() === saved.arrows.join();
  return isSame ? { diagram, contract, compiledWith: { bindings, options }, isOptional } : undefined;
}
