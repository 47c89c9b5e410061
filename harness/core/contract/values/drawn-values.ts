/** Parses the labels of a contract once, before it is known which fields a trace has. */
import type { BindingContent } from '../binding/binding.ts';
import { hasPlaceholderBeforeBracket } from '../patterns/placeholders.ts';
import type { Contract, ContractMessage } from '../types.ts';
import { messagesIn } from '../walk-term.ts';
import {
  foldValueName,
  readCondition,
  readDrawnCall,
  readFlag,
  readListLoop,
  readOperation,
  readSpacedCall,
} from './grammar.ts';
import { operationReader } from './operations.ts';
import { isStemOf } from './stems.ts';
import type { DrawnCall, ValueExpression } from './types.ts';

/** The label of a branch, or of a loop over a list. */
export type OperandLabel = { readonly fragment: number; readonly operand: number } & (
  | { readonly kind: 'condition'; readonly expression: ValueExpression }
  | { readonly kind: 'list'; readonly element: string; readonly list?: string }
);

/** All that a diagram says about values. */
export interface DrawnValues {
  /** By message, from top to bottom. */
  readonly calls: ReadonlyMap<number, DrawnCall>;
  readonly labels: readonly OperandLabel[];
  /** The fields that it may read. */
  readonly fields: readonly string[];
}

const parsed = new WeakMap<Contract, DrawnValues>();
const NO_VALUES: DrawnValues = { calls: new Map(), labels: [], fields: [] };

/** The values of a contract. One that follows Kubernetes objects has its own rules. */
export function drawnValuesOf(contract: Contract): DrawnValues {
  if ((contract.flow ?? contract.isOfControlPlane ?? contract.values) !== undefined) return NO_VALUES;
  return parsed.getOrInsertComputed(contract, () => {
    const calls = callsOf(contract);
    const drawn = [...calls.values()].flatMap((call) => call.arguments).flatMap(({ field }) => field ?? []);
    const labels = labelsOf(contract, (name) => drawn.map(foldValueName).includes(foldValueName(name)));
    const tested = labels.flatMap((one) => (one.kind === 'condition' ? one.expression.names : (one.list ?? [])));
    return { calls, labels, fields: [...new Set([...drawn, ...tested])] };
  });
}

function callsOf(contract: Contract): DrawnValues['calls'] {
  const { term, messages, drawn, valueSettings } = contract;
  const read = valueSettings?.isOfOperations === true ? operationReader(contract) : callOf;
  const calls = new Map<number, DrawnCall>();
  const names = new Set<string>();
  for (const message of messagesIn(term).flatMap((index) => messages[index] ?? [])) {
    const call = read(message, drawn[message.drawn]?.text ?? '', (name) => names.has(foldValueName(name)));
    if (call === undefined) continue;
    calls.set(message.index, call);
    for (const one of call.arguments) if (one.kind === 'name') names.add(foldValueName(one.name));
  }
  return calls;
}

/** A binding's condition wins, and so does drawn JSON. `Ack(id)` is a type, although its word implies a status. */
function callOf(
  { pattern, match }: ContractMessage,
  text: string,
  isVariable: (name: string) => boolean,
): DrawnCall | undefined {
  const { when, template, frame, via, or, status } = match;
  if ([when, frame, via, or].some((part) => part !== undefined)) return undefined;
  const isOperation = (template ?? status) !== undefined;
  const call = template === undefined ? readDrawnCall(text, isVariable) : undefined;
  if (pattern !== undefined)
    return isOperation ? undefined : renamed(call ?? readSpacedCall(text, isVariable), pattern);
  if (hasPlaceholderBeforeBracket(match)) return readOperation(text, isVariable);
  if (call !== undefined && !/^\d{3}\b/u.test(call.type)) return call;
  return isOperation ? readOperation(text, isVariable) : (call ?? readSpacedCall(text, isVariable));
}

/** A pattern replaces the arguments, unless it only says that `X.req` is logged as `X`. */
function renamed(call: DrawnCall | undefined, pattern: string): DrawnCall | undefined {
  if (call === undefined) return undefined;
  const isStem = /^[\p{L}\p{N}_ .-]+$/u.test(pattern) && isStemOf(pattern, call.type);
  return isStem ? { ...call, type: pattern, label: pattern } : undefined;
}

const BRANCHES: ReadonlySet<string> = new Set(['alt', 'opt', 'break']);

function labelsOf(
  { fragments = [], guards = [], valueSettings }: Contract,
  isDrawn: (name: string) => boolean,
): OperandLabel[] {
  // A status comes from the labels, and not from the binding. Its fragment has a guard for each other branch too.
  const byLabels = new Set(guards.filter(({ status }) => status !== undefined).map(({ fragment }) => fragment));
  const bound = new Set([
    ...guards.map(({ fragment }) => fragment).filter((fragment) => !byLabels.has(fragment)),
    ...(valueSettings?.loops ?? []),
  ]);
  return fragments.flatMap(({ kind, operands }, fragment) =>
    (bound.has(fragment) ? [] : operands).flatMap(({ text }, operand): OperandLabel[] => {
      const loop = kind === 'loop' ? readListLoop(text) : undefined;
      if (loop !== undefined) return [{ kind: 'list', fragment, operand, ...loop }];
      const expression = BRANCHES.has(kind) ? (readCondition(text) ?? readFlag(text, isDrawn)) : undefined;
      return expression === undefined ? [] : [{ kind: 'condition', fragment, operand, expression }];
    }),
  );
}

/** The binding's settings for values, if it has any. `loops` are those that it describes itself. */
export function valueSettingsOf(content: BindingContent, loops: ReadonlySet<number>): Pick<Contract, 'valueSettings'> {
  const namesWith = (same: boolean): string[] =>
    Object.entries(content.parameters ?? {}).flatMap(([name, one]) =>
      typeof one === 'object' && one.same === same ? name : [],
    );
  const [same, free, allowsDuplicates] = [namesWith(true), namesWith(false), content.duplicates === 'allow'];
  const isEmpty = same.length + free.length + loops.size === 0 && !allowsDuplicates;
  return isEmpty ? {} : { valueSettings: { same, free, loops: [...loops], allowsDuplicates } };
}
