/** Why a request was not accepted. Each transport has a status for each kind. Only `full` asks for a retry. */
export interface Refusal {
  readonly kind: 'malformed' | 'unsupported' | 'too-large' | 'full';
  readonly message: string;
  /** The traces that are known to have spans in the request. */
  readonly traceIds?: ReadonlySet<string> | undefined;
}

export const tooLarge = (amount: string): Refusal => ({
  kind: 'too-large',
  message: `the request has more than ${amount} (send smaller batches, or raise --max-batch-mb)`,
});
