/** A problem with the target or its kubeconfig that the user can fix. */
export class TargetError extends Error {
  readonly code: string;
  readonly hint: string;

  constructor(code: string, message: string, hint: string) {
    super(message);
    this.code = code;
    this.hint = hint;
  }
}

/** The message of anything that was thrown. */
export const messageOf = (error: unknown): string =>
  String(error)
    .replace(/^\w*Error: /, '')
    .trim();
