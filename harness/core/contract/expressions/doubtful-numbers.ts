/** Numbers such as `1,500`, whose separator may stand for decimals or for thousands. */
import { reportExpressionError } from './expression-errors.ts';
import { type ExpressionScope, readerOf } from './expression-scope.ts';

const MARKED = /^([+-]?\d{1,3}\.\d{3})\?$/u;
const DOUBTFUL = /^[+-]?[1-9]\d{0,2}(?:,\d{3}|\.\d{3}\?)$/u;

/** `1.500` counts as one and a half, so a reader that knows a reason for doubt writes `1.500?`. */
export const withDoubtMark = (text: string): string => (text.includes('.') ? `${text}?` : text);

/** The value as the log has it. */
export const withoutDoubtMark = (text: string): string => (text.endsWith('?') ? text.replace(MARKED, '$1') : text);

/** Whether a value is such a number. */
export const isDoubtful = (value: unknown): boolean => typeof value === 'string' && DOUBTFUL.test(value);

/** Functions that report such a value under one of these names, which an expression needs as numbers. It would be compared as a string. */
export const doubtDetectors = (cel: string, names: readonly string[]): readonly ((scope: ExpressionScope) => void)[] =>
  names.map((name) => {
    const read = readerOf(name);
    return (scope) => {
      if (isDoubtful(read(scope)))
        reportExpressionError(cel, `${name} has a separator that may stand for decimals or thousands`);
    };
  });
