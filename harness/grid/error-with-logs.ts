import { FuzzError } from '../core/base/diagnostics/index.ts';
import type { LogText } from './types.ts';

/** An error that ends a grid, with what the nodes had logged in the scenario `id`. */
export class ErrorWithLogs extends FuzzError {
  readonly id: string;
  readonly logs: readonly LogText[];

  private constructor({ message, hint }: FuzzError, id: string, logs: readonly LogText[]) {
    super(message, hint);
    [this.id, this.logs] = [id, logs];
  }

  /** An error that has logs keeps them. */
  static from(error: FuzzError, id: string, logs: readonly LogText[]): ErrorWithLogs {
    return error instanceof ErrorWithLogs ? error : new ErrorWithLogs(error, id, logs);
  }
}
