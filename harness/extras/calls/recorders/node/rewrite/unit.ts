import type { Node } from '@babel/types';
import type { RecordingPlan } from '../../protocol.ts';
import type { FunctionInfo, SiteInfo } from '../rewritten.ts';
import type { Editor } from './editor.ts';
import type { Source } from './source.ts';

/** The module that is being rewritten. */
export interface Unit {
  readonly plan: RecordingPlan;
  readonly source: Source;
  /** The source's path in the project. */
  readonly file: string;
  readonly isParticipant: boolean;
  readonly editor: Editor;
  /** Its `Promise` is a library's. */
  readonly replacesPromise: boolean;
  /** The functions that a recorded site calls through `promisify`. */
  readonly promisified: Set<Node>;
  /** Returns the expression through which the code refers to a function or a site. */
  readonly addProbe: (info: FunctionInfo | SiteInfo) => string;
}

/** What to insert once a node's children have been visited. */
export type Closer = (() => void) | undefined;
