/** What the labels of a diagram say about the fields of events. docs/reference/values.md has the rules. */

/** A CEL expression over variables. `cel` calls them `v0`, `v1` and so on, in the order of `names`. */
export interface ValueExpression {
  readonly text: string;
  readonly cel: string;
  readonly names: readonly string[];
}

/** How a field compares with an expression. `has`: the field is a list with that element. `in` is the reverse. */
export type Comparison = '==' | '!=' | '<' | '<=' | '>' | '>=' | 'has' | 'in';

/** One argument of a label. A constant without a name, such as `yes`, has no `field`. */
export type DrawnArgument = { readonly text: string } &
  /** With `isWord`, the value may be the author's name for it, as in `term=currentTerm`. The trace shows which. */
  (
    | {
        readonly kind: 'constant';
        readonly field: string | undefined;
        readonly value: string;
        readonly isWord?: boolean;
      }
    | {
        readonly kind: 'name';
        readonly field: string;
        readonly name: string;
        readonly isBraced: boolean;
        /** The 21 of the body `{days: 21}`, which may be required, or just one of many values. */
        readonly example?: string;
      }
    | { readonly kind: 'relation'; readonly field: string; readonly is: Comparison; readonly to: ValueExpression }
    | { readonly kind: 'prose' | 'too-long'; readonly field?: undefined }
  );

/** A label such as `charge(orderId, amount)`. */
export interface DrawnCall {
  readonly type: string;
  readonly arguments: readonly DrawnArgument[];
  /** Set if the bracket may be a remark: the whole label. It has arguments only if some event has it, or the type. */
  readonly label?: string;
  /** The label has a request or a status, which says what its events are. So `type` is only its name. */
  readonly isOperation?: true;
}

/** What a binding says about values. */
export interface ValueSettings {
  /** The names with `same: true`, and those with `same: false`. */
  readonly same: readonly string[];
  readonly free: readonly string[];
  /** The loops that it describes itself, by fragment. */
  readonly loops: readonly number[];
  readonly allowsDuplicates: boolean;
  /** The checker sets this for spans. A label then says which operation it is, and its arguments only name fields. */
  readonly isOfOperations?: true;
}

/** A field that gives a variable its value. */
export interface Definition {
  readonly message: number;
  readonly field: string;
  readonly name: string;
  /** It has one value in a run, instead of one for each iteration or member. */
  readonly isOfRun: boolean;
  /** Its arrow has a relation, so one event may give it to several runs. */
  readonly isOfBatch?: boolean;
  /** The innermost loop or fan-out around it, as an index into `Contract.fragments`. */
  readonly loop: number | null;
  /** Another value is a violation instead of a note. */
  readonly isStrict: boolean;
}

/** A field that must compare with an expression. `sources` has the definitions of each of the expression's names. */
export interface Constraint {
  readonly message: number;
  readonly text: string;
  readonly field: string;
  readonly is: Comparison;
  readonly to: ValueExpression;
  readonly sources: readonly (readonly Definition[])[];
  readonly isStrict: boolean;
  /**
   * Which value counts if a loop gives several. `latest`: the last that its sender has seen. `distinct`: one that no
   * other event of this arrow has. `any`: any.
   */
  readonly pairing: 'latest' | 'distinct' | 'any';
  /** The earlier arrows do not draw the field, so their events need not have it. */
  readonly isImplied?: true;
}

/** A branch's condition, or the list of a loop. `sources` is as in `Constraint`. */
export interface FragmentValue {
  readonly operand: number;
  readonly expression: ValueExpression;
  readonly sources: Constraint['sources'];
}

/** A fragment that values decide. */
export interface DecidedFragment {
  readonly fragment: number;
  readonly kind: 'branches' | 'list';
  readonly values: readonly FragmentValue[];
  /** For each operand: the messages that can begin it, and whether it can do without any. */
  readonly operands: readonly { readonly messages: readonly number[]; readonly mayBeEmpty: boolean }[];
  /** These two are always empty. They stay so that programs which name them still compile. */
  readonly trigger: number | undefined;
  readonly around: readonly number[];
  /** For a list: the messages of the `break` fragments that end its loop. */
  readonly breaks: readonly number[];
  /** The last message inside it. */
  readonly last: number;
  /** For a list: the field of the body that has one element. */
  readonly element: Pick<Definition, 'message' | 'field'> | undefined;
}

/** The rules that apply to a trace, given the fields that it has. */
export interface ValueRules {
  /** By message: its label, if events have some of its fields. */
  readonly calls: readonly (readonly [message: number, DrawnCall])[];
  readonly definitions: readonly Definition[];
  readonly constraints: readonly Constraint[];
  /** Those that lead no event to its run: between the branches of a `par`, and to a field that no arrow above draws. */
  readonly concurrent?: readonly Constraint[];
  readonly fragments: readonly DecidedFragment[];
}

/** The rules that a contract checks in each run of one trace. */
export interface CheckedValues
  extends Omit<ValueRules, 'calls' | 'definitions' | 'concurrent'>, Pick<ValuePlan, 'earlierRuns'> {
  /** The key is one ID, instead of other names or a combination. */
  readonly hasOneId?: boolean;
  /** Values have given each event its key. */
  readonly findsRuns: boolean;
  /** As in `ValuePlan`. */
  readonly hasAllKeys?: boolean;
  /** An event without a key belongs to exactly one run. Beside a batch, it may serve several, or none. */
  readonly needsOwnEvents?: boolean;
  /** Why a violation may come from an event in the wrong run. */
  readonly doubt: string | undefined;
  /** The fields, as their marks spell them. */
  readonly fields: readonly string[];
  /** The folded fields whose values no verdict may show, because an event has them only as a part of a longer name. */
  readonly hidden: readonly string[];
  /** As `claimsOf` lists them for the diagram. */
  readonly claims: readonly Claim[];
}

/** An argument or a condition that a run can contradict, if its events have the fields. */
export interface Claim {
  readonly place: { readonly line: number; readonly file?: string };
  readonly text: string;
  readonly fields: readonly string[];
}

/** How the values of one trace are used. A stored result keeps it, so that its contract can be made again. */
export interface ValuePlan {
  /** The fields that events have, each as its message and its folded name. */
  readonly found: readonly string[];
  /** `sequence`: trace IDs, a declared key or the order separate the runs. `repeated-values`: some runs share a key. */
  readonly runsBy: 'sequence' | 'values' | 'repeated-values';
  /** Every event that is likely to be an arrow has the key of its run. */
  readonly hasAllKeys?: boolean;
  /** Set if runs that began before the trace overlap those in it. `any-key`: their events may have the keys of those. */
  readonly earlierRuns?: 'other-keys' | 'any-key' | undefined;
  /** Why a violation may come from an event in the wrong run. */
  readonly doubt?: string;
}
