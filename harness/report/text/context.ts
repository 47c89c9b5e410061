import type { Paint } from './terminal.ts';
import type { TextOptions } from '../types.ts';
import type { Detail, Omissions } from './detail.ts';

/** What every part of the terminal report needs. */
export interface TextContext {
  readonly detail: Detail;
  readonly omissions: Omissions;
  readonly paint: Paint;
  /** The text of each spec file, by path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly options: TextOptions;
  /** The run's scenario got stuck, which is why its diagrams do not conform. */
  readonly isStuck: boolean;
}
