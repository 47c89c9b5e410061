import { preloadPath, withPreload } from '../../../spans/capture/index.ts';
import type { Recorder } from '../protocol.ts';

/** Records the calls in each Node process and worker thread of a command. */
export const nodeRecorder: Recorder = {
  environment: (env) => ({ ...env, NODE_OPTIONS: withPreload(env['NODE_OPTIONS'], preloadPath('calls')) }),
};
