/**
 * What a trace records about an event removes readings: its nodes, its call, its placeholders and its fields. Each is
 * the value of a variable, and a variable has one value in its scope, which is a run, an iteration or a copy.
 */
import {
  callsOfReply,
  lateMessages,
  messagesIn,
  type Contract,
  type ContractMessage,
  type DecidedFragment,
  type Definition,
  type Constraint,
  type ValueExpression,
} from '../../../contract/index.ts';
import { append } from '../../../base/collections/index.ts';
import { enclosingLoops, type Loop } from '../../algebra/paths.ts';
import type { Machine } from '../../automaton/step.ts';
import { areSameValue, needsComparison, type PlaceholderValue } from '../../matching/placeholder-values.ts';
import { fanOutsOf, messageAt, scopeOf, type PlacedFanOut } from '../members/layout.ts';
import { starterOf } from '../members/starters.ts';
import { endsOf, originalOf, type Mask } from './orderings.ts';
import { callOfReply } from '../../matching/reply-limits.ts';
import { messagesAsOne } from '../members/one-of-many.ts';
import type { Cast } from '../members/nodes.ts';
import type { Given } from '../values/run-values.ts';

/** `subject` is the lifeline of a node, the message of a call or a field, or the index of a placeholder. */
export interface Variable {
  readonly kind: 'node' | 'call' | 'placeholder' | 'field';
  readonly field?: string;
  readonly subject: number;
  readonly name: string;
  readonly scope: string;
  /** The ends of the messages that can give it a value or read it. */
  users: Mask;
  /** It has a value for each member of these lifelines, as a call does that is answered in the next fan-out. */
  readonly perMember: readonly number[];
}

/** The value that an event of `message` gives to a variable. */
export interface Value {
  readonly variable: Variable;
  readonly name: string;
  readonly text: string;
  readonly message: number;
  readonly placeholder: PlaceholderValue | undefined;
  /** Set for a field. A later event of its arrow replaces it, as a retry does. */
  readonly given?: Given;
}

/** The values of the enclosing scopes, the innermost first. */
export type Values = { readonly own: readonly Value[]; readonly outer: Values } | undefined;

/** An expression, with the variables that may give each of its names a value, from top to bottom. */
export interface Formula {
  readonly expression: ValueExpression;
  readonly sources: readonly (readonly Variable[])[];
}

/** A field that must compare with a formula. */
export interface FieldRule extends Formula {
  readonly constraint: Constraint;
}

export const RUN_SCOPE = 'run';
/** The member of a copy that no event has named. */
export const ANOTHER_NODE = '';

/** Names the scope of a loop's iterations, or of a fan-out's copies. */
export const scopeName = ({ fanOut, fragment }: Loop): string =>
  fanOut === undefined ? `loop ${fragment}` : `copy ${fanOut}`;

/** The name of a variable's value for these members. */
export const nameIn = ({ name, perMember }: Variable, cast: Cast): string =>
  perMember.reduce((prefix, lifeline) => `${prefix} ${cast.get(lifeline)}`, name);

export const agree = (one: Value, other: Value): boolean =>
  one.placeholder && other.placeholder
    ? one.placeholder.isOneOfSeveral || areSameValue(one.placeholder, other.placeholder)
    : one.text === other.text;

/** The node that a lifeline stands for, if an event has said so. */
export function nodeIn(values: Values, lifeline: number | null): string | undefined {
  for (let scope = values; scope !== undefined; scope = scope.outer)
    for (const { variable, text } of scope.own)
      if (variable.subject === lifeline && variable.kind === 'node') return text;
  return undefined;
}

/** The variables of a contract, by the messages that give them a value. */
export class Variables {
  readonly #machine: Machine;
  readonly #loops: ReadonlyMap<number, readonly Loop[]>;
  readonly #byMessage = new Map<number, Variable[]>();
  readonly #known = new Map<string, Variable>();
  readonly #rules = new Map<number, FieldRule[]>();

