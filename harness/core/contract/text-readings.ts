/**
 * How one argument of an arrow, or the label of one operand, was read as values. The readings of an arrow or operand
 * replace all other rules on whether its text is checked.
 */
export type TextReading = ArgumentReading | OperandReading;

interface Reading {
  readonly isChecked: boolean;
  /** A phrase for `explain`, such as `the field "granted" must be true` or `no event has this field`. */
  readonly how: string;
}

/** The reading of one argument. `drawn` indexes `Contract.drawn`. */
interface ArgumentReading extends Reading {
  readonly kind: 'argument';
  readonly drawn: number;
  /** The argument as it is drawn, such as `orderId` or `granted=true`. */
  readonly text: string;
}

/** The reading of a branch's condition or a loop's label. `fragment` indexes `Contract.fragments`. */
export interface OperandReading extends Reading {
  readonly kind: 'condition' | 'loop';
  readonly fragment: number;
  readonly operand: number;
}
