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
  readonly functions: Record<string, FunctionInfo>;
  readonly sites: Record<string, SiteInfo>;
  /** Returns an ID that no other module uses. */
  readonly newId: () => string;
}

/** What to insert once a node's children have been visited. */
export type Closer = (() => void) | undefined;