  constructor(machine: Machine) {
    const { contract } = machine;
    this.#machine = machine;
    this.#loops = enclosingLoops(contract.term);
    const messages = messagesIn(contract.term).filter((message) => originalOf(machine, message) === message);
    for (const fanOut of fanOutsOf(contract)) this.memberOf(fanOut);
    for (const [lifeline, { members }] of contract.lifelines.entries())
      if (members !== undefined) this.#addNode(lifeline, messages);
    for (const message of messages)
      for (const call of causesOf(contract, messageAt(contract, message))) this.#share('call', call, [call, message]);
    // The two ends of an overtaken message are separate parts, which must get the same event.
    for (const message of lateMessages(contract)) this.#share('call', message, [message]);
    for (const [index, placeholder] of (contract.placeholders ?? []).entries())
      if (needsComparison(contract, placeholder))
        this.#share(
          'placeholder',
          index,
          placeholder.uses.map(({ message }) => message),
        );
    this.#addRules(contract);
  }

  /** What the fields of a message must compare with. */
  rulesOf(message: number): readonly FieldRule[] {
    return this.#rules.get(message) ?? [];
  }

  /** The conditions of a fragment, or its list. */
  formulasOf({ values, operands }: DecidedFragment): (Formula & { readonly operand: number })[] {
    const readers = operands.flatMap(({ messages }) => messages);
    return values.map(({ operand, expression, sources }) => ({
      operand,
      expression,
      sources: sources.map((all) => all.map((source) => this.#field(source, readers))),
    }));
  }

  /**
   * A value of an iteration, a member or a run with a shared key says where a later event belongs. Where several values
   * are visible, or the instance has only one, the rule chooses nothing, and ../values/ checks it afterwards.
   */
  #addRules({ values, instance }: Contract): void {
    for (const constraint of values?.constraints ?? []) {
      const { message, to, sources } = constraint;
      const all = sources.flat();
      if (all.every(({ isOfRun }) => isOfRun) && (instance === 'key' || !constraint.isStrict)) continue;
      if (!all.every((source) => this.#hasOneValue(source.message, message))) continue;
      const variables = sources.map((own) => own.map((source) => this.#field(source, [message])));
      append(this.#rules, message, { constraint, expression: to, sources: variables });
    }
  }

  #hasOneValue(source: number, reader: number): boolean {
    const { inner, perMember } = this.#scopeOf(this.#loopsOf(source), [source, reader]);
    return inner.filter(({ max }) => max !== 1).length <= perMember.length;
  }

  #field({ message, field }: Definition, readers: readonly number[]): Variable {
    const { scope, perMember } = this.#scopeOf(this.#loopsOf(message), [message, ...readers]);
    return this.#add({ kind: 'field', subject: message, field, scope, perMember }, endsOf(readers), [message]);
  }

  #loopsOf(message: number): readonly Loop[] {
    return this.#loops.get(message) ?? [];
  }

  of(message: number): readonly Variable[] {
    return this.#byMessage.get(originalOf(this.#machine, message)) ?? [];
  }

  /** The member of each copy. */
  memberOf({ node, lifeline, messages }: PlacedFanOut): Variable {
    const naming = [...messages].filter((message) => isOn(messageAt(this.#machine.contract, message), lifeline));
    const all = [...messages].map((message) => originalOf(this.#machine, message));
    return this.#add({ kind: 'node', subject: lifeline, scope: scopeName(node), perMember: [] }, endsOf(naming), all);
  }

  /** Outside its fan-outs, a lifeline is one of its members. A hub is the same for all copies. */
  #addNode(lifeline: number, messages: readonly number[]): void {
    const { contract } = this.#machine;
    const users = messagesAsOne(contract, lifeline).filter((message) => messages.includes(message));
    const around = new Set(fanOutsOf(contract).flatMap(({ hub, node }) => (hub === lifeline ? node : [])));
    const isStarter = starterOf(contract).lifeline === lifeline;
    this.#share('node', lifeline, users, (loop) => !isStarter && !around.has(loop));
  }

  /** The scope is the innermost loop around all users. There is none if another loop repeats the first of them. */
  #share(
    kind: Variable['kind'],
    subject: number,
    users: readonly number[],
    renews: (loop: Loop) => boolean = () => true,
  ): void {
    const { contract } = this.#machine;
    const [first] = users;
    const loops = (first === undefined ? undefined : this.#loops.get(first))?.filter(renews);
    if (loops === undefined) return;
    const { scope, inner, perMember } = this.#scopeOf(loops, users);
    if (inner.some(({ fanOut, max }) => fanOut === undefined && max !== 1)) return;
    const copies = [...contract.messages.keys()].filter((one) => users.includes(originalOf(this.#machine, one)));
    this.#add({ kind, subject, scope, perMember }, endsOf(copies), users);
  }

  /** The innermost of these loops that contains all users, and those inside it. */
  #scopeOf(
    loops: readonly Loop[],
    users: readonly number[],
  ): Pick<Variable, 'scope' | 'perMember'> & { inner: Loop[] } {
    const { contract } = this.#machine;
    const common = loops.filter((loop) => hasScope(loop) && users.every((one) => this.#loopsOf(one).includes(loop)));
    const inner = loops.slice(loops.findLastIndex((loop) => common.includes(loop)) + 1);
    const perMember = fanOutsOf(contract)
      .filter(({ node }) => inner.includes(node))
      .map(({ lifeline }) => lifeline)
      .filter((lifeline) =>
        users.every((one) => scopeOf(contract, one).some((around) => around.lifeline === lifeline)),
      );
    return { scope: common.map(scopeName).at(-1) ?? RUN_SCOPE, inner, perMember };
  }

  #add(fields: Omit<Variable, 'name' | 'users'>, users: Mask, messages: readonly number[]): Variable {
    const variable = this.#known.getOrInsertComputed(JSON.stringify(fields), () => ({
      ...fields,
      users,
      name: `${this.#known.size}`,
    }));
    variable.users |= users;
    for (const message of messages)
      if (!this.of(message).includes(variable)) append(this.#byMessage, message, variable);
    return variable;
  }
}

const isOn = ({ from, to }: ContractMessage, lifeline: number): boolean => from === lifeline || to === lifeline;

/** A loop that the binding adds around one arrow has no name, and so no variables. */
const hasScope = ({ fanOut, fragment }: Loop): boolean => (fanOut ?? fragment) !== null;

/** The calls that a message replies to or is nested in. */
export function drawnCausesOf(message: ContractMessage): number[] {
  const { inside } = message.match;
  const enclosing = inside.kind === 'caller' ? inside.call : null;
  const named = inside.kind === 'message' ? inside.message : null;
  return [callOfReply(message), ...callsOfReply(message), enclosing, named].filter(
    (cause) => typeof cause === 'number',
  );
}

/** Those, and what its sender has received above it in the same copy. */
function causesOf(contract: Contract, message: ContractMessage): number[] {
  const { index, from } = message;
  const received = scopeOf(contract, index)
    .flatMap(({ messages }) => [...messages])
    .filter((other) => other < index && messageAt(contract, other).to === from);
  return [...drawnCausesOf(message), ...received];
}
