import { readStatusRule, type ContractMessage, type SingleStatusRule, type StatusRule } from '../../contract/index.ts';

/** What tells that a reply without a status is a message. */
export interface Reading {
  /** `text`: its label is what is drawn; `silence`: nothing but that it shows no status, and its label speaks against the drawn one. */
  readonly sign: 'text' | 'silence' | null;
  /** The calls of which it then answers one; null: any, or none. */
  readonly calls: readonly number[] | null;
}

/**
 * Of what a reply can be, all but what its silence alone allows where its label tells what it is: a push `update` was taken for
 * the answer `200 OK` that was lost. Among answers only those to the same call are compared, for many logs have one word for
 * every answer; and who names a call answers it, whatever is drawn with that label besides.
 */
export function withoutSilent<R extends Reading>(
  readings: readonly R[],
  { namesCall }: { readonly namesCall: boolean },
): readonly R[] {
  const told = readings.filter(({ sign }) => sign === 'text');
  if (told.length === 0) return readings;
  const isToldBeside = ({ calls: own }: Reading): boolean =>
    told.some(({ calls }) => (calls === null ? !namesCall : calls[0] === own?.[0]));
  return readings.filter((reading) => reading.sign !== 'silence' || !isToldBeside(reading));
}

/** Is a status all that the arrow asks of a reply? */
export const asksStatusAlone = ({ kind, match }: ContractMessage): boolean =>
  kind === 'reply' &&
  match.status !== undefined &&
  (match.label ?? match.words ?? match.template ?? match.when) === undefined;

/** Does the label name no status that is drawn? `ok` may be `201`. */
export function isOtherStatus(label: string, { match: { status } }: ContractMessage): boolean {
  const named = readStatusRule(label);
  return status !== undefined && (named === undefined || !canAgree(named, status));
}

/** Does the drawn text allow this status? Of several that it names any will do. */
export const allowsStatus = (rule: StatusRule, status: number): boolean =>
  rulesIn(rule).some((one) => isStatus(one, status));

/** Is it a status that the rule names by number? A word such as `OK` names too many to tell a message by. */
export const isNumbered = (rule: StatusRule | undefined, status: number | undefined): boolean =>
  rule !== undefined &&
  status !== undefined &&
  rulesIn(rule).some((one) => (one.kind === 'exact' || one.kind === 'class') && isStatus(one, status));

/** Can one status be what both name? `ok` and `201` can, `failed` and `201` cannot. */
export const canAgree = (a: StatusRule, b: StatusRule): boolean =>
  examplesOf(a).some((status) => allowsStatus(b, status)) || examplesOf(b).some((status) => allowsStatus(a, status));

const rulesIn = (rule: StatusRule): readonly SingleStatusRule[] => (rule.kind === 'anyOf' ? rule.rules : [rule]);

const examplesOf = (rule: StatusRule): readonly number[] => rulesIn(rule).map(exampleOf);

function exampleOf(rule: SingleStatusRule): number {
  switch (rule.kind) {
    case 'exact':
      return rule.status;
    case 'class':
      return 100 * rule.hundreds;
    case 'success':
      return 200;
    case 'error':
      return 500;
  }
}

function isStatus(rule: SingleStatusRule, status: number): boolean {
  switch (rule.kind) {
    case 'exact':
      return status === rule.status;
    case 'class':
      return Math.floor(status / 100) === rule.hundreds;
    case 'success':
      return status === 0 || (status >= 200 && status < 300);
    case 'error':
      // gRPC codes 1 to 16 are errors, as are 4xx and 5xx.
      return (status >= 1 && status <= 16) || status >= 400;
  }
}
