/** Says, for each message, what the fields of its events tell about their run. */
import type { Constraint, Contract, Definition, ValueRules } from '../../contract/index.ts';
import { outerMessages } from '../../contract/index.ts';
import type { Fields } from '../matching/field-values.ts';
import type { RunTable } from './run-table.ts';
import { lastMessagesOf } from '../monitor/last-messages.ts';

/** A field, and the expression of the run that it is compared with or gives a value to. Both are numbers. */
export interface Clue {
  readonly field: number;
  readonly expression: number;
  readonly isStrict: boolean;
  /** It is strict, and a name instead of a result. */
  readonly isId: boolean;
  /** It is an ID of the first arrow. */
  readonly isKey: boolean;
  /** An event with another value is not the run's. That holds for such an ID, or without IDs, for a drawn name that is the whole key. */
  readonly rulesOut: boolean;
}

/** `name` is the text of its expression. */
export type Relation = Clue & Pick<Constraint, 'is'> & { readonly name: string };

export interface MessageClues {
  readonly message: number;
  /** The names that it draws first. */
  readonly defines: readonly Clue[];
  /** Those that it draws first as a batch. Each member of a run may get other values. */
  readonly shares: readonly (Clue & { readonly isOfElement: boolean })[];
  /** If it starts runs: the fields of their key. */
  readonly key: readonly Clue[];
  /** The earlier values that it draws. */
  readonly drawn: readonly Clue[];
  /** Those, and the earlier values that its events may have although it does not draw them. Beside an ID, only IDs count. */
  readonly identifies: readonly Clue[];
  /** If there are any, one event serves every run that it fits. */
  readonly relations: readonly Relation[];
  /** A later arrow needs a value that it defines. */
  readonly isNeeded: boolean;
  /** A run may end with it. */
  readonly isLast: boolean;
}

/** The clues of the messages that an event may be. */
export interface Candidates {
  readonly all: readonly MessageClues[];
  readonly starting: MessageClues | undefined;
  /** Those that neither start a run nor serve several. */
  readonly later: readonly MessageClues[];
  readonly serving: readonly MessageClues[];
  /** What may identify the run of a `later` message, or of an undrawn event. */
  readonly clues: readonly Clue[];
}

const hasOneValue = ({ isOfRun, isOfBatch }: Definition): boolean => isOfRun && isOfBatch !== true;

const isOfRun = ({ sources }: Constraint): boolean => sources.length > 0 && sources.flat().every(hasOneValue);

/** Whether one event serves every run that this constraint fits. */
export const isServed = (constraint: Constraint): boolean =>
  constraint.sources.flat().every((one) => one.isOfRun || one.isOfBatch === true) &&
  !['==', '!=', 'in'].includes(constraint.is);

/** Whether the search for runs compares this constraint in full. */
const isOfRunFinder = (constraint: Constraint): boolean =>
  isServed(constraint) || (isOfRun(constraint) && constraint.is === '==');

/** The definitions that start runs. An arrow below the first does so only if a relation needs that. */
export function keyDefinitions({ term }: Contract, { definitions, constraints }: ValueRules): readonly Definition[] {
  const firsts = outerMessages(term, 'first').messages;
  const ofRun = definitions.filter(hasOneValue);
  const opening = ofRun.filter(({ message }) => firsts.includes(message));
  const fallback = constraints.some(isServed) ? ofRun.filter(({ message }) => message === ofRun[0]?.message) : [];
  const starting = opening.length > 0 ? opening : fallback;
  const hasStrict = (message: number): boolean => starting.some((one) => one.message === message && one.isStrict);
  return starting.filter(({ message, isStrict }) => isStrict || !hasStrict(message));
}

/** What the fields of an undrawn event may say about its run. */
export const undrawnCluesOf = ({ definitions }: ValueRules, fields: Fields, table: RunTable): readonly Clue[] =>
  definitions.filter(hasOneValue).map((one) => clueOf(one, fields, table));

const clueOf = ({ field, name, isStrict }: Definition, fields: Fields, table: RunTable): Clue => ({
  field: fields.numberOf(field),
  expression: table.numberOfName(name),
  isStrict,
  isId: isStrict,
  isKey: false,
  rulesOut: false,
});

export function cluesOf(contract: Contract, rules: ValueRules, fields: Fields, table: RunTable): MessageClues[] {
  const keys = keyDefinitions(contract, rules);
  const ofRun = rules.definitions.filter(hasOneValue);
  const lasts = lastMessagesOf(contract);
  const needed = new Set(rules.constraints.filter(isOfRunFinder).flatMap(({ sources }) => sources.flat()));
  const isKey = (definition: Definition): boolean => definition.isStrict && keys.includes(definition);
  const hasIds = ofRun.some(({ isStrict }) => isStrict);
  const isWholeKey = (definition: Definition): boolean => !hasIds && keys.every(({ name }) => name === definition.name);
  const ofDefinition = (definition: Definition): Clue => ({
    ...clueOf(definition, fields, table),
    isKey: isKey(definition),
    rulesOut: isKey(definition),
  });
  // A binding says itself what its arrow matches, so another ID does not rule an event out.
  const ofBoundArrow = (definition: Definition): Clue => ({ ...clueOf(definition, fields, table), isId: false });
  const ofConstraint = ({ field, to, isStrict, is, sources }: Constraint): Relation => ({
    field: fields.numberOf(field),
    expression: table.numberOf(to),
    isStrict,
    isId: isStrict && to.cel === 'v0',
    isKey: to.cel === 'v0' && sources.flat().every(isKey),
    rulesOut: to.cel === 'v0' && sources.flat().every((one) => isKey(one) || isWholeKey(one)),
    is,
    name: to.text,
  });
  return contract.messages.map(({ index: message, pattern }) => {
    const isOwn = (one: { readonly message: number }): boolean => one.message === message;
    const compared = rules.constraints.filter(isOwn).filter(isOfRunFinder).map(ofConstraint);
    const drawn = compared.filter(({ is }) => is === '==');
    const call = rules.calls.find(([other]) => other === message)?.[1];
    const named = new Set(call?.arguments.map(({ field = '' }) => fields.numberOf(field)));
    const undrawn = ofRun.filter((one) => one.message < message && !named.has(fields.numberOf(one.field)));
    return {
      message,
      defines: ofRun.filter(isOwn).map(ofDefinition),
      shares: rules.definitions
        .filter((one) => isOwn(one) && one.isOfBatch === true)
        .map((one) => ({ ...ofDefinition(one), isOfElement: one.field.includes('.') })),
      key: keys.filter(isOwn).map(ofDefinition),
      drawn,
      identifies: [
        ...drawn,
        ...undrawn
          .map(pattern === undefined ? ofDefinition : ofBoundArrow)
          .filter(({ isStrict }) => isStrict || !drawn.some((one) => one.isStrict)),
      ],
      relations: compared.filter(({ is }) => is !== '=='),
      isLast: lasts.includes(message),
      isNeeded: ofRun.filter(isOwn).some((one) => needed.has(one)),
    };
  });
}
