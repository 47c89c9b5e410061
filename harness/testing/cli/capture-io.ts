import type { Io } from '../../cli/index.ts';
import { controlPlane } from '../../control-plane/cli/index.ts';
import { isDeepRun } from '../jest/case-count.ts';

/** An `Io` for tests, with fixed standard input. `printed` returns standard output, and `complained` standard error. */
export function captureIo(stdin = ''): Io & { readonly printed: () => string; readonly complained: () => string } {
  const printed: string[] = [];
  const complained: string[] = [];
  return {
    out: (text) => void printed.push(text),
    err: (text) => void complained.push(text),
    annotate: (text) => void printed.push(text),
    openStdin: () => [Buffer.from(stdin)],
    controlPlane,
    isColour: false,
    command: 'asdrawn',
    printed: () => printed.join(''),
    complained: () => complained.join(''),
  };
}

/** Like `captureIo`, for a test that reads no remedy. Only a deep run searches for them. */
export const verdictIo: typeof captureIo = (stdin) => ({ ...captureIo(stdin), skipsRemedies: !isDeepRun });
